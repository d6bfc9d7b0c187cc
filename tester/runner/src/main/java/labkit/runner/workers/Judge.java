package labkit.runner.workers;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.RuleChange;
import labkit.Rules;
import labkit.TestName;
import labkit.cluster.RunSettings;
import labkit.events.Violation;
import labkit.runner.execution.Failure;
import labkit.runner.execution.FailureText;
import labkit.runner.execution.SimulatedTestExecutor;
import labkit.runner.execution.TestExecutor;
import labkit.runner.execution.TestOutcome;
import labkit.runner.workers.WorkerSetup.MonitorMode;
import labkit.script.ScriptFile;
import labkit.simulator.ThreadStall;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task and decides whether it has failed. Nothing else in a worker decides that, and {@link
 * VerdictExplainer} only adds to the report afterwards.
 */
final class Judge {

  private static final int MAX_SCRIPT_ATTEMPTS = 4;

  /** Keeps retry seeds far from any that a user would choose. */
  private static final long RETRY_SEED_STRIDE = 1_000_000_007;

  /**
   * How a task ended. A failure is already in the task's report, without an explanation.
   *
   * @param thrown the test's own failure, or an uncaught exception of one of its threads
   * @param isStrictFailure whether the test passed, but {@code -monitors strict} fails it
   * @param attackNote what targeted fault injection found; empty if there is nothing to tell
   * @param stallsToExplore the points at which an exploration may stall a thread
   */
  record Judgment(
      TestOutcome outcome,
      @Nullable Throwable thrown,
      boolean isStrictFailure,
      Optional<String> attackNote,
      ThreadStall.Summary stallsToExplore) {}

  private final WorkerSetup setup;
  private final TestExecutor executor;
  private final Runnable flushOutput;

  // The first uncaught exception of the running test's threads.
  private final AtomicReference<@Nullable Throwable> uncaught = new AtomicReference<>();

  private volatile boolean isRetrying;

  /** The stalls of the running task's latest rerun; null if there has been none. */
  private ThreadStall.@Nullable Summary stallsOfRerun;

  Judge(WorkerSetup setup, TestExecutor executor, Runnable flushOutput) {
    this.setup = setup;
    this.executor = executor;
    this.flushOutput = flushOutput;
  }

  /** Fails the running test. */
  void onUncaughtException(Throwable thrown) {
    uncaught.compareAndSet(null, thrown);
  }

  /** True while a failed run is being retried. Only the first attempt's output is printed. */
  boolean isRetrying() {
    return isRetrying;
  }

  /** Empty unless the task's latest run was a simulation that can be repeated. */
  Optional<SimulatedReruns> rerunsOf(Task task) {
    return executor instanceof SimulatedTestExecutor simulated && simulated.canRerun()
        ? Optional.of(new SimulatedReruns(simulated, setup, task, run -> failureOfRerun(task, run)))
        : Optional.empty();
  }

  Judgment judge(Task task, TaskReport report) {
    stallsOfRerun = null;
    uncaught.set(null);
    TestOutcome outcome = execute(task);
    report.onRunEnded(outcome.evidence());
    Throwable thrown = takeFailure(outcome.failure());
    if (thrown != null) {
      report.fail(FailureText.of(thrown));
      return new Judgment(outcome, thrown, false, Optional.empty(), outcome.stalls());
    }
    report.collectStatistics();
    Optional<Failure> vacuous = checkVacuous(task, outcome);
    vacuous.ifPresent(report::fail);
    return vacuous.isPresent() || outcome.skipReason() != null
        ? new Judgment(outcome, null, false, Optional.empty(), outcome.stalls())
        : judgeViolations(task, outcome, report);
  }

  /**
   * Handles any invariant violations of a run that passed. Strict mode fails the run for a definite
   * one, and attack mode reruns it with a fault injected at the moment of the violation.
   */
  private Judgment judgeViolations(Task task, TestOutcome outcome, TaskReport report) {
    List<Violation> violations = outcome.evidence().violations();
    Throwable strict = strictFailure(task, violations);
    if (strict != null) {
      report.fail(FailureText.of(strict, violations));
      return new Judgment(outcome, null, true, Optional.empty(), outcome.stalls());
    }

    List<Violation> attackable =
        SimulatedReruns.attackableViolations(violations, mustPersist(task));
    Optional<String> attackNote =
        rerunsOf(task)
            .filter(_ -> setup.monitorMode(task) == MonitorMode.ATTACK && !attackable.isEmpty())
            .flatMap(reruns -> reruns.attack(attackable, report));
    ThreadStall.Summary stalls = stallsToExplore(task.rules(), outcome.stalls(), stallsOfRerun);
    return new Judgment(outcome, null, false, attackNote, stalls);
  }

  boolean mustPersist(Task task) {
    return requiresPersistence(task, setup.script(task).map(executor::withPart));
  }

  /** A script that belongs to no part may be played by a student who has not reached 3C. */
  static boolean requiresPersistence(Task task, Optional<ScriptFile> script) {
    if (script.isEmpty()) {
      return task.name().requiresPersistence();
    }
    String part = script.get().part();
    return part != null
        && TestName.requiresPersistence(part)
        && task.rules().has(RuleChange.SCRIPTS_REQUIRE_PERSISTENCE);
  }

  static ThreadStall.Summary stallsToExplore(
      Rules rules, ThreadStall.Summary ofRun, ThreadStall.@Nullable Summary ofRerun) {
    return ofRerun == null || rules.has(RuleChange.STALLS_OF_FIRST_RUN) ? ofRun : ofRerun;
  }

  /** Exempts a user's script, which is not graded, and may well end before the first RPC. */
  private Optional<Failure> checkVacuous(Task task, TestOutcome outcome) {
    if (setup.script(task).isPresent()) {
      return Optional.empty();
    }
    return outcome
        .log()
        .filter(log -> log.details().skipReason().isEmpty())
        .flatMap(log -> VacuousRuns.checkPass(setup.testClass(), log.details().work()));
  }

  private TestOutcome execute(Task task) {
    RunSettings settings = setup.settings(task, setup.tracesForVerdict(task));
    TestOutcome outcome = executor.execute(task.test(), settings);
    if (outcome.failure() != null && isRetryable(task.test())) {
      outcome = retry(task.test(), withOtherSeeds(settings), outcome);
    } else if (outcome.failure() != null || uncaught.get() != null) {
      outcome = retry(task.test(), withMissingFix(settings, outcome), outcome);
    }
    outcome =
        outcome.skippedIf(
            outcome
                .log()
                .flatMap(log -> log.details().skipReason())
                .map(reason ->
                    settings.script().isPresent()
                        ? reason
                        : VacuousRuns.describeSkip(task.name(), reason)));
    // Undo what the test may have left: an interrupt is not meant for the next test, and a locale
    // with other digits would change the lines that are still to be written.
    Thread.interrupted();
    Locale.setDefault(Locale.US);
    flushOutput.run();
    return outcome;
  }

  /**
   * Whether to retry a failed test with other seeds. A strict script ({@link
   * TestExecutor#playsStrictScript}) fails if an unplanned election spoils its setup. The kit has
   * none, but instructors' scripts for earlier releases rely on the retry. Runs with restricted
   * faults or race detection are never retried.
   */
  private boolean isRetryable(String test) {
    WorkerSetup.SimulationSetup simulation = setup.simulation();
    return simulation != null
        && simulation.only().isEmpty()
        && simulation.raceDetection() == WorkerSetup.RaceDetection.OFF
        && executor.playsStrictScript(test);
  }

  private static List<RunSettings> withOtherSeeds(RunSettings settings) {
    return IntStream.range(1, MAX_SCRIPT_ATTEMPTS)
        .mapToObj(i -> settings.with(settings.seed() + i * RETRY_SEED_STRIDE))
        .toList();
  }

  /**
   * The fix's own version has stricter checks too, so the fix is also tried alone. Earlier kits
   * tried only that version, and a run that passed then must still pass.
   */
  private static List<RunSettings> withMissingFix(RunSettings settings, TestOutcome outcome) {
    return outcome.log().flatMap(log -> log.details().missingFix()).stream()
        .flatMap(fix -> Stream.of(settings.with(fix.since()), settings.withFix(fix)))
        .toList();
  }

  /** The first passing run. If none passes, the original one. */
  private TestOutcome retry(String test, List<RunSettings> attempts, TestOutcome original) {
    Throwable originalUncaught = uncaught.get();
    isRetrying = true;
    try {
      for (RunSettings settings : attempts) {
        uncaught.set(null);
        TestOutcome other = executor.execute(test, settings);
        if (other.failure() == null && uncaught.get() == null) {
          return other;
        }
      }
      uncaught.set(originalUncaught);
      return original;
    } finally {
      isRetrying = false;
    }
  }

  /** The test's own failure, or else an uncaught exception. Clears the latter in either case. */
  @Nullable Throwable takeFailure(@Nullable Throwable failure) {
    Throwable thrown = uncaught.getAndSet(null);
    return failure == null ? thrown : failure;
  }

  /** The failure for a definite violation under {@code -monitors strict}; otherwise null. */
  private @Nullable Throwable strictFailure(Task task, List<Violation> violations) {
    // Definite violations are listed first.
    boolean isSure = !violations.isEmpty() && violations.getFirst().isSure();
    return setup.monitorMode(task) == MonitorMode.STRICT && isSure
        ? FailureText.withoutStack(
            "the test would have passed, but -monitors strict fails it for this violation: "
                + violations.getFirst().headline(),
            null)
        : null;
  }

  private Optional<Throwable> failureOfRerun(Task task, SimulatedTestExecutor.Rerun run) {
    stallsOfRerun = run.outcome().stalls();
    Throwable thrown = takeFailure(run.outcome().failure());
    return Optional.ofNullable(
        thrown == null ? strictFailure(task, run.evidence().violations()) : thrown);
  }
}
