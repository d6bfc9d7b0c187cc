package mistakes;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import labkit.Lab;
import labkit.runner.execution.Failure;

/** Prints, in Markdown, whether the script of a failure shows the same mistake as its test. */
final class ScriptsOfMistakes {

  private ScriptsOfMistakes() {}

  private record Row(EditedSolution mistake, FailureScript script) {}

  public static void main(String[] arguments) throws Exception {
    Options.run(arguments, ScriptsOfMistakes::print);
  }

  private static int print(Options options) throws Exception {
    System.out.println("| mistake | lines | the script | in the reference |");
    System.out.println("| --- | ---: | --- | --- |");
    List<Row> rows =
        options.printRows(
            options.mistakes().stream().filter(it -> it.finder().isFailure()).toList(),
            mistake -> new Row(mistake, FailureScript.of(mistake)),
            ScriptsOfMistakes::line);
    System.out.println();
    for (Lab lab : rows.stream().map(row -> row.mistake.finder().lab()).distinct().toList()) {
      List<Row> ofLab =
          rows.stream().filter(row -> row.mistake.finder().lab().equals(lab)).toList();
      System.out.printf(
          Locale.ROOT,
          "%s: of %d scripts %d fail, %d of them as the test has failed%n",
          lab.name(),
          ofLab.size(),
          count(ofLab, script -> script.again().isPresent()),
          count(ofLab, FailureScript::isSame));
    }
    return count(rows, script -> script.inReference().isPresent()) == 0 ? 0 : 1;
  }

  private static long count(List<Row> rows, Predicate<FailureScript> which) {
    return rows.stream().map(Row::script).filter(which).count();
  }

  private static String line(Row row) {
    FailureScript script = row.script;
    String result =
        script.isSame()
            ? "fails as the test"
            : script.again().map(Failure::likeness).map("fails: "::concat).orElse("passes");
    return "| `%s` | %d | %s | %s |"
        .formatted(
            row.mistake.title(),
            script.lines(),
            result.replace("|", "\\|"),
            script.inReference().map(Failure::summary).orElse("passes"));
  }
}
