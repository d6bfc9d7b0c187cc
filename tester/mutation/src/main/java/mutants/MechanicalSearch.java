package mutants;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.grader.grades.Plan.PlannedTest;
import mutants.KnownFailures.TestSeed;
import mutants.MechanicalRuns.Run;
import mutants.MechanicalRuns.Verdict;

/**
 * Looks for a graded run that fails a mechanical mutant. Simulation is deterministic, so a mutant
 * can only fail a run in which the reference triggers it, and no other runs are tried.
 */
final class MechanicalSearch {

  /** A mutant that spins needs a lot of CPU time to reach a test's deadline in virtual time. */
  private static final Duration CPU_LIMIT = Duration.ofMinutes(3);

  /** Undecided runs are slow, so after this many the mutant counts as a survivor. */
  private static final int MAX_UNDECIDED = 3;

  /** Catching a mutant of the same method makes a test this many times more promising. */
  private static final int NEIGHBOR_WEIGHT = 20;

  /** The resolution of the operating system's CPU clock. */
  private static final int MIN_COST_MS = 10;

  /** The run that catches a mutant, if any, and how many others were tried. */
  record Result(MechanicalMutant mutant, Optional<Run> failure, int passed, int undecided) {
    Optional<TestSeed> caughtBy() {
      return failure.map(run -> new TestSeed(run.key().test(), run.key().seed()));
    }
  }

  /** A test's runs on the reference, and the mutants that it has caught so far. */
  private record GradedTest(List<Run> references, List<MechanicalMutant> caught) {

    double costPerCatch(MechanicalMutant mutant) {
      long costMs = MIN_COST_MS + references.stream().mapToLong(Run::cpuMs).min().orElse(0);
      long neighbors = caught.stream().filter(other -> other.isIn(mutant.method())).count();
      return costMs / (1.0 + caught.size() + NEIGHBOR_WEIGHT * neighbors);
    }
  }

  private record Attempt(GradedTest test, Run reference, int round) {}

  private final MechanicalRuns runs;
  private final List<PlannedTest> plan;

  /** Empty until a mutant needs a search. */
  private final List<GradedTest> tests = new ArrayList<>();

  MechanicalSearch(MechanicalRuns runs, List<PlannedTest> plan) {
    this.runs = runs;
    this.plan = List.copyOf(plan);
  }

  /** Repeats a run that has caught the mutant before. Empty unless it is graded and still fails. */
  Optional<Result> confirm(MechanicalMutant mutant, TestSeed known) throws IOException {
    if (plan.stream()
        .noneMatch(it -> it.name().equals(known.test()) && known.seed() <= it.seeds())) {
      return Optional.empty();
    }
    Run reference = runs.reference(known.test(), known.seed());
    Optional<Run> decided =
        runs.find(reference, mutant).filter(it -> it.verdict() != Verdict.UNDECIDED);
    // A limit on CPU time would make the result of a known failure depend on the machine.
    Run run =
        decided.isPresent()
            ? decided.get()
            : runs.repeat(reference, mutant, SimulationWorker.NO_CPU_LIMIT);
    return run.verdict() == Verdict.FAILED
        ? Optional.of(new Result(mutant, Optional.of(run), 0, 0))
        : Optional.empty();
  }

  /** Runs the tests on the reference, each with as many seeds as the plan gives it. */
  private void runReference() throws IOException {
    for (PlannedTest test : plan) {
      List<Run> references = new ArrayList<>();
      for (int seed = 1; seed <= test.seeds(); seed++) {
        references.add(runs.reference(test.name(), seed));
      }
      tests.add(new GradedTest(references, new ArrayList<>()));
    }
  }

  Result search(MechanicalMutant mutant, int seedsPerTest) throws IOException {
    if (tests.isEmpty()) {
      runReference();
    }
    int passed = 0;
    int undecided = 0;
    for (Attempt attempt : attempts(mutant)) {
      Optional<Run> known = runs.find(attempt.reference, mutant);
      if (known.isEmpty() && (attempt.round >= seedsPerTest || undecided >= MAX_UNDECIDED)) {
        break;
      }
      Run run = known.isPresent() ? known.get() : runs.repeat(attempt.reference, mutant, CPU_LIMIT);
      if (run.verdict() == Verdict.FAILED) {
        attempt.test.caught.add(mutant);
        return new Result(mutant, Optional.of(run), passed, undecided);
      } else if (run.verdict() == Verdict.PASSED) {
        passed++;
      } else {
        undecided++;
      }
    }
    return new Result(mutant, Optional.empty(), passed, undecided);
  }

  /** The journaled runs first, and then one seed of each test per round, most promising first. */
  private List<Attempt> attempts(MechanicalMutant mutant) {
    tests.sort(Comparator.comparingDouble(test -> test.costPerCatch(mutant)));
    List<Attempt> attempts = new ArrayList<>();
    for (GradedTest test : tests) {
      List<Run> triggering = test.references.stream().filter(run -> run.triggers(mutant)).toList();
      for (int round = 0; round < triggering.size(); round++) {
        attempts.add(new Attempt(test, triggering.get(round), round));
      }
    }
    attempts.sort(
        Comparator.comparing((Attempt attempt) -> runs.find(attempt.reference, mutant).isEmpty())
            .thenComparingInt(Attempt::round));
    return attempts;
  }
}
