package labkit.verdict;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import labkit.TestName;
import labkit.cluster.RunSettings;
import labkit.events.Violation;
import labkit.execution.Execution;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.execution.SimulatedTestExecutor;
import labkit.execution.TestExecutor;
import labkit.script.ScriptFile;
import labkit.verdict.Verdict.Ground;
import labkit.verdict.WorkerSetup.MonitorMode;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** Runs a task and decides whether it has failed. Nothing else in a worker decides that. */
public final class Judge {

  private final WorkerSetup setup;
  private final TestExecutor executor;
  private final Runnable flushOutput;

  // The first uncaught exception of the running test's threads.
  private final AtomicReference<@Nullable Throwable> uncaught = new AtomicReference<>();

  public Judge(WorkerSetup setup, TestExecutor executor, Runnable flushOutput) {
    this.setup = setup;
    this.executor = executor;
    this.flushOutput = flushOutput;
  }

  /** Fails the running test. */
  public void onUncaughtException(Throwable thrown) {
    uncaught.compareAndSet(null, thrown);
  }

  /** Empty unless the task's latest run was a simulation that can be repeated. */
  public Optional<Reruns> rerunsOf(Task task) {
    return executor instanceof SimulatedTestExecutor simulated && simulated.canRerun()
        ? Optional.of(new Reruns(simulated, setup, task, this))
        : Optional.empty();
  }

  public Verdict judge(Task task) {
    uncaught.set(null);
    Execution run = execute(task);
    Throwable thrown = takeFailure(run.failure());
    if (thrown != null) {
      return Verdict.of(run.withFailure(thrown))
          .failedBy(Ground.THROWN, FailureText.of(thrown), run.evidence());
    }
    Verdict pass = Verdict.of(run);
    return checkVacuous(task, run)
        .map(vacuous -> pass.failedBy(Ground.VACUOUS, vacuous, run.evidence()))
        .orElseGet(() -> judgeViolations(task, pass));
  }

  /**
   * Handles any invariant violations of a run that passed or was skipped. Strict mode fails the run
   * for a definite one, and attack mode reruns it with a fault injected at the moment of the
   * violation. In both modes, a run is undecided if a monitor has crashed.
   */
  private Verdict judgeViolations(Task task, Verdict pass) {
    List<Violation> violations = pass.evidence().violations();
    Throwable strict = strictFailure(task, violations);
    if (strict != null) {
      return pass.failedBy(
          Ground.STRICT_MONITORS, FailureText.of(strict, violations), pass.evidence());
    }
    List<Violation> attackable = TargetedFaults.attackableViolations(violations, mustPersist(task));
    MonitorMode mode = setup.monitorMode(task);
    Optional<Reruns> attacks = rerunsOf(task).filter(_ -> mode == MonitorMode.ATTACK);
    if (mode != MonitorMode.STRICT && attacks.isEmpty()) {
      return pass;
    }
    Verdict checked = pass.withDoubt(pass.evidence().monitorMalfunction());
    return attacks
        .filter(_ -> !attackable.isEmpty())
        .map(reruns ->
            TargetedFaults.attack(
                checked, attackable, setup.settings(task, setup.traces(task)), reruns))
        .orElse(checked);
  }

  public boolean mustPersist(Task task) {
    return requiresPersistence(task, setup.script(task).map(executor::withPart));
  }

  /** A script that belongs to no part may be played by a student who has not reached 3C. */
  static boolean requiresPersistence(Task task, Optional<ScriptFile> script) {
    if (script.isEmpty()) {
      return task.name().requiresPersistence();
    }
    String part = script.get().part();
    return part != null && TestName.requiresPersistence(part);
  }

  /** Exempts a user's script or test, which is not graded, and may well send no RPC. */
  private Optional<Failure> checkVacuous(Task task, Execution outcome) {
    if (setup.script(task).isPresent() || executor.isOwn(task.test())) {
      return Optional.empty();
    }
    return outcome
        .log()
        .filter(log -> log.details().skipReason().isEmpty())
        .flatMap(log -> VacuousRuns.checkPass(setup.testClass(), log.details().work()));
  }

  private Execution execute(Task task) {
    RunSettings settings = setup.settings(task, setup.tracesForVerdict(task));
    Execution outcome = executor.execute(task.test(), settings);
    boolean isOwn = executor.isOwn(task.test());
    if (isOwn && outcome.failure() instanceof TestAbortedException assumption) {
      outcome =
          outcome.withFailure(null).skippedIf(Optional.of(String.valueOf(assumption.getMessage())));
    }
    outcome =
        outcome.skippedIf(
            outcome
                .log()
                .flatMap(log -> log.details().skipReason())
                .map(reason ->
                    settings.script().isPresent() || isOwn
                        ? reason
                        : VacuousRuns.describeSkip(task.name(), reason)));
    // Undo what the test may have left: an interrupt is not meant for the next test, and a locale
    // with other digits would change the lines that are still to be written.
    Thread.interrupted();
    Locale.setDefault(Locale.US);
    flushOutput.run();
    return outcome;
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

  Optional<Throwable> failureOfRerun(Task task, SimulatedTestExecutor.Rerun run) {
    Throwable thrown = takeFailure(run.outcome().failure());
    return Optional.ofNullable(
        thrown == null ? strictFailure(task, run.evidence().violations()) : thrown);
  }
}
