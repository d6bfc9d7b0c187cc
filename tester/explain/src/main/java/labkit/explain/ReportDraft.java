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
import labkit.events.Violation;
import labkit.execution.Failure;
import labkit.execution.RunEvidence;
import labkit.execution.ThreadDump;
import labkit.explain.fields.FieldReport;
import labkit.timeline.RunSummary;
import labkit.timeline.RunSummary.Result;
import labkit.timeline.SimilarRun;
import labkit.verdict.Explanation;
import labkit.verdict.Reruns;
import labkit.verdict.Task;
import labkit.verdict.TaskResult.Details;
import labkit.verdict.TaskResult.MinimizedFailure;
import labkit.verdict.Verdict;
import labkit.verdict.WorkerSetup;
import org.jspecify.annotations.Nullable;

/**
 * Collects what is known about a verdict, then builds its report and, if the settings call for one,
 * writes its timeline (an HTML visualization).
 *
 * <p>Confined to the task's thread, except for {@link #immediateLines} and {@link #abort}.
 */
final class ReportDraft {

  /** How long a stopped test waits for its invariant monitors, which may be far behind. */
  private static final Duration MONITOR_TIMEOUT = Duration.ofMillis(300);

  private final WorkerSetup setup;
  private final Task task;
  private final long startCpuNanos = Reruns.cpuNanos();

  private Duration runCpuTime = Duration.ZERO;
  private @Nullable Failure failure;
  private @Nullable MinimizedFailure minimized;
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
    runCpuTime = Duration.ofNanos(Reruns.cpuNanos() - startCpuNanos);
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
    evidence = evidence.withNote(note);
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
  void setMinimized(MinimizedFailure minimized, Optional<SimilarRun> similarRun) {
    this.minimized = minimized;
    this.similarRun = similarRun;
  }

  boolean isMinimized() {
    return minimized != null;
  }

  Explanation.Report finish(Verdict verdict) {
    String skipReason = verdict.execution().skipReason();
    Details details = Details.NONE;
    if (failure != null) {
      details = details(failure);
    } else if (skipReason == null) {
      details = Details.ofFiles(writeArtifacts(evidence, Result.PASSED, "", List.of()));
    } else if (evidence.log().flatMap(log -> log.details().skipReason()).isPresent()) {
      String reason = "does not apply: " + skipReason;
      details = Details.ofFiles(writeArtifacts(evidence, Result.SKIPPED, reason, List.of()));
    }
    return new Explanation.Report(failure(), details);
  }

  private Details details(Failure cause) {
    List<String> lines = new ArrayList<>(cause.linesForLog());
    String replay = replay();
    if (minimized != null) {
      lines.addAll(minimized.lines());
      replay = task.replay().forSeed(minimized.seed(), minimized.only());
    }
    List<String> notes = evidence.notes();
    lines.addAll(notes);
    if (!replay.equals(replay())) {
      lines.add("original run: " + replay());
    }
    List<String> files =
        write(evidence, summary(Result.FAILED, cause.reason(), lines, replay), similarRun);
    return new Details(
        notes, minimized, serverStateLines(evidence), files, /* wasCpuBound= */ false);
  }

  // ---- Aborted tasks

  /**
   * The lines to print as soon as the task is stopped: its failure if one is known, or else, after
   * an interrupt, a thread dump and the first violation. This takes under a second even on a busy
   * machine, whereas the timeline can take much longer.
   */
  List<String> immediateLines(Failure cause) {
    SavedFailure known = saved;
    if (known != null) {
      return known.failure.linesWithSeed(task.seed());
    }
    if (cause.kind() != Failure.Kind.STOPPED) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    List<String> threads = ThreadDump.take();
    if (!threads.isEmpty()) {
      lines.add("where the threads are now:");
      threads.forEach(line -> lines.add("  " + line));
    }
    cause.explainedBy(violationsWithinTimeout()).lines().stream()
        .skip(cause.lines().size())
        .forEach(lines::add);
    return lines;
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
    List<String> files = writeArtifacts(run, result, shown.reason(), shown.linesForLog());
    return new Details(run.notes(), null, serverStateLines(run), files, /* wasCpuBound= */ false);
  }

  // ---- Artifacts

  private List<String> serverStateLines(RunEvidence run) {
    return setup.reportsInFull() ? FailureArtifacts.serverStateLines(run) : List.of();
  }

  /** Writes the timeline, if this result gets one, and returns lines that say where it is. */
  private List<String> writeArtifacts(
      RunEvidence run, Result result, String reason, List<String> lines) {
    return write(run, summary(result, reason, lines, replay()), Optional.empty());
  }

  private List<String> write(RunEvidence run, RunSummary summary, Optional<SimilarRun> similar) {
    List<String> lines = new ArrayList<>(FieldReport.linesFor(run, setup, summary));
    lines.addAll(FailureArtifacts.write(setup.artifacts(), run, summary, similar));
    return lines;
  }

  private RunSummary summary(Result result, String reason, List<String> lines, String replay) {
    return new RunSummary(
        result, reason, lines, replay, setup.simulation() != null, task.replay().scriptCommand());
  }

  private String replay() {
    String allowedFaults = setup.simulation() == null ? "" : setup.simulation().only();
    return task.replay().forSeed(task.seed(), allowedFaults);
  }
}
