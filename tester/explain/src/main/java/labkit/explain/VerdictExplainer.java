package labkit.explain;

import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import labkit.events.Notice;
import labkit.events.OneLine;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.TraceLevel;
import labkit.events.Violation;
import labkit.execution.Execution;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.execution.RunEvidence;
import labkit.report.Screen;
import labkit.report.ScriptTranscript;
import labkit.verdict.EarlyFailure;
import labkit.verdict.Explanation;
import labkit.verdict.Explanations;
import labkit.verdict.ExplorationNotices;
import labkit.verdict.Reruns;
import labkit.verdict.TargetedFaults;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.Verdict;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.Minimization;

/**
 * Adds to a task's report what a student needs to understand its verdict: traces, the first
 * violation, the faults that the failure needs, and the lines that led to it. It may describe a
 * failure by a simpler run, but never makes a task pass or fail.
 */
final class VerdictExplainer implements Explanation {

  /** The trace topic that prints the effect of each script line. */
  private static final String SCRIPT_TOPIC = "script";

  private final WorkerSetup setup;
  private final Task task;
  private final Explanations.Progress progress;
  private final ReportDraft report;

  /** Whether to check the writes to Raft's fields even if the run passes. */
  private final boolean auditsWrites;

  VerdictExplainer(
      WorkerSetup setup, Task task, Explanations.Progress progress, boolean auditsWrites) {
    this.auditsWrites = auditsWrites;
    this.setup = setup;
    this.task = task;
    this.progress = progress;
    report = new ReportDraft(setup, task);
  }

  @Override
  public Account explain(Verdict verdict, boolean mustPersist, Optional<Reruns> reruns) {
    report.begin(verdict);
    try {
      addExplanation(verdict, mustPersist, reruns.map(it -> new DiagnosticReruns(it, setup, task)));
    } catch (RuntimeException thrown) {
      report.addNote(
          "note: an internal error cut this report short: " + OneLine.of(thrown.toString()));
    }
    return report.finish(verdict);
  }

  @Override
  public void showAtOnce(Failure reason, Explanations.Progress atOnce) {
    report.showAtOnce(reason, atOnce);
  }

  @Override
  public TaskResult.Details abort(Failure reason) {
    return report.abort(reason);
  }

  /** Of the run that the report describes. */
  RunEvidence evidence() {
    return report.evidence();
  }

  private void addExplanation(
      Verdict verdict, boolean mustPersist, Optional<DiagnosticReruns> reruns) {
    Execution run = verdict.execution();
    Throwable thrown = run.failure();
    if (thrown == null) {
      printTranscript(run.evidence());
      verdict.attackNote().map(Notice::line).ifPresent(progress::print);
      if (verdict.failure() == null && setup.reportsInFull()) {
        reruns.ifPresent(it -> explainNote(verdict, mustPersist, it));
      }
      if (verdict.failure() == null && auditsWrites) {
        reruns
            .flatMap(it -> FailureInvestigation.auditWrites(it.reruns()))
            .ifPresent(note -> {
              run.log().ifPresent(log -> log.details().warn(note));
              if (setup.reportsInFull()) {
                progress.print(note.line());
              }
            });
      }
    } else {
      if (setup.rerunsForTraces(task) && reruns.isPresent()) {
        announceRerun("rerunning it to record a full trace");
        thrown = reruns.get().rerunWithTraces(run, thrown, report);
      }
      printTranscript(report.evidence());
      report.restate(describe(run, thrown, reruns));
    }
    if (thrown != null || verdict.ground() == Verdict.Ground.STRICT_MONITORS) {
      nameTrigger(run, reruns);
    }
    if (setup.fields().isPresent()) {
      reruns.ifPresent(it -> it.recordFields(report.evidence()));
    } else if (FailureInvestigation.isPossible(setup)) {
      Optional<FailureInvestigation> investigation = reruns.map(this::investigationBy);
      announceOpening(it -> it.only(Role.REMARK, Role.MESSAGE));
      investigation.ifPresent(FailureInvestigation::explainFailure);

      announceOpening(UnaryOperator.identity());

      if (report.failure().isEmpty() && setup.artifacts().includesPassingRuns()) {
        investigation.ifPresent(FailureInvestigation::recordCode);
      }
    }
  }

  /**
   * Shows the violation for which a sweep or an exploration has given this run's replay command.
   */
  private void explainNote(Verdict verdict, boolean mustPersist, DiagnosticReruns reruns) {
    Violation violation =
        ExplorationNotices.notable(report.evidence().foundedViolations(), mustPersist).orElse(null);
    if (violation == null || setup.monitorMode(task) != WorkerSetup.MonitorMode.ATTACK) {
      return;
    }
    Report note = Report.EMPTY;
    if (verdict.attackNote().isEmpty()) {
      note =
          Report.of(
              Role.REMARK,
              0,
              Notice.note(violation.headline() + ", but " + TargetedFaults.NOT_ATTACKED).line());
    }
    note = note.plus(Role.DIAGNOSIS, Report.INDENT, violation.line());
    if (setup.fields().isEmpty() && FailureInvestigation.isPossible(setup)) {
      note = note.plus(investigationBy(reruns).explain(violation));
    }
    Screen.wrap(note, Screen.terminalColumns().orElse(Integer.MAX_VALUE)).forEach(progress::print);
  }

  private FailureInvestigation investigationBy(DiagnosticReruns reruns) {
    return new FailureInvestigation(reruns.reruns(), setup, report);
  }

  private void printTranscript(RunEvidence run) {
    if (setup.topics().contains(SCRIPT_TOPIC) && setup.reportsInFull()) {
      run.recording().map(ScriptTranscript::of).ifPresent(lines -> lines.forEach(progress::print));
    }
  }

  /**
   * Describes a failure, with its first invariant violation if known. A sweep over many seeds
   * records too little for that, so the simulation is rerun with all monitors and hints.
   */
  private Failure describe(Execution outcome, Throwable thrown, Optional<DiagnosticReruns> reruns) {
    TraceLevel recorded = setup.tracesForVerdict(task);
    if (recorded != TraceLevel.NONE && recorded != TraceLevel.INVARIANTS_ONLY) {
      return report.evidence().describeFailure(thrown);
    }
    // Without a hash, the run was in real time or nondeterministic, so it cannot be repeated.
    if (outcome.hash() == null
        || reruns.isEmpty()
        || setup.tracing() == WorkerSetup.Tracing.FOR_BARE_VERDICTS) {
      return FailureText.of(thrown);
    }
    Execution again = reruns.get().reruns().executeAgain(TraceLevel.MONITORS_ONLY);
    if (!outcome.hash().equals(again.hash())) {
      return FailureText.of(thrown);
    }
    report.describe(again.evidence());
    return again.evidence().describeFailure(Objects.requireNonNullElse(again.failure(), thrown));
  }

  /** Names the stall that caused the failure, or else searches for the faults that did. */
  private void nameTrigger(Execution outcome, Optional<DiagnosticReruns> reruns) {
    Optional<String> stall = outcome.stalls().stall();
    if (stall.isPresent()) {
      // No minimization: with other delays, the point's number would select a different stall.
      report.amendFailure(
          it -> it.plus(Report.of(Role.TRIGGER, Report.INDENT, "stall: " + stall.get())));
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
      announceRerun("searching for the faults and delays that trigger the failure");
      reruns.ifPresent(it -> it.minimize(search, report));
    }
  }

  private void announceRerun(String activity) {
    progress.announce(DiagnosticReruns.earlyFailure(report.failure().orElseThrow(), report));
    progress.setActivity(activity);
  }

  /** Lets the user start reading while the steps are recorded and the timeline is written. */
  private void announceOpening(UnaryOperator<Report> selection) {
    Failure failure = report.failure().orElse(null);
    // Minimizing may change the seed, and an exploration adds to the report.
    if (failure != null && !report.isMinimized() && !task.isExploredScenario()) {
      progress.announce(
          new EarlyFailure(
              failure.headlines().getLast(),
              /* isUrgent= */ false,
              selection.apply(report.opening())));
    }
  }
}
