package labkit.runner.workers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import labkit.events.Notice;
import labkit.events.Violation;
import labkit.events.WorkDone;
import labkit.runner.execution.Failure;
import labkit.runner.execution.RunEvidence;
import labkit.runner.execution.TestOutcome;
import labkit.runner.execution.ThreadDump;
import labkit.runner.workers.TaskResult.Details;
import labkit.runner.workers.TaskResult.Kind;
import labkit.runner.workers.TaskResult.MinimizedFailure;
import labkit.timeline.RunSummary;
import labkit.timeline.RunSummary.Result;
import labkit.timeline.SimilarRun;
import org.jspecify.annotations.Nullable;

/**
 * Collects information about the running task (one test with one seed), then builds its result and,
 * if the settings call for one, writes its timeline (an HTML visualization).
 *
 * <p>Confined to the task's thread, except for {@link #immediateLines} and {@link #abort}.
 */
final class TaskReport {

  /** How long a stopped test waits for its invariant monitors, which may be far behind. */
  private static final Duration MONITOR_TIMEOUT = Duration.ofMillis(300);

  private final WorkerSetup setup;
  private final Task task;
  private final long startNanos = System.nanoTime();
  private final long startCpuNanos = SimulatedReruns.cpuNanos();
  private final @Nullable CpuOverload overload; // null in simulation
  private final List<Notice> warnings = new ArrayList<>();
  private Duration runCpuTime = Duration.ZERO;
  private WorkDone work = WorkDone.NONE;
  private @Nullable Failure failure;
  private @Nullable MinimizedFailure minimized;
  private Optional<SimilarRun> similarRun = Optional.empty();
  private volatile @Nullable SavedFailure saved;

  /** Of the one run that the report describes, which may be a rerun. */
  private RunEvidence evidence = RunEvidence.NONE;

  private record SavedFailure(Failure failure, RunEvidence evidence) {}

  TaskReport(WorkerSetup setup, Task task) {
    this.setup = setup;
    this.task = task;
    overload = setup.simulation() == null ? new CpuOverload() : null;
  }

  /** Call when the test has run, before any rerun. */
  void onRunEnded(RunEvidence run) {
    evidence = run;
    runCpuTime = Duration.ofNanos(SimulatedReruns.cpuNanos() - startCpuNanos);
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

  /** Copies the described run's warnings, and its counts of RPCs and operations. */
  void collectStatistics() {
    evidence
        .log()
        .ifPresent(log -> {
          warnings.addAll(log.details().warnings());
          work = log.details().work();
        });
  }

  void warn(Notice notice) {
    warnings.add(notice);
  }

  void fail(Failure cause) {
    failure = cause;
  }

  Optional<Failure> failure() {
    return Optional.ofNullable(failure);
  }

  /** Does nothing unless the task has failed. An interrupted amendment loses only itself. */
  void amendFailure(UnaryOperator<Failure> amendment) {
    if (failure != null) {
      saveFailure(failure);
      failure = amendment.apply(failure);
    }
  }

  /** Keeps the described run's failure, in case the user interrupts the reruns that analyze it. */
  void saveFailure(Failure cause) {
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

  TaskResult result(TestOutcome outcome) {
    Kind kind = Kind.SKIPPED;
    Details details = Details.NONE;
    if (failure != null) {
      kind = Kind.FAILED;
      details = details(failure);
    } else if (outcome.skipReason() == null) {
      kind = Kind.PASSED;
      details = Details.ofFiles(writeArtifacts(evidence, Result.PASSED, "", List.of()));
    } else if (evidence.log().flatMap(log -> log.details().skipReason()).isPresent()) {
      String reason = "does not apply: " + outcome.skipReason();
      details = Details.ofFiles(writeArtifacts(evidence, Result.SKIPPED, reason, List.of()));
    }
    return new TaskResult(
        task.number(),
        kind,
        kind == Kind.SKIPPED ? outcome.skipReason() : null,
        failure,
        outcome.time().toNanos(),
        outcome.hash() == null ? null : Long.toHexString(outcome.hash()),
        warnings,
        work,
        details);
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
    boolean wasCpuBound = overload != null && overload.explains(cause, evidence);
    boolean mayBeCausedByLoad =
        overload != null && CpuOverload.mayBeCausedByLoad(cause, evidence.log().orElse(null));
    return new Details(
        notes,
        minimized,
        serverStateLines(evidence),
        files,
        wasCpuBound,
        mayBeCausedByLoad,
        /* simulationLines= */ List.of(),
        /* scenario= */ null);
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

  /** The result of a stopped task, with the details of the saved failure if there is one. */
  TaskResult abort(Worker.Stop stop) {
    SavedFailure known = saved;
    if (known != null) {
      return abortedResult(stop.reason(), Result.FAILED, known.failure, known.evidence);
    }
    Failure cause = describeStop(stop, toString());
    Result result = cause.kind() == Failure.Kind.STOPPED ? Result.INTERRUPTED : Result.FAILED;
    // The notes of a run that is still in progress explain nothing yet.
    RunEvidence soFar = new RunEvidence(RunEvidence.collect().recording(), List.of());
    return abortedResult(cause, result, cause, soFar);
  }

  /** The reason for the stop, plus the running test and a thread dump if requested. */
  static Failure describeStop(Worker.Stop stop, String running) {
    List<String> lines = new ArrayList<>(stop.reason().lines());
    if (stop.wantsThreadDump()) {
      lines.add("running: " + running);
      lines.addAll(ThreadDump.take());
    }
    return stop.reason().withLines(lines);
  }

  private TaskResult abortedResult(Failure cause, Result result, Failure shown, RunEvidence run) {
    List<String> files = writeArtifacts(run, result, shown.reason(), shown.linesForLog());
    return TaskResult.workerExited(task.number(), cause)
        .withDetails(new Details(run.notes(), null, serverStateLines(run), files, false));
  }

  // ---- Artifacts

  private List<String> serverStateLines(RunEvidence run) {
    return setup.reportsInFull() ? setup.artifacts().serverStateLines(run) : List.of();
  }

  /** Writes the timeline, if this result gets one, and returns lines that say where it is. */
  private List<String> writeArtifacts(
      RunEvidence run, Result result, String reason, List<String> lines) {
    return write(run, summary(result, reason, lines, replay()), Optional.empty());
  }

  private List<String> write(RunEvidence run, RunSummary summary, Optional<SimilarRun> similar) {
    List<String> lines = new ArrayList<>(FieldReport.linesFor(run, setup, summary));
    lines.addAll(setup.artifacts().write(run, summary, similar));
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

  /** Such as {@code TestBasic4A (1.20s)}. */
  @Override
  public String toString() {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return String.format(Locale.ROOT, "%s (%.2fs)", task.test(), seconds);
  }
}
