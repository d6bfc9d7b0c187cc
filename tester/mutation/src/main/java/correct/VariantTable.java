package correct;

import java.util.List;
import java.util.regex.Pattern;
import mutants.LabSweep;
import mutants.LabSweep.Seeds;
import mutants.TableOptions;

/**
 * {@code make correct-variants}: runs each variant on all tests of its labs and prints a Markdown
 * table. Exits with status 1 if any test fails, or unexpectedly skips every seed.
 */
final class VariantTable {

  private static final String HEADER =
      "| variant | runs | failures | skipped | CPU s |\n| --- | ---: | ---: | --- | ---: |";

  private static final int LAST_SEED = 5;

  private VariantTable() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, VariantTable::print);
  }

  private static int print(TableOptions options) throws Exception {
    Pattern tests = Pattern.compile(options.tests().orElse(""));
    Seeds seeds = Seeds.through(options.lastSeedOr(LAST_SEED));
    System.out.println(HEADER);
    List<LabSweep> sweeps =
        options.printRows(
            options.select(CorrectVariant.all()),
            (it, runner) ->
                LabSweep.runOn(
                    runner, it.solution(), it.layer().allLabs(), it.testsMatching(tests), seeds),
            VariantTable::row);
    if (sweeps.stream().allMatch(sweep -> sweep.runs() == 0)) {
      throw new IllegalArgumentException("no test matches " + tests);
    }
    return sweeps.stream()
            .allMatch(sweep -> sweep.failed().isEmpty() && sweep.unexpectedSkips().isEmpty())
        ? 0
        : 1;
  }

  private static String row(LabSweep sweep) {
    StringBuilder text = new StringBuilder();
    text.append(
        "| `%s`: %s | %d | %d | %s | %d |"
            .formatted(
                sweep.solution(),
                sweep.solution().description(),
                sweep.runs(),
                sweep.failed().size(),
                sweep.skips().describe(),
                sweep.cpu().toSeconds()));
    if (!sweep.unexpectedSkips().isEmpty()) {
      text.append("\nalways skipped, but not listed in skips.txt: ")
          .append(String.join(" ", sweep.unexpectedSkips()));
    }
    for (LabSweep.Failed failed : sweep.failed()) {
      text.append("\n%s, seed %d:\n".formatted(failed.test(), failed.seed()));
      failed.lines().forEach(line -> text.append("    ").append(line).append('\n'));
      text.append("    replay: ").append(failed.replay());
    }
    return text.toString();
  }
}
