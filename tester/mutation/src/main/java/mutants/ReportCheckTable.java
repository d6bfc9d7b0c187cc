package mutants;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.explain.code.Lead;
import labkit.mutation.CheckedRun;
import labkit.mutation.Claim;
import labkit.mutation.RoleWitness;
import labkit.simulator.rewriting.RewrittenClassCache;

/**
 * {@code make report-checks}: looks for false statements in the reports on {@link MixedSolution}s.
 */
final class ReportCheckTable {
  private static final int DEFAULT_SEEDS = 10;

  /** More than there are solutions, so that no two weeks share a seed. */
  private static final int SEEDS_PER_WEEK = 1000;

  private record Row(MixedSolution solution, List<CheckedRun> runs) {}

  private ReportCheckTable() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, ReportCheckTable::print);
  }

  static int print(TableOptions options) throws Exception {
    List<MixedSolution> all = MixedSolution.all();
    int count = options.seedsToCount.orElse(DEFAULT_SEEDS);
    long week = Week.current().number();
    RewrittenClassCache.ensureCached();
    System.out.println(
        "| solution | test | failing runs | false statements |\n| --- | --- | ---: | ---: |");
    List<Row> rows =
        options.printRows(
            options.select(all),
            (solution, _) -> {
              int first =
                  Math.toIntExact(week * SEEDS_PER_WEEK)
                      + all.indexOf(solution) * DEFAULT_SEEDS
                      + 1;
              return new Row(
                  solution, solution.check(IntStream.range(first, first + count).boxed().toList()));
            },
            row -> describe(row, options));
    printSummary(rows, week);
    return TableOptions.reportFailures(
        "false statements",
        rows.stream()
            .filter(row -> row.runs.stream().anyMatch(it -> !it.falseClaims().isEmpty()))
            .map(Row::solution)
            .toList());
  }

  private static String describe(Row row, TableOptions options) {
    StringBuilder text =
        new StringBuilder(
            "| `%s` | %s | %d | %d |\n"
                .formatted(
                    row.solution,
                    row.solution.test(),
                    row.runs.stream().filter(CheckedRun::hasFailed).count(),
                    row.runs.stream().mapToInt(it -> it.falseClaims().size()).sum()));
    for (CheckedRun run : row.runs) {
      run.falseClaims()
          .forEach(it -> text.append("false with seed %d: %s\n".formatted(run.seed(), it.text())));
      if (options.showOutput) {
        run.report().forEach(line -> text.append("    ").append(line).append('\n'));
      }
    }
    return text.toString();
  }

  private static void printSummary(List<Row> rows, long week) {
    List<CheckedRun> runs = rows.stream().flatMap(it -> it.runs.stream()).toList();
    long failing = runs.stream().filter(CheckedRun::hasFailed).count();
    System.out.printf(
        "%nWEEK=%d: %d failing runs and %d other runs%n", week, failing, runs.size() - failing);
    List<Claim> claims = runs.stream().flatMap(it -> it.claims().stream()).toList();
    for (Claim.Check check : Claim.Check.values()) {
      printCounts(check.name(), claims.stream().filter(it -> it.check() == check));
    }
    for (Lead.Role role : Lead.Role.values()) {
      printCounts("ROLE " + role, claims.stream().filter(it -> RoleWitness.isAbout(it, role)));
    }
  }

  private static void printCounts(String title, Stream<Claim> claims) {
    List<Claim.Verdict> verdicts = claims.map(Claim::verdict).toList();
    System.out.printf(
        "%s: %d false, %d upheld, %d unchecked%n",
        title,
        Collections.frequency(verdicts, Claim.Verdict.FALSE),
        Collections.frequency(verdicts, Claim.Verdict.UPHELD),
        Collections.frequency(verdicts, Claim.Verdict.UNCHECKED));
  }
}
