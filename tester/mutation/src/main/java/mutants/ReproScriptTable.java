package mutants;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import labkit.Lab;
import labkit.execution.Failure;

/**
 * {@code make scripts-of-mistakes}: prints a Markdown table of whether the script generated from
 * each mutant's failure reproduces that failure. Exits with status 1 if a script fails on the
 * reference.
 */
final class ReproScriptTable {

  private ReproScriptTable() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, ReproScriptTable::print);
  }

  static int print(TableOptions options) throws Exception {
    System.out.println("| mutant | script actions | on the mutant | on the reference |");
    System.out.println("| --- | ---: | --- | --- |");
    List<ReproScriptCheck> rows =
        options.printRows(
            options.selectedFailingMutants(), ReproScriptCheck::run, ReproScriptTable::format);
    System.out.println();
    for (Lab lab : rows.stream().map(row -> row.mutant().detector().lab()).distinct().toList()) {
      List<ReproScriptCheck> labRows =
          rows.stream().filter(row -> row.mutant().detector().lab().equals(lab)).toList();
      System.out.printf(
          Locale.ROOT,
          "%s: %d scripts, %d fail, %d reproduce the original failure%n",
          lab.name(),
          count(labRows, check -> check.script().isPresent()),
          count(labRows, check -> check.inMutant().isPresent()),
          count(labRows, ReproScriptCheck::reproducesFailure));
    }
    return count(rows, check -> check.inReference().isPresent()) == 0 ? 0 : 1;
  }

  private static long count(List<ReproScriptCheck> rows, Predicate<ReproScriptCheck> filter) {
    return rows.stream().filter(filter).count();
  }

  private static String format(ReproScriptCheck check) {

    if (check.script().isEmpty()) {
      return "| `%s` | no script | | |".formatted(check.mutant());
    }
    String result =
        check.reproducesFailure()
            ? "reproduces the failure"
            : check.inMutant().map(Failure::groupingKey).map("fails: "::concat).orElse("passes");
    return "| `%s` | %d | %s | %s |"
        .formatted(
            check.mutant(),
            check.script().get().actions().size(),
            result.replace("|", "\\|"),
            check.inReference().map(Failure::summary).orElse("passes"));
  }
}
