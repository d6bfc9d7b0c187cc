package mutants;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import labkit.Lab;
import labkit.TestName;
import labkit.verdict.TaskResult;
import org.apache.commons.lang3.Validate;

/**
 * {@code make power}: measures how often each mutant fails its test, and proposes more seeds where
 * a course's secret ones could miss it. It never proposes fewer, because the tests must also catch
 * bugs that have no mutant.
 */
final class PowerTable {

  private static final int SEEDS = 20;
  private static final double DETECTION_PROBABILITY = 0.99;

  /**
   * One mutant's measurement.
   *
   * @param planned how many seeds its test has in the default plan
   * @param backstop a script or an exploration that catches it every time; sought only if needed
   */
  record Power(
      PatchedSolution mutant, int failed, int runs, int planned, Optional<String> backstop) {

    /** How many seeds it takes to catch the mutant with 99% probability. */
    int seedsNeeded() {
      if (TestName.of(mutant.detector().test()).isExploration()) {
        return 1; // its result does not depend on the seed
      }
      double rate = (failed + 0.5) / (runs + 1); // smoothed, so never 0 or 1
      return (int) Math.ceil(Math.log(1 - DETECTION_PROBABILITY) / Math.log(1 - rate));
    }

    boolean needsMoreSeeds() {
      return seedsNeeded() > planned && backstop.isEmpty();
    }

    String row() {
      return "| `%s` | %s | %d of %d | %d | %d | %s |"
          .formatted(
              mutant,
              mutant.detector().test(),
              failed,
              runs,
              seedsNeeded(),
              planned,
              backstop.orElse(""));
    }
  }

  private PowerTable() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, PowerTable::measure);
  }

  static int measure(TableOptions options) throws Exception {
    int seeds = options.seedsToCount.orElse(SEEDS);
    Validate.isTrue(seeds >= 1, "OF must be at least 1, not %d", seeds);
    List<PatchedSolution> mutants = options.selectedFailingMutants();
    CoursePlan plan = CoursePlan.read();
    System.out.println("| mutant | test | failed | seeds needed | planned | also caught by |");
    System.out.println("| --- | --- | ---: | ---: | ---: | --- |");
    List<Power> all = options.printRows(mutants, it -> measure(it, seeds, plan), Power::row);
    Map<String, Integer> proposals = proposals(all);
    System.out.println(
        proposals.isEmpty()
            ? "\nthe default plan has enough seeds for these mutants"
            : "\nconsider these counts for the grader's tests.txt:");
    proposals.forEach((test, count) -> System.out.println(test + " seeds " + count));
    return TableOptions.reportFailures(
        "no longer caught",
        all.stream()
            .filter(power -> power.failed == 0 && power.mutant.detector().seed() <= seeds)
            .map(Power::mutant)
            .toList());
  }

  /** For each test that has too few seeds, how many its most elusive mutant needs. */
  static Map<String, Integer> proposals(List<Power> all) {
    Map<String, Integer> proposals = new TreeMap<>();
    all.stream()
        .filter(Power::needsMoreSeeds)
        .forEach(it -> proposals.merge(it.mutant.detector().test(), it.seedsNeeded(), Math::max));
    return proposals;
  }

  private static Power measure(PatchedSolution mutant, int seeds, CoursePlan plan) {
    String test = mutant.detector().test();
    int runs = TestName.of(test).isExploration() ? 1 : seeds;
    int failed =
        MutantSearch.run(mutant, MutantSearch.Plan.sweep(Optional.empty(), runs, runs))
            .failingSeeds()
            .orElse(0);
    Power alone = new Power(mutant, failed, runs, plan.gradedSeeds(test), Optional.empty());
    return alone.needsMoreSeeds()
        ? new Power(mutant, failed, runs, alone.planned, findBackstop(mutant, seeds, plan))
        : alone;
  }

  /** Leaves out the parts after the mutant's own, which a course may not grade. */
  private static Optional<String> findBackstop(PatchedSolution mutant, int seeds, CoursePlan plan) {
    Optional<Lab> lab = mutant.detector().lab().withScriptTestClass();
    if (lab.isEmpty()) {
      return Optional.empty();
    }
    String ownPart = plan.testList().part(mutant.detector().test()).name();
    try (SimulationWorker worker =
        new SimulationWorker(Optional.of(mutant.compile()), lab.get().testClass())) {
      return worker.tests().stream()
          .filter(test -> plan.gradedSeeds(test) > 0)
          .filter(test -> plan.testList().part(test).name().compareTo(ownPart) <= 0)
          .filter(test ->
              IntStream.rangeClosed(1, TestName.of(test).isExploration() ? 1 : seeds)
                  .allMatch(seed ->
                      worker
                          .tryRun(test, seed, SimulationWorker.NO_CPU_LIMIT)
                          .filter(TaskResult::isFailure)
                          .isPresent()))
          .findFirst();
    }
  }
}
