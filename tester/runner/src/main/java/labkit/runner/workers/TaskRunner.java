package labkit.runner.workers;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import labkit.cluster.RunSettings;
import labkit.events.EventLog;
import labkit.events.RecordedRun;
import labkit.events.Traces;
import labkit.events.Violation;
import labkit.report.ScriptText;
import labkit.runner.execution.Failure;
import labkit.runner.execution.FailureArtifacts.Drawn;
import labkit.runner.execution.FailureText;
import labkit.runner.execution.SimulatedTestExecutor;
import labkit.runner.execution.TestExecutor;
import labkit.runner.execution.TestOutcome;
import labkit.runner.workers.WorkerSetup.Monitors;
import labkit.runner.workers.WorkerSetup.Search;
import labkit.simulator.Simulation;
import org.jspecify.annotations.Nullable;

/**
 * Runs one task after another in a worker, and passes on what they print. It decides whether a task
 * has failed, and which {@link SimulatedReruns} it needs; a {@link TaskReport} collects the result.
 */
final class TaskRunner {

  private static final int TRIES_OF_SCRIPTS = 4;

  /** Far from the seeds that anybody types. */
  private static final long NEXT_SEED = 1_000_000_007;

  /** The topic that asks for what each line of a script has done. */
  private static final String SCRIPT = "script";

  private final WorkerSetup setup;
  private final TestExecutor executor;
  private final Consumer<WorkerMessage> out;
  private final PrintedLines printed = new PrintedLines(this::print);

  // The first uncaught exception of the running test's threads.
  private final AtomicReference<@Nullable Throwable> uncaught = new AtomicReference<>();
  private volatile @Nullable TaskReport running;

  /** What is printed then was printed before. */
  private volatile boolean isTriedAgain;

  TaskRunner(WorkerSetup setup, TestExecutor executor, Consumer<WorkerMessage> out) {
    this.setup = setup;
    this.executor = executor;
    this.out = out;
  }

  /** From now on all output and all uncaught exceptions of this process come here. */
  void takeOver() {
    takeOverOutput();
    Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
      if (running != null) {
        uncaught.compareAndSet(null, thrown);
      } else {
        out.accept(WorkerMessage.failedOutsideTests(FailureText.of(thrown)));
      }
    });
  }

  private void takeOverOutput() {
    if (setup.artifacts().drawn() == Drawn.DATA) {
      printed.takeOver(_ -> {}); // the page shows it in its own way
    } else if (setup.traces() == Traces.KEPT) {
      printed.takeOver(this::print);
    } else {
      System.setOut(new PrintStream(OutputStream.nullOutputStream()));
      System.setErr(System.out);
    }
  }

  private void print(String line) {
    if (!executor.isRepetition() && !isTriedAgain) {
      out.accept(WorkerMessage.printed(line));
    }
  }

  TaskResult run(Task task) {
    uncaught.set(null);
    RecordedRun.forget();
    takeOverOutput(); // again: an earlier test may have replaced the streams
    printed.begin();
    TaskReport report = new TaskReport(setup, task);
    running = report;
    TestOutcome outcome = execute(task);
    Throwable thrown = orUncaught(outcome.failure());
    Optional<SimulatedReruns> reruns =
        executor instanceof SimulatedTestExecutor simulated && simulated.canRepeat()
            ? Optional.of(new SimulatedReruns(simulated, setup, task, this::failureOfRerun))
            : Optional.empty();
    if (thrown != null && setup.isRepeatedForTraces() && reruns.isPresent()) {
      goOn(report, FailureText.of(thrown), "rerunning it to record a full trace");
      thrown = reruns.get().withTraces(outcome, thrown);
    }
    if (setup.topics().contains(SCRIPT) && setup.traces() == Traces.KEPT) {
      RecordedRun.latest().map(ScriptText::of).ifPresent(lines -> lines.forEach(this::print));
    }
    report.takeCounts();
    if (thrown != null) {
      fail(report, explained(task, outcome, thrown), reruns);
    } else if (outcome.skipped() == null) {
      judgeViolations(task, report, reruns);
    }
    TaskResult result = report.result(outcome);
    running = null;
    return result;
  }

  private TestOutcome execute(Task task) {
    RunSettings settings =
        setup.settings(task, setup.isRepeatedForTraces() ? Traces.SKETCHED : setup.traces());
    TestOutcome outcome = executor.execute(task.test(), settings);
    if (outcome.failure() != null && mayBeUnlucky(task.test())) {
      outcome = withOtherSeeds(task.test(), settings);
    }
    outcome = outcome.skippedIf(LatestRun.log().flatMap(EventLog::whyItDoesNotApply));
    // Undo what the test may have left: an interrupt is not meant for the next test, and a locale
    // with other digits would change the lines that are still to be written.
    Thread.interrupted();
    Locale.setDefault(Locale.US);
    printed.end();
    return outcome;
  }

  /**
   * A script without {@code skip if unreachable} fails if an unplanned election spoils its setup.
   * The kit has no such script, but instructors' script tests for earlier releases rely on getting
   * other seeds then. A replay with chosen faults is never retried.
   */
  private boolean mayBeUnlucky(String test) {
    WorkerSetup.SimulationSetup simulation = setup.simulation();
    return simulation != null
        && simulation.only().isEmpty()
        && simulation.races() == WorkerSetup.Races.IGNORED
        && executor.playsStrictScript(test);
  }

  /** The first run that passes; if there is none, that of the settings again, for its events. */
  private TestOutcome withOtherSeeds(String test, RunSettings settings) {
    isTriedAgain = true;
    try {
      for (int i = 1; i < TRIES_OF_SCRIPTS; i++) {
        uncaught.set(null);
        TestOutcome other = executor.execute(test, settings.with(settings.seed() + i * NEXT_SEED));
        if (other.failure() == null && uncaught.get() == null) {
          return other;
        }
      }
      uncaught.set(null);
      return executor.execute(test, settings);
    } finally {
      isTriedAgain = false;
    }
  }

  private @Nullable Throwable orUncaught(@Nullable Throwable failure) {
    Throwable thrown = uncaught.getAndSet(null);
    return failure == null ? thrown : failure;
  }

  /**
   * The failure with what was wrong first. If nothing is traced, as in a sweep, the monitors have
   * not watched: then a simulated run is repeated for them.
   */
  private Failure explained(Task task, TestOutcome outcome, Throwable thrown) {
    if (setup.traces() != Traces.NONE) {
      return LatestRun.failure(thrown);
    }
    if (outcome.hash() == null) {
      return FailureText.of(thrown);
    }
    TestOutcome again = executor.execute(task.test(), setup.settings(task, Traces.WATCHED));
    Throwable thrownAgain = orUncaught(again.failure());
    return outcome.hash().equals(again.hash())
        ? LatestRun.failure(thrownAgain == null ? thrown : thrownAgain)
        : FailureText.of(thrown);
  }

  /** A run has passed. If it has broken a rule, strict monitors or an attack may fail it. */
  private void judgeViolations(Task task, TaskReport report, Optional<SimulatedReruns> reruns) {
    List<Violation> violations = LatestRun.violations();
    Throwable strict = strictFailure(violations);
    if (strict != null) {
      fail(report, FailureText.of(strict).because(violations), reruns);
    } else if (setup.monitors() == Monitors.ATTACK && reruns.isPresent()) {
      boolean isScript = setup.script(task.test()).isPresent();
      List<Violation> attackable = SimulatedReruns.attackable(task.test(), isScript, violations);
      if (!attackable.isEmpty()) {
        print(reruns.get().attack(attackable, report));
      }
    }
  }

  /** Why a test fails that has passed, if the monitors are strict and sure of a violation. */
  private @Nullable Throwable strictFailure(List<Violation> violations) {
    boolean isSure = !violations.isEmpty() && violations.getFirst().isSure();
    return setup.monitors() == Monitors.STRICT && isSure
        ? FailureText.withoutStack(
            "the test would have passed, but -monitors strict fails it for this violation: "
                + violations.getFirst().headline(),
            null)
        : null;
  }

  private Optional<Throwable> failureOfRerun(Simulation.Outcome run) {
    Throwable thrown = orUncaught(run.failure());
    return Optional.ofNullable(thrown == null ? strictFailure(LatestRun.violations()) : thrown);
  }

  private void fail(TaskReport report, Failure failure, Optional<SimulatedReruns> reruns) {
    report.fail(failure);
    Search search = setup.simulation() == null ? Search.NONE : setup.simulation().search();
    if (search != Search.NONE) {
      goOn(report, failure, "searching for the faults and delays that trigger the failure");
      reruns.ifPresent(all -> all.search(search, report));
    }
  }

  /** The task has failed, and its run is going to be repeated. */
  private void goOn(TaskReport report, Failure failure, String doing) {
    report.save(failure);
    out.accept(WorkerMessage.doing(doing));
  }

  /** Prints at once what a user needs if the running task is stopped, and returns its result. */
  TaskResult cutShort(Worker.Stop stop, Consumer<String> atOnce) {
    TaskReport report = running;
    if (report == null) {
      return TaskResult.ended(0, TaskReport.reason(stop, "no test"));
    }
    if (setup.traces() == Traces.KEPT) {
      report.atOnce(stop.why()).forEach(atOnce);
    }
    return report.cutShort(stop);
  }

  /** The end of a sentence, such as {@code during TestBasic4A (1.20s)}; empty in a sweep. */
  String during() {
    return setup.traces() == Traces.KEPT ? " during " + Objects.toString(running, "no test") : "";
  }
}
