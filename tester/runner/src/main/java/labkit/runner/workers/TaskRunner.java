package labkit.runner.workers;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.Rules;
import labkit.cluster.RunSettings;
import labkit.events.EventLog;
import labkit.events.RecordedRun;
import labkit.events.TraceLevel;
import labkit.events.Violation;
import labkit.report.ScriptTranscript;
import labkit.runner.execution.Failure;
import labkit.runner.execution.FailureArtifacts.TimelinePolicy;
import labkit.runner.execution.FailureText;
import labkit.runner.execution.RunEvidence;
import labkit.runner.execution.SimulatedTestExecutor;
import labkit.runner.execution.TestExecutor;
import labkit.runner.execution.TestOutcome;
import labkit.runner.workers.WorkerSetup.Minimization;
import labkit.runner.workers.WorkerSetup.MonitorMode;
import labkit.script.Scenario;
import labkit.simulator.ThreadStall;
import labkit.simulator.rewriting.StaticState;
import org.apache.commons.lang3.ClassUtils;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks (one test with one seed) inside a worker process and forwards their output. It decides
 * whether a task failed and which {@link SimulatedReruns} it needs, and a {@link TaskReport}
 * collects the result.
 */
final class TaskRunner {

  private static final int MAX_SCRIPT_ATTEMPTS = 4;

  /** Keeps retry seeds far from any that a user would choose. */
  private static final long RETRY_SEED_STRIDE = 1_000_000_007;

  /** The trace topic that prints the effect of each script line. */
  private static final String SCRIPT_TOPIC = "script";

  private final WorkerSetup setup;
  private final TestExecutor executor;
  private final Consumer<WorkerMessage> toParent;
  private final OutputCapture output = new OutputCapture(this::print);

  // The first uncaught exception of the running test's threads.
  private final AtomicReference<@Nullable Throwable> uncaught = new AtomicReference<>();
  private volatile @Nullable TaskReport running;
  private volatile @Nullable Exploration exploration;

  /** True while retrying with other seeds. Only the first attempt's output is printed. */
  private volatile boolean isRetrying;

  private volatile boolean wasAttacked;

  /** The stalls of the running task's latest rerun; null if there has been none. */
  private ThreadStall.@Nullable Summary stallsOfRerun;

  TaskRunner(WorkerSetup setup, TestExecutor executor, Consumer<WorkerMessage> toParent) {
    this.setup = setup;
    this.executor = executor;
    this.toParent = toParent;
  }

  /** Takes over this process's output and uncaught exceptions from now on. */
  void installHandlers() {
    captureOutput();
    Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
      if (running != null) {
        uncaught.compareAndSet(null, thrown);
      } else {
        toParent.accept(WorkerMessage.failedOutsideTests(FailureText.of(thrown)));
      }
    });
  }

  private void captureOutput() {
    if (setup.artifacts().timelinePolicy() == TimelinePolicy.PLAYGROUND_JSON) {
      output.install(_ -> {}); // drops the kit's own output, which the playground shows itself
    } else if (setup.traces() == TraceLevel.FULL) {
      output.install(this::print);
    } else {
      System.setOut(new PrintStream(OutputStream.nullOutputStream()));
      System.setErr(System.out);
    }
  }

  private void print(String line) {
    if (!executor.isSilentRerun() && !isRetrying) {
      toParent.accept(WorkerMessage.printed(line));
      TaskReport report = running;
      if (report != null) {
        report.onPrinted(line);
      }
    }
  }

  /** The code under test's static fields, which each run resets; empty if it is not simulated. */
  Optional<StaticState> staticState() {
    return executor instanceof SimulatedTestExecutor it ? it.staticState() : Optional.empty();
  }

  TaskResult run(Task task) {
    List<Scenario> scenarios = scenariosOf(task);
    if (scenarios.isEmpty()) {
      return runOnce(task).result();
    }
    Exploration search =
        new Exploration(
            task,
            scenarios,
            Rules.OF_THIS_JVM,
            this::runOnce,
            line -> toParent.accept(WorkerMessage.activity(line)));
    exploration = search;
    TaskResult result = search.run();
    exploration = null;
    return result;
  }

  private List<Scenario> scenariosOf(Task task) {
    return Lab.isExplorationTest(task.test())
            && Lab.isScriptClass(setup.testClass())
            && setup.scripts().isEmpty()
        ? Scenario.ofTest(
            ClassUtils.getPackageName(setup.testClass()), task.test(), Rules.OF_THIS_JVM)
        : List.of();
  }

  /** {@code described} is the run that the result describes, which may be a rerun. */
  private Exploration.Trial trialOf(
      TaskResult result,
      RunEvidence described,
      ThreadStall.Summary stalls,
      List<Violation> violations) {
    int lastLine = described.log().map(EventLog::scriptLine).orElse(0);
    return new Exploration.Trial(result, stalls, violations, lastLine, wasAttacked);
  }

  private Exploration.Trial runOnce(Task task) {
    wasAttacked = false;
    stallsOfRerun = null;
    uncaught.set(null);
    RecordedRun.forget(); // in case this test records nothing
    captureOutput(); // again: an earlier test may have replaced the streams
    output.resetLimit();
    TaskReport report = new TaskReport(setup, task);
    running = report;
    TestOutcome outcome = execute(task);
    report.onRunEnded(outcome.evidence());
    Throwable thrown = takeFailure(outcome.failure());
    Optional<SimulatedReruns> reruns =
        executor instanceof SimulatedTestExecutor simulated && simulated.canRerun()
            ? Optional.of(new SimulatedReruns(simulated, setup, task, this::failureOfRerun))
            : Optional.empty();
    if (thrown != null && setup.rerunsForTraces() && reruns.isPresent()) {
      announceRerun(report, FailureText.of(thrown), "rerunning it to record a full trace");
      thrown = reruns.get().rerunWithTraces(outcome, thrown, report);
    }
    if (setup.topics().contains(SCRIPT_TOPIC) && setup.traces() == TraceLevel.FULL) {
      report
          .evidence()
          .recording()
          .map(ScriptTranscript::of)
          .ifPresent(lines -> lines.forEach(this::print));
    }
    report.collectStatistics();
    List<Violation> violations = outcome.evidence().violations();
    if (thrown != null) {
      fail(report, explain(task, outcome, thrown, report), outcome, reruns);
    } else {
      Optional<Failure> vacuous = checkVacuous(task, outcome);
      if (vacuous.isPresent()) {
        report.fail(vacuous.get());
      } else if (outcome.skipReason() == null) {
        judgeViolations(task, report, outcome, violations, reruns);
      }
    }
    if (setup.fields().isPresent()) {
      reruns.ifPresent(it -> it.recordFields(report.evidence()));
    } else if (setup.investigatesFailures()) {
      reruns.ifPresent(it -> it.investigate(report));
    }
    TaskResult result = report.result(outcome);
    running = null;
    ThreadStall.Summary stalls =
        stallsToExplore(Rules.OF_THIS_JVM, outcome.stalls(), stallsOfRerun);
    return trialOf(result, report.evidence(), stalls, violations);
  }

  /**
   * Under the old rules, an attacked scenario gets only the stall points that the attack reached.
   */
  static ThreadStall.Summary stallsToExplore(
      Rules rules, ThreadStall.Summary ofRun, ThreadStall.@Nullable Summary ofRerun) {
    return rules == Rules.V1_2_0 && ofRerun != null ? ofRerun : ofRun;
  }

  /** Exempts a user's script, which is not graded, and may well end before the first RPC. */
  private Optional<Failure> checkVacuous(Task task, TestOutcome outcome) {
    if (task.script() != null || setup.script(task.test()).isPresent()) {
      return Optional.empty();
    }
    return outcome
        .log()
        .filter(log -> log.skipReason().isEmpty())
        .flatMap(log -> VacuousRuns.checkPass(setup.testClass(), log.work()));
  }

  private TestOutcome execute(Task task) {
    // If a failure will be rerun with full traces, a cheap partial recording is enough for now.
    RunSettings settings =
        setup.settings(task, setup.rerunsForTraces() ? TraceLevel.EVENTS_ONLY : setup.traces());
    TestOutcome outcome = executor.execute(task.test(), settings);
    if (outcome.failure() != null && isRetryable(task.test())) {
      outcome = retryWithOtherSeeds(task.test(), settings, outcome);
    }
    outcome =
        outcome.skippedIf(
            outcome
                .log()
                .flatMap(EventLog::skipReason)
                .map(reason ->
                    settings.script().isPresent()
                        ? reason
                        : VacuousRuns.describeSkip(task.test(), reason)));
    // Undo what the test may have left: an interrupt is not meant for the next test, and a locale
    // with other digits would change the lines that are still to be written.
    Thread.interrupted();
    Locale.setDefault(Locale.US);
    output.flush();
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

  /** The first passing run. If none passes, the original one. */
  private TestOutcome retryWithOtherSeeds(String test, RunSettings settings, TestOutcome original) {
    isRetrying = true;
    try {
      for (int i = 1; i < MAX_SCRIPT_ATTEMPTS; i++) {
        uncaught.set(null);
        TestOutcome other =
            executor.execute(test, settings.with(settings.seed() + i * RETRY_SEED_STRIDE));
        if (other.failure() == null && uncaught.get() == null) {
          return other;
        }
      }
      uncaught.set(null);
      return original;
    } finally {
      isRetrying = false;
    }
  }

  /** The test's own failure, or else an uncaught exception. Clears the latter in either case. */
  private @Nullable Throwable takeFailure(@Nullable Throwable failure) {
    Throwable thrown = uncaught.getAndSet(null);
    return failure == null ? thrown : failure;
  }

  /**
   * Describes a failure, with its first invariant violation if known. At {@link TraceLevel#NONE},
   * as in a sweep over many seeds, no monitors ran, so the simulation is rerun with them.
   */
  private Failure explain(Task task, TestOutcome outcome, Throwable thrown, TaskReport report) {
    if (setup.traces() != TraceLevel.NONE) {
      return report.evidence().describeFailure(thrown);
    }
    if (outcome.hash() == null) { // real time or nondeterministic, so it cannot be repeated
      return FailureText.of(thrown);
    }
    TestOutcome again =
        executor.execute(task.test(), setup.settings(task, TraceLevel.MONITORS_ONLY));
    Throwable thrownAgain = takeFailure(again.failure());
    if (!outcome.hash().equals(again.hash())) {
      return FailureText.of(thrown);
    }
    report.describe(again.evidence());
    return again.evidence().describeFailure(thrownAgain == null ? thrown : thrownAgain);
  }

  /**
   * Handles any invariant violations of a run that passed. Strict mode fails the run for a definite
   * one, and attack mode reruns it with a fault injected at the moment of the violation.
   */
  private void judgeViolations(
      Task task,
      TaskReport report,
      TestOutcome outcome,
      List<Violation> violations,
      Optional<SimulatedReruns> reruns) {
    Throwable strict = strictFailure(violations);
    if (strict != null) {
      fail(report, FailureText.of(strict, violations), outcome, reruns);
    } else if (setup.monitorMode() == MonitorMode.ATTACK && reruns.isPresent()) {
      boolean isScript = setup.script(task.test()).isPresent() || exploration != null;
      List<Violation> attackable =
          SimulatedReruns.attackableViolations(task.test(), isScript, violations);
      wasAttacked = !attackable.isEmpty();
      if (wasAttacked) {
        print(reruns.get().attack(attackable, report));
      }
    }
  }

  /** The failure for a definite violation under {@code -monitors strict}; otherwise null. */
  private @Nullable Throwable strictFailure(List<Violation> violations) {
    // Definite violations are listed first.
    boolean isSure = !violations.isEmpty() && violations.getFirst().isSure();
    return setup.monitorMode() == MonitorMode.STRICT && isSure
        ? FailureText.withoutStack(
            "the test would have passed, but -monitors strict fails it for this violation: "
                + violations.getFirst().headline(),
            null)
        : null;
  }

  private Optional<Throwable> failureOfRerun(SimulatedTestExecutor.Rerun run) {
    stallsOfRerun = run.outcome().stalls();
    Throwable thrown = takeFailure(run.outcome().failure());
    return Optional.ofNullable(
        thrown == null ? strictFailure(run.evidence().violations()) : thrown);
  }

  private void fail(
      TaskReport report, Failure failure, TestOutcome outcome, Optional<SimulatedReruns> reruns) {
    Optional<String> stall = outcome.stalls().stall();
    if (stall.isPresent()) {
      // No minimization: with other delays, the point's number would select a different stall.
      report.fail(
          failure.withLines(
              Stream.concat(failure.lines().stream(), Stream.of("    stall: " + stall.get()))
                  .toList()));
      return;
    }
    report.fail(failure);
    Minimization search =
        setup.simulation() == null ? Minimization.NONE : setup.simulation().minimization();
    // An exploration's replay command runs the whole scenario, so the report must describe that
    // run.
    if (search != Minimization.NONE && exploration == null) {
      announceRerun(
          report, failure, "searching for the faults and delays that trigger the failure");
      reruns.ifPresent(it -> it.minimize(search, report));
    }
  }

  /** Saves the failure in case the rerun is aborted, and tells the parent what is going on. */
  private void announceRerun(TaskReport report, Failure failure, String activity) {
    report.saveFailure(failure);
    toParent.accept(WorkerMessage.verdict(SimulatedReruns.verdict(failure, report)));
    toParent.accept(WorkerMessage.activity(activity));
  }

  /**
   * Builds a stopped task's result. That can be slow, so a fully traced run first prints what is
   * known.
   */
  TaskResult abort(Worker.Stop stop, Consumer<String> immediateOutput) {
    TaskReport report = running;
    if (report == null) {
      return TaskResult.workerExited(0, TaskReport.describeStop(stop, "no test"));
    }
    if (setup.traces() == TraceLevel.FULL) {
      report.immediateLines(stop.reason()).forEach(immediateOutput);
    }
    TaskResult result = report.abort(stop);
    Exploration search = exploration;
    return search == null
        ? result
        : search.abort(
            trialOf(result, RunEvidence.collect(), ThreadStall.summarySoFar(), List.of()));
  }

  /** A phrase such as " during TestBasic4A (1.20s)"; empty unless runs are fully traced. */
  String describeRunningTest() {
    return setup.traces() == TraceLevel.FULL
        ? " during " + Objects.toString(running, "no test")
        : "";
  }
}
