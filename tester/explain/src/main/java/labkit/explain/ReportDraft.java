package labkit.explain;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import labkit.CpuTime;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.Violation;
import labkit.execution.Failure;
import labkit.execution.RunEvidence;
import labkit.execution.ThreadDump;
import labkit.explain.fields.FieldReport;
import labkit.timeline.RunSummary;
import labkit.timeline.RunSummary.Result;
import labkit.timeline.SimilarRun;
import labkit.verdict.EarlyFailure;
import labkit.verdict.Explanation;
import labkit.verdict.Explanations;
import labkit.verdict.Task;
import labkit.verdict.TaskResult.Details;
import labkit.verdict.TaskResult.MinimizedRun;
import labkit.verdict.Verdict;
import labkit.verdict.WorkerSetup;
import org.jspecify.annotations.Nullable;

/**
 * Collects what is known about a verdict, then builds its report and, if the settings call for one,
 * writes its timeline (an HTML visualization).
 *
 * <p>Confined to the task's thread, except for {@link #showAtOnce} and {@link #abort}.
 */
final class ReportDraft {

  /** How long a stopped test waits for its invariant monitors, which may be far behind. */
  private static final Duration MONITOR_TIMEOUT = Duration.ofMillis(300);

  private final WorkerSetup setup;
  private final Task task;
  private final long startCpuNanos = CpuTime.nanos();

  private Duration runCpuTime = Duration.ZERO;
  private @Nullable Failure failure;
  private @Nullable MinimizedRun minimized;
  private Report triggers = Report.EMPTY;
  private Report notes = Report.EMPTY;
  private Optional<SimilarRun> similarRun = Optional.empty();
  private volatile @Nullable SavedFailure saved;

  /** Of the one run that the report describes, which may be a rerun. */
  private RunEvidence evidence = RunEvidence.NONE;

  private record SavedFailure(Failure failure, RunEvidence evidence) {}

  ReportDraft(WorkerSetup setup, Task task) {
    this.setup = setup;
    this.task = task;
  }

  void begin(Verdict verdict) {
    evidence = verdict.evidence();
    failure = verdict.failure();
    runCpuTime = Duration.ofNanos(CpuTime.nanos() - startCpuNanos);
    failure().ifPresent(this::saveFailure);
  }

  /** The CPU time that the test took to simulate, and that each rerun will take at least. */
  Duration runCpuTime() {
    return runCpuTime;
  }

  RunEvidence evidence() {
    return evidence;
  }

  /** Makes the report describe a rerun instead. */
  void describe(RunEvidence rerun) {
    evidence = rerun;
  }

  void addNote(String note) {
    notes = notes.plus(Role.NOTE, Report.INDENT, note);
  }

  /** Describes the verdict's failure more fully, or by another run. */
  void restate(Failure cause) {
    failure = cause;
    saveFailure(cause);
  }

  Optional<Failure> failure() {
    return Optional.ofNullable(failure);
  }

  /** Does nothing unless the task has failed. An interrupted amendment loses only itself. */
  void amendFailure(UnaryOperator<Failure> amendment) {
    if (failure != null) {
      restate(amendment.apply(failure));
    }
  }

  /** Keeps the described run's failure, in case the user interrupts the reruns that analyze it. */
  private void saveFailure(Failure cause) {
    saved = new SavedFailure(cause, evidence);
  }

  /** Records which injected faults the failure needs, and a similar passing run if any. */
  void setMinimized(MinimizedRun minimized, List<String> lines, Optional<SimilarRun> similarRun) {
    triggers = Report.of(Role.TRIGGER, Report.INDENT, lines);
    this.minimized = minimized;
    this.similarRun = similarRun;
  }

  boolean isMinimized() {
    return minimized != null;
  }

  /** What can be printed of the failure before its report is complete. */
  Report opening() {
    return remarksOn(evidence).plus(failure().orElseThrow().report().withSeed(task.seed()));
  }

  private static Report remarksOn(RunEvidence run) {
    return Report.of(Role.REMARK, 0, run.notes());
  }

  Explanation.Account finish(Verdict verdict) {
    String skipReason = verdict.execution().skipReason();
    Report details = Report.EMPTY;
    if (failure != null) {
      details = detailsOf(failure);
    } else if (verdict.doubt().isPresent()) {
      String reason = "undecided: " + verdict.doubt().get();
      details = notes.plus(write(evidence, summary(Result.UNDECIDED, reason, Report.EMPTY)));
    } else if (skipReason == null) {
      details = notes.plus(write(evidence, summary(Result.PASSED, "", Report.EMPTY)));
    } else if (evidence.log().flatMap(log -> log.details().skipReason()).isPresent()) {
      String reason = "does not apply: " + skipReason;
      details = write(evidence, summary(Result.SKIPPED, reason, Report.EMPTY));
    }
    return new Explanation.Account(failure(), new Details(details, minimized));
  }

  private Report detailsOf(Failure cause) {
    Report details = remarksOn(evidence).plus(triggers).plus(notes);
    Report whole = cause.report().plus(details);
    if (!replay().equals(originalReplay())) {
      whole = whole.plus(Role.COMMAND, 0, "original run: " + originalReplay());
    }
    Report files = write(evidence, summary(Result.FAILED, cause.reason(), whole));
    return details.plus(serverNotes(evidence)).plus(files);
  }

  // ---- Aborted tasks

  /**
   * Shows the task's failure if one is known, or else, after an interrupt, a thread dump and the
   * first violation. This takes under a second even on a busy machine, whereas the timeline can
   * take much longer.
   */
  void showAtOnce(Failure cause, Explanations.Progress progress) {
    SavedFailure known = saved;
    if (known != null) {
      Report report = known.failure.report().withSeed(task.seed());
      progress.announce(new EarlyFailure(known.failure.summary(), /* isUrgent= */ true, report));
    } else if (cause.kind() == Failure.Kind.STOPPED) {
      List<String> threads = ThreadDump.take();
      if (!threads.isEmpty()) {
        progress.print("where the threads are now:");
        threads.forEach(line -> progress.print("  " + line));
      }
      cause
          .explainedBy(violationsWithinTimeout())
          .report()
          .only(Role.DIAGNOSIS)
          .text()
          .forEach(progress::print);
    }
  }

  private static List<Violation> violationsWithinTimeout() {
    try {
      return CompletableFuture.supplyAsync(
              RunEvidence.collect()::explainingViolations, Thread.ofPlatform().daemon()::start)
          .get(MONITOR_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of();
    } catch (ExecutionException | TimeoutException _) {
      return List.of(); // timed out, or the simulation is still modifying them
    }
  }

  /** The details of a stopped task, which are those of the saved failure if there is one. */
  Details abort(Failure cause) {
    SavedFailure known = saved;
    if (known != null) {
      return abortedDetails(Result.FAILED, known.failure, known.evidence);
    }
    Result result = cause.kind() == Failure.Kind.STOPPED ? Result.INTERRUPTED : Result.FAILED;
    // The notes of a run that is still in progress explain nothing yet.
    return abortedDetails(
        result, cause, new RunEvidence(RunEvidence.collect().recording(), List.of()));
  }

  private Details abortedDetails(Result result, Failure shown, RunEvidence run) {
    Report files = write(run, summary(result, shown.reason(), shown.report()));
    return new Details(remarksOn(run).plus(serverNotes(run)).plus(files), null);
  }

  // ---- Artifacts

  private Report serverNotes(RunEvidence run) {
    return setup.reportsInFull() ? FailureArtifacts.serverNotes(run) : Report.EMPTY;
  }

  /** Writes the timeline, if this result gets one, and says where it is. */
  private Report write(RunEvidence run, RunSummary summary) {
    List<String> lines = new ArrayList<>(FieldReport.linesFor(run, setup, summary));
    lines.addAll(FailureArtifacts.write(setup.artifacts(), run, summary, similarRun));
    return Report.of(Role.FILE, 0, lines);
  }

  private RunSummary summary(Result result, String reason, Report report) {
    return new RunSummary(
        result,
        reason,
        report,
        replay(),
        setup.simulation() != null,
        task.replay().scriptCommand());
  }

  private String replay() {
    return minimized == null
        ? originalReplay()
        : task.replay().forSeed(minimized.seed(), minimized.only());
  }

  private String originalReplay() {
    String allowedFaults = setup.simulation() == null ? "" : setup.simulation().only();
    return task.replay().forSeed(task.seed(), allowedFaults);
  }
}
