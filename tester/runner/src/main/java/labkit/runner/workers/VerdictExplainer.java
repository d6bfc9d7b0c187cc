package labkit.runner.workers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import labkit.events.Notice;
import labkit.events.OneLine;
import labkit.events.Screen;
import labkit.events.TraceLevel;
import labkit.events.Violation;
import labkit.report.ScriptTranscript;
import labkit.runner.execution.Failure;
import labkit.runner.execution.FailureText;
import labkit.runner.execution.RunEvidence;
import labkit.runner.execution.TestExecutor;
import labkit.runner.execution.TestOutcome;
import labkit.runner.workers.Judge.Judgment;
import labkit.runner.workers.WorkerSetup.Minimization;

/**
 * Adds to a task's report what a student needs to understand its verdict: traces, the first
 * violation, the faults that the failure needs, and the lines that led to it. It may describe a
 * failure by a simpler run, but never makes a task pass or fail.
 */
record VerdictExplainer(
    WorkerSetup setup,
    TestExecutor executor,
    Judge judge,
    Consumer<WorkerMessage> toParent,
    Consumer<String> printer) {

  /** The trace topic that prints the effect of each script line. */
  private static final String SCRIPT_TOPIC = "script";

  void explain(Task task, Judgment judgment, TaskReport report) {
    try {
      addExplanation(task, judgment, report);
    } catch (RuntimeException thrown) {
      report.addNote(
          "note: an internal error cut this report short: " + OneLine.of(thrown.toString()));
    }
  }

  private void addExplanation(Task task, Judgment judgment, TaskReport report) {
    TestOutcome outcome = judgment.outcome();
    Optional<SimulatedReruns> reruns = judge.rerunsOf(task);
    Throwable thrown = judgment.thrown();
    if (thrown == null) {
      printTranscript(outcome.evidence());
      judgment.attackNote().ifPresent(printer);
      if (report.failure().isEmpty() && setup.reportsInFull()) {
        reruns.ifPresent(it -> explainNote(task, judgment, report, it));
      }
    } else {
      if (setup.rerunsForTraces(task) && reruns.isPresent()) {
        announceRerun(report, "rerunning it to record a full trace");
        thrown = reruns.get().rerunWithTraces(outcome, thrown, report);
      }
      printTranscript(report.evidence());
      report.collectStatistics();
      report.fail(describe(task, outcome, thrown, report));
    }
    if (thrown != null || judgment.isStrictFailure()) {
      nameTrigger(task, outcome, report, reruns);
    }
    if (setup.fields().isPresent()) {
      reruns.ifPresent(it -> it.recordFields(report.evidence()));
    } else if (FailureInvestigation.isPossible(setup)) {
      announceOpening(task, report, 1);
      reruns.ifPresent(it -> it.investigate(report));
      announceOpening(task, report, Integer.MAX_VALUE);
    }
  }

  /**
   * Shows the violation for which a sweep or an exploration has given this run's replay command.
   */
  private void explainNote(
      Task task, Judgment judgment, TaskReport report, SimulatedReruns reruns) {
    Violation violation =
        ExplorationNotices.notable(report.evidence().foundedViolations(), judge.mustPersist(task))
            .orElse(null);
    if (violation == null || setup.monitorMode(task) != WorkerSetup.MonitorMode.ATTACK) {
      return;
    }
    int columns = Screen.terminalColumns().orElse(Integer.MAX_VALUE);
    Consumer<String> out = line -> Screen.wrap(line, 2, columns).forEach(printer);
    if (judgment.attackNote().isEmpty()) {
      out.accept(
          Notice.note(violation.headline() + ", but " + SimulatedReruns.NOT_ATTACKED).line());
    }
    out.accept("    " + violation.line());
    if (setup.fields().isEmpty() && FailureInvestigation.isPossible(setup)) {
      reruns.investigate(violation, report).forEach(line -> out.accept("    " + line));
    }
  }

  private void printTranscript(RunEvidence run) {
    if (setup.topics().contains(SCRIPT_TOPIC) && setup.reportsInFull()) {
      run.recording().map(ScriptTranscript::of).ifPresent(lines -> lines.forEach(printer));
    }
  }

  /**
   * Describes a failure, with its first invariant violation if known. A sweep over many seeds
   * records too little for that, so the simulation is rerun with all monitors and advice.
   */
  private Failure describe(Task task, TestOutcome outcome, Throwable thrown, TaskReport report) {
    TraceLevel recorded = setup.tracesForVerdict(task);
    if (recorded != TraceLevel.NONE && recorded != TraceLevel.INVARIANTS_ONLY) {
      return report.evidence().describeFailure(thrown);
    }
    // Without a hash, the run was in real time or nondeterministic, so it cannot be repeated.
    if (outcome.hash() == null || setup.tracing() == WorkerSetup.Tracing.FOR_BARE_VERDICTS) {
      return FailureText.of(thrown);
    }
    TestOutcome again =
        executor.execute(task.test(), setup.settings(task, TraceLevel.MONITORS_ONLY));
    Throwable thrownAgain = judge.takeFailure(again.failure());
    if (!outcome.hash().equals(again.hash())) {
      return FailureText.of(thrown);
    }
    report.describe(again.evidence());
    return again.evidence().describeFailure(thrownAgain == null ? thrown : thrownAgain);
  }

  /** Names the stall that caused the failure, or else searches for the faults that did. */
  private void nameTrigger(
      Task task, TestOutcome outcome, TaskReport report, Optional<SimulatedReruns> reruns) {
    Optional<String> stall = outcome.stalls().stall();
    if (stall.isPresent()) {
      // No minimization: with other delays, the point's number would select a different stall.
      report.amendFailure(failure ->
          failure.withLines(
              Stream.concat(failure.lines().stream(), Stream.of("    stall: " + stall.get()))
                  .toList()));
      return;
    }
    Minimization search =
        setup.simulation() == null ? Minimization.NONE : setup.simulation().minimization();
    // The solution's lines say more, come sooner, and describe the run that the user asked for.
    if (search == Minimization.IF_CHEAP && FailureInvestigation.isPossible(setup)) {
      return;
    }
    // An exploration's replay command runs the whole scenario, so its report must describe that.
    if (search != Minimization.NONE && !task.isExploredScenario()) {
      announceRerun(report, "searching for the faults and delays that trigger the failure");
      reruns.ifPresent(it -> it.minimize(search, report));
    }
  }

  /** Saves the failure in case the rerun is aborted, and tells the parent what is going on. */
  private void announceRerun(TaskReport report, String activity) {
    Failure failure = report.failure().orElseThrow();
    report.saveFailure(failure);
    toParent.accept(WorkerMessage.verdict(SimulatedReruns.verdict(failure, report)));
    toParent.accept(WorkerMessage.activity(activity));
  }

  /** Lets the user start reading while the steps are recorded and the timeline is written. */
  private void announceOpening(Task task, TaskReport report, int lineCount) {
    Failure failure = report.failure().orElse(null);
    // Minimizing may change the seed, and an exploration adds to the report.
    if (failure != null && !report.isMinimized() && !task.isExploredScenario()) {
      List<String> lines = new ArrayList<>(report.evidence().notes());
      failure.linesWithSeed(task.seed()).stream().limit(lineCount).forEach(lines::add);
      toParent.accept(
          WorkerMessage.verdict(
              new Worker.Verdict(failure.headlines().getLast(), /* isCostly= */ false, lines)));
    }
  }
}
