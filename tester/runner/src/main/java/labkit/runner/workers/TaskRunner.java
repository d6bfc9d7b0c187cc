package labkit.runner.workers;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import labkit.Lab;
import labkit.events.RecordedRun;
import labkit.events.Violation;
import labkit.runner.execution.FailureArtifacts.TimelinePolicy;
import labkit.runner.execution.FailureText;
import labkit.runner.execution.RunEvidence;
import labkit.runner.execution.SimulatedTestExecutor;
import labkit.runner.execution.TestExecutor;
import labkit.runner.workers.Judge.Judgment;
import labkit.script.Scenario;
import labkit.simulator.CostWatch;
import labkit.simulator.ThreadStall;
import labkit.simulator.rewriting.StaticState;
import org.apache.commons.lang3.ClassUtils;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks (one test with one seed) inside a worker process and forwards their output. The {@link
 * Judge} gives each run its verdict, the {@link VerdictExplainer} explains it, and a {@link
 * TaskReport} collects the result.
 */
final class TaskRunner {

  private final WorkerSetup setup;
  private final TestExecutor executor;
  private final Consumer<WorkerMessage> toParent;
  private final Judge judge;
  private final VerdictExplainer explainer;
  private final OutputCapture output = new OutputCapture(this::print);

  private volatile @Nullable TaskReport running;
  private volatile @Nullable Exploration exploration;

  TaskRunner(WorkerSetup setup, TestExecutor executor, Consumer<WorkerMessage> toParent) {
    this.setup = setup;
    this.executor = executor;
    this.toParent = toParent;
    judge = new Judge(setup, executor, output::flush);
    explainer = new VerdictExplainer(setup, executor, judge, toParent, this::print);
  }

  /** Takes over this process's output and uncaught exceptions from now on. */
  void installHandlers() {
    captureOutput();
    Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
      if (running != null) {
        judge.onUncaughtException(thrown);
      } else {
        toParent.accept(WorkerMessage.failedOutsideTests(FailureText.of(thrown)));
      }
    });
  }

  private void captureOutput() {
    if (setup.artifacts().timelinePolicy() == TimelinePolicy.PLAYGROUND_JSON) {
      output.install(_ -> {}); // drops the kit's own output, which the playground shows itself
    } else if (setup.reportsInFull()) {
      output.install(this::print);
    } else {
      System.setOut(new PrintStream(OutputStream.nullOutputStream()));
      System.setErr(System.out);
    }
  }

  private void print(String line) {
    if (!executor.isSilentRerun() && !judge.isRetrying()) {
      toParent.accept(WorkerMessage.printed(line));
    }
  }

  /** The code under test's static fields, which each run resets; empty if it is not simulated. */
  Optional<StaticState> staticState() {
    return executor instanceof SimulatedTestExecutor it ? it.staticState() : Optional.empty();
  }

  TaskResult run(Task task) {
    List<Scenario> scenarios = scenariosOf(task);
    CostWatch cost =
        SlowRunNote.watchFor(task, setup, run -> toParent.accept(WorkerMessage.slowRun(run)));
    if (scenarios.isEmpty()) {
      return runOnce(task, cost).result();
    }
    Exploration search = new Exploration(task, scenarios, next -> runOnce(next, cost), toParent);
    exploration = search;
    TaskResult result = search.run();
    exploration = null;
    return result;
  }

  private List<Scenario> scenariosOf(Task task) {
    return task.name().isExploration()
            && Lab.isScriptClass(setup.testClass())
            && setup.scripts().isEmpty()
        ? Scenario.ofTest(ClassUtils.getPackageName(setup.testClass()), task.test(), task.rules())
        : List.of();
  }

  private Trial runOnce(Task task, CostWatch cost) {
    RecordedRun.forget(); // in case this test records nothing
    captureOutput(); // again: an earlier test may have replaced the streams
    output.resetLimit();
    TaskReport report = new TaskReport(setup, task);
    running = report;
    Judgment judgment = cost.during(() -> judge.judge(task, report));
    List<Violation> violations = judgment.outcome().evidence().foundedViolations();
    explainer.explain(task, judgment, report);
    TaskResult result = report.result(judgment.outcome());
    running = null;
    return new Trial(
        result,
        judgment.stallsToExplore(),
        violations,
        lastScriptLine(report.evidence()),
        judgment.attackNote().isPresent());
  }

  private static int lastScriptLine(RunEvidence run) {
    return run.log().map(log -> log.details().scriptLine()).orElse(0);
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
    if (setup.reportsInFull()) {
      report.immediateLines(stop.reason()).forEach(immediateOutput);
    }
    TaskResult result = report.abort(stop);
    Exploration search = exploration;
    return search == null
        ? result
        : search.abort(
            new Trial(
                result,
                ThreadStall.summarySoFar(),
                List.of(),
                lastScriptLine(RunEvidence.collect()),
                /* wasAttacked= */ false));
  }

  /** A phrase such as " during TestBasic4A (1.20s)"; empty unless runs are fully traced. */
  String describeRunningTest() {
    return setup.reportsInFull() ? " during " + Objects.toString(running, "no test") : "";
  }
}
