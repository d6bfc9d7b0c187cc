package mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.engine.Outcome;
import labkit.engine.RunRequest;
import labkit.engine.Runner;
import labkit.execution.Failure;
import labkit.files.FileTree;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.TestList;
import labkit.mutation.MutantSwitch;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.workers.Jit;
import mutants.KnownFailures.TestSeed;
import org.apache.commons.lang3.Validate;

/**
 * Looks for a graded run that fails a mechanical mutant. Simulation is deterministic, so a mutant
 * can only fail a run in which the reference triggers it, and no other runs are tried. All of a
 * lab's mutants share one compilation and one warm worker.
 *
 * <p>Not thread-safe.
 */
final class MechanicalSearch implements AutoCloseable {

  static final Path HOME = Path.of("target", "mechanical-mutants");

  /** The tester fails a thread that runs for five seconds without yielding. */
  private static final SimulationSetup SIMULATION = SimulationSetup.defaults(Duration.ofSeconds(5));

  /** A mutant that spins needs a lot of CPU time to reach a test's deadline in virtual time. */
  private static final Duration CPU_LIMIT = Duration.ofMinutes(3);

  /** Undecided runs are slow, so after this many the mutant counts as a survivor. */
  private static final int MAX_UNDECIDED = 3;

  enum Verdict {
    PASSED,
    FAILED,
    /** The run was cut off, or its worker died, before the test could fail. */
    UNDECIDED;

    static Verdict of(Outcome outcome) {
      TaskResult result = outcome.result();
      return switch (outcome.ending()) {
        case REPORTED, OUT_OF_MEMORY -> {
          if (!result.isFailure()) {
            yield PASSED;
          }
          yield result.requireFailure().kind() == Failure.Kind.STOPPED ? UNDECIDED : FAILED;
        }
        default -> UNDECIDED;
      };
    }
  }

  /** The run that catches a mutant, if any, and how many others were tried. */
  record Result(MechanicalMutant mutant, Optional<Run> failure, int passed, int undecided) {

    Optional<TestSeed> caughtBy() {
      return failure.map(Run::id);
    }
  }

  /** {@code triggered} has the IDs of the mutants that would have made a difference. */
  record Run(TestSeed id, Verdict verdict, String message, long cpuMs, BitSet triggered) {}

  /** A run that triggers a mutant, and how many earlier seeds of its test also do. */
  private record Attempt(Run reference, int round) {}

  private final Runner runner;
  private final TestList testList;
  private final List<PlannedTest> plan;
  private final Path scratch;
  private final Path classes;
  private final MutantSwitch mutantSwitch;
  private final Map<TestSeed, Run> references = new HashMap<>();

  /** Compiles the lab, and makes the runner start workers that obey its switch. */
  MechanicalSearch(Runner runner, MutatedLab lab, TestList testList, List<PlannedTest> plan)
      throws IOException {
    this.runner = runner;
    this.testList = testList;
    this.plan = List.copyOf(plan);
    scratch = Files.createTempDirectory(Files.createDirectories(HOME), "solution");
    classes = lab.compileIn(scratch);
    Path switchFile = scratch.resolve("switch");
    mutantSwitch = new MutantSwitch(switchFile);
    runner.compileWith(Jit.LIGHT);
    runner.startingWith((_, program, jit) ->
        SimulationWorker.withMainClass(program, jit, MutantSwitch.class, switchFile.toString())
            .start());
  }

  /** Repeats a run that has caught the mutant before. Empty unless it is graded and still fails. */
  Optional<Result> confirm(MechanicalMutant mutant, TestSeed known) {
    if (plan.stream()
        .noneMatch(it -> it.name().equals(known.test()) && known.seed() <= it.seeds())) {
      return Optional.empty();
    }
    Run _ = reference(known);
    // A limit on CPU time would make the result of a known failure depend on the machine.
    return Optional.of(execute(known, mutant.id(), RunRequest.NO_LIMIT))
        .filter(run -> run.verdict == Verdict.FAILED)
        .map(run -> new Result(mutant, Optional.of(run), 0, 0));
  }

  Result search(MechanicalMutant mutant, int seedsPerTest) {
    int passed = 0;
    int undecided = 0;
    for (Attempt attempt : attempts(mutant)) {
      if (attempt.round >= seedsPerTest || undecided >= MAX_UNDECIDED) {
        break;
      }
      Run run = execute(attempt.reference.id, mutant.id(), CPU_LIMIT);
      switch (run.verdict) {
        case PASSED -> passed++;
        case UNDECIDED -> undecided++;
        case FAILED -> {
          return new Result(mutant, Optional.of(run), passed, undecided);
        }
      }
    }
    return new Result(mutant, Optional.empty(), passed, undecided);
  }

  /** One seed of each test per round, quickest first. */
  private List<Attempt> attempts(MechanicalMutant mutant) {
    List<Attempt> attempts = new ArrayList<>();
    for (PlannedTest test : plan) {
      int round = 0;
      for (int seed = 1; seed <= test.seeds(); seed++) {
        Run reference = reference(new TestSeed(test.name(), seed));
        if (reference.triggered.get(mutant.id())) {
          attempts.add(new Attempt(reference, round++));
        }
      }
    }
    attempts.sort(
        Comparator.comparingInt(Attempt::round).thenComparingLong(it -> it.reference.cpuMs));
    return attempts;
  }

  /** The run with no mutant selected. If it failed, it would seem to catch every mutant. */
  private Run reference(TestSeed id) {
    Run run =
        references.computeIfAbsent(id, _ -> execute(id, MutantSwitch.NONE, RunRequest.NO_LIMIT));
    Validate.validState(
        run.verdict == Verdict.PASSED, "the reference fails %s: %s", id, run.message);
    return run;
  }

  private Run execute(TestSeed id, int mutant, Duration cpuLimit) {
    mutantSwitch.select(mutant);
    WorkerSetup setup =
        WorkerSetup.forSweep(testList.lab(id.test()).testClassOf(id.test()), SIMULATION);
    Outcome outcome =
        new SimulationWorker(runner, Optional.of(classes), setup)
            .runWithin(cpuLimit, id.test(), id.seed());
    String message = outcome.result().isFailure() ? outcome.result().requireFailure().reason() : "";
    return new Run(
        id, Verdict.of(outcome), message, outcome.cpu().toMillis(), mutantSwitch.triggered());
  }

  @Override
  public void close() throws IOException {
    runner.discardWorker();
    FileTree.delete(scratch);
  }
}
