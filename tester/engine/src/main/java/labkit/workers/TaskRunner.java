package labkit.workers;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import labkit.Lab;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.Violation;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.execution.RunEvidence;
import labkit.execution.SimulatedTestExecutor;
import labkit.execution.TestExecutor;
import labkit.execution.ThreadDump;
import labkit.script.Scenario;
import labkit.simulator.CostWatch;
import labkit.simulator.ThreadStall;
import labkit.simulator.rewriting.StaticState;
import labkit.verdict.CpuOverload;
import labkit.verdict.EarlyFailure;
import labkit.verdict.Explanation;
import labkit.verdict.Explanations;
import labkit.verdict.Exploration;
import labkit.verdict.ExploredRun;
import labkit.verdict.Judge;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.Trial;
import labkit.verdict.Verdict;
import labkit.verdict.WantedFiles.TimelinePolicy;
import labkit.verdict.WorkerSetup;
import org.apache.commons.lang3.ClassUtils;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks (one test with one seed) inside a worker process and forwards their output. The {@link
 * Judge} gives each run its verdict, and an {@link Explanation} adds what a student needs to
 * understand it.
 */
final class TaskRunner {

  private record Running(Task task, long startNanos, Judge judge, Explanation explanation) {

    /** Such as {@code TestBasic4A (1.20s)}. */
    @Override
    public String toString() {
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      return String.format(Locale.ROOT, "%s (%.2fs)", task.test(), seconds);
    }
  }

  private final WorkerSetup setup;
  private final TestExecutor executor;
  private final Consumer<WorkerMessage> toParent;
  private final Explanations explanations;
  private final OutputCapture output = new OutputCapture(this::print);

  private volatile @Nullable Running running;
  private volatile boolean hasFailed;
  private volatile @Nullable Exploration exploration;

  TaskRunner(
      WorkerSetup setup,
      TestExecutor executor,
      Explanations explanations,
      Consumer<WorkerMessage> toParent) {
    this.setup = setup;
    this.executor = executor;
    this.toParent = toParent;
    this.explanations = explanations;
  }

  /** Takes over this process's output and uncaught exceptions from now on. */
  void installHandlers() {
    captureOutput();
    Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
      Running run = running;
      if (run != null) {
        run.judge.onUncaughtException(thrown);
      } else {
        toParent.accept(new WorkerMessage.FailedOutsideTests(FailureText.of(thrown)));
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
    if (!executor.isSilentRerun()) {
      toParent.accept(new WorkerMessage.Printed(line));
    }
  }

  /** The code under test's static fields, which each run resets; empty if it is not simulated. */
  Optional<StaticState> staticState() {
    return executor instanceof SimulatedTestExecutor it ? it.staticState() : Optional.empty();
  }

  /** Takes a source of the runs that other workers make for an exploration. */
  TaskResult run(Task task, Supplier<List<ExploredRun>> fromHelpers) {
    List<Scenario> scenarios = scenariosOf(task);
    CostWatch cost =
        SlowRunNote.watchFor(task, setup, run -> toParent.accept(new WorkerMessage.Slow(run)));
    if (scenarios.isEmpty()) {
      return runOnce(task, cost).result();
    }
    Exploration search =
        new Exploration(
            task,
            scenarios,
            next -> runOnce(next, cost),
            step -> toParent.accept(new WorkerMessage.Explored(step)),
            fromHelpers);
    exploration = search;
    TaskResult result = search.run();
    exploration = null;
    return result;
  }

  private List<Scenario> scenariosOf(Task task) {
    return task.name().isExploration()
            && Lab.isScriptClass(setup.testClass())
            && setup.scripts().isEmpty()
        ? Scenario.ofTest(ClassUtils.getPackageName(setup.testClass()), task.test())
        : List.of();
  }

  private Trial runOnce(Task task, CostWatch cost) {
    RecordedRun.forget(); // in case this test records nothing
    captureOutput(); // again: an earlier test may have replaced the streams
    output.resetLimit();
    Optional<TestExecutor> fallback = executor.fallbackFor(task.test());
    WorkerSetup runSetup = fallback.isPresent() ? setup.inRealTime() : setup;
    Judge judge = new Judge(runSetup, fallback.orElse(executor), output::flush);
    CpuOverload overload = setup.simulation() == null ? new CpuOverload() : null;
    Explanation explanation =
        explanations.begin(runSetup, task, new ParentsProgress(this::print, toParent));
    hasFailed = false;
    running = new Running(task, System.nanoTime(), judge, explanation);
    Verdict verdict = cost.during(() -> judge.judge(task));
    hasFailed = verdict.failure() != null;
    if (hasFailed) {
      Explanation.Account none = new Explanation.Account(Optional.empty(), TaskResult.Details.NONE);
      toParent.accept(new WorkerMessage.Decided(verdict.toResult(task, none)));
    }
    ThreadStall.Summary stalls = verdict.execution().stalls();
    List<Violation> violations = verdict.execution().evidence().foundedViolations();
    TaskResult result =
        verdict.toResult(
            task, explanation.explain(verdict, judge.mustPersist(task), judge.rerunsOf(task)));
    running = null;
    return new Trial(
        overload == null ? result : overload.assess(verdict, result),
        stalls,
        violations,
        lastScriptLine(verdict.evidence()),
        verdict.attackNote().isPresent());
  }

  private record ParentsProgress(Consumer<String> printer, Consumer<WorkerMessage> toParent)
      implements Explanations.Progress {

    @Override
    public void print(String line) {
      printer.accept(line);
    }

    @Override
    public void announce(EarlyFailure failure) {
      toParent.accept(new WorkerMessage.Failed(failure));
    }

    @Override
    public void setActivity(String activity) {
      toParent.accept(new WorkerMessage.Activity(activity));
    }
  }

  private static int lastScriptLine(RunEvidence run) {
    return run.log().map(log -> log.details().scriptLine()).orElse(0);
  }

  /**
   * Builds a stopped task's result. That can be slow, so a fully traced run first prints what is
   * known.
   */
  TaskResult abort(Worker.Stop stop, Consumer<WorkerMessage> atOnce) {
    Running run = running;
    if (run == null) {
      return TaskResult.workerExited(0, describeStop(stop, "no test"));
    }
    if (setup.reportsInFull()) {
      run.explanation.showAtOnce(
          stop.reason(),
          new ParentsProgress(line -> atOnce.accept(new WorkerMessage.Printed(line)), atOnce));
    }
    // The threads of a rerun say nothing about a failure that is already known.
    Failure cause = hasFailed ? stop.reason() : describeStop(stop, run.toString());
    TaskResult result =
        TaskResult.workerExited(run.task.number(), cause).withDetails(run.explanation.abort(cause));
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

  /** The reason for the stop, plus the running test and a thread dump if requested. */
  private static Failure describeStop(Worker.Stop stop, String running) {
    if (!stop.wantsThreadDump()) {
      return stop.reason();
    }
    Report threads = Report.of(Role.STACK, 0, ThreadDump.take());
    return stop.reason().plus(Report.of(Role.DETAIL, 0, "running: " + running).plus(threads));
  }

  /** A phrase such as " during TestBasic4A (1.20s)"; empty unless runs are fully traced. */
  String describeRunningTest() {
    return setup.reportsInFull() ? " during " + Objects.toString(running, "no test") : "";
  }
}
