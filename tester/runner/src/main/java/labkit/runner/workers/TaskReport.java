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
import labkit.events.EventLog;
import labkit.events.TestOutput;
import labkit.events.Traces;
import labkit.events.Violation;
import labkit.events.WorkDone;
import labkit.runner.execution.Failure;
import labkit.runner.execution.TestOutcome;
import labkit.runner.execution.ThreadDump;
import labkit.runner.workers.TaskResult.Details;
import labkit.runner.workers.TaskResult.Kind;
import labkit.runner.workers.TaskResult.NeededChoices;
import labkit.timeline.RunSummary;
import labkit.timeline.RunSummary.Result;
import labkit.timeline.SimilarRun;
import org.jspecify.annotations.Nullable;

/**
 * Collects what is known of the running task. At the end it writes the files that show the latest
 * run, and makes the task's result.
 *
 * <p>Threading: the task's thread; any may call {@link #atOnce} and {@link #cutShort}.
 */
final class TaskReport {

  /** For the monitors of a test that is stopped, which may be far behind it. */
  private static final Duration LONGEST_WAIT = Duration.ofMillis(300);

  private final WorkerSetup setup;
  private final Task task;
  private final long startNanos = System.nanoTime();
  private final @Nullable BusyProcessors processors;
  private final List<String> warnings = new ArrayList<>();
  private WorkDone work = WorkDone.NONE;
  private @Nullable Failure failure;
  private @Nullable NeededChoices choices;
  private Optional<SimilarRun> similarRun = Optional.empty();
  private volatile @Nullable Saved saved;

  /** A failure, kept while its run is repeated to explain it: somebody may stop that. */
  private record Saved(Failure failure, LatestRun run) {}

  TaskReport(WorkerSetup setup, Task task) {
    this.setup = setup;
    this.task = task;
    processors = setup.simulation() == null ? new BusyProcessors() : null;
  }

  /** Takes the warnings and the work of the latest run. */
  void takeCounts() {
    LatestRun.log()
        .ifPresent(log -> {
          warnings.addAll(log.warnings());
          work = log.work();
        });
  }

  void warn(String line) {
    warnings.add(line);
  }

  /** The task has failed as the latest run has. */
  void fail(Failure why) {
    failure = why;
  }

  /** Keeps a failure of the latest run, in case the task is cut short while it is repeated. */
  void save(Failure why) {
    saved = new Saved(why, LatestRun.save());
  }

  /** A search has found what the failure needs, and perhaps a similar run that passes. */
  void needs(NeededChoices needed, Optional<SimilarRun> passing) {
    choices = needed;
    similarRun = passing;
  }

  TaskResult result(TestOutcome outcome) {
    Kind kind = Kind.SKIPPED;
    Details details = Details.NONE;
    if (failure != null) {
      kind = Kind.FAILED;
      details = details(failure);
    } else if (outcome.skipped() == null) {
      kind = Kind.PASSED;
      details = Details.of(List.of(), files(summary(Result.PASSED, "", List.of(), replay())));
    } else if (LatestRun.log().flatMap(EventLog::whyItDoesNotApply).isPresent()) {
      String why = "does not apply: " + outcome.skipped();
      details = Details.of(List.of(), files(summary(Result.SKIPPED, why, List.of(), replay())));
    }
    return new TaskResult(
        task.number(),
        kind,
        kind == Kind.SKIPPED ? outcome.skipped() : null,
        failure,
        outcome.time().toNanos(),
        outcome.hash() == null ? null : Long.toHexString(outcome.hash()),
        warnings,
        work,
        details);
  }

  private Details details(Failure why) {
    List<String> lines = new ArrayList<>(why.lines());
    String replay = replay();
    if (choices != null) {
      lines.addAll(choices.lines());
      replay = task.replay().with(choices.seed(), choices.only());
    }
    List<String> explanation = TestOutput.explanation();
    List<String> files =
        setup.artifacts().write(summary(Result.FAILED, why.reason(), lines, replay), similarRun);
    boolean isSlow = processors != null && processors.explain(why);
    boolean mayBeTiming =
        setup.simulation() == null && BusyProcessors.mayBeTiming(why, LatestRun.log().orElse(null));
    return new Details(explanation, choices, servers(lines), files, isSlow, mayBeTiming);
  }

  // ---- A task that is cut short

  /**
   * What is printed at once if the task is stopped: why it has failed, if that is known. If a user
   * has stopped it: where its threads are, and the rule that was broken first. This takes less than
   * a second, also if all processors are busy; the page of the run may then take much longer.
   */
  List<String> atOnce(Failure why) {
    Saved known = saved;
    if (known != null) {
      return known.failure.linesWithSeed(task.seed());
    }
    if (why.kind() != Failure.Kind.STOPPED) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    List<String> threads = ThreadDump.take();
    if (!threads.isEmpty()) {
      lines.add("where the threads are now:");
      threads.forEach(line -> lines.add("  " + line));
    }
    why.because(causesAtOnce()).lines().stream().skip(why.lines().size()).forEach(lines::add);
    return lines;
  }

  private static List<Violation> causesAtOnce() {
    try {
      return CompletableFuture.supplyAsync(LatestRun::causes, Thread.ofPlatform().daemon()::start)
          .get(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of();
    } catch (ExecutionException | TimeoutException _) {
      return List.of(); // a simulated test changes them meanwhile, or there is no time
    }
  }

  /** The result; its details are those of the saved failure, if there is one. */
  TaskResult cutShort(Worker.Stop stop) {
    Saved known = saved;
    if (known != null) {
      known.run.restore();
      return ended(stop.why(), Result.FAILED, known.failure, known.run.explanation());
    }
    Failure why = reason(stop, toString());
    Result result = why.kind() == Failure.Kind.STOPPED ? Result.INTERRUPTED : Result.FAILED;
    return ended(why, result, why, List.of());
  }

  /** Why the worker stops; if threads are wanted, also what it runs and where they are. */
  static Failure reason(Worker.Stop stop, String running) {
    List<String> lines = new ArrayList<>(stop.why().lines());
    if (stop.wantsThreads()) {
      lines.add("running: " + running);
      lines.addAll(ThreadDump.take());
    }
    return stop.why().with(lines);
  }

  private TaskResult ended(Failure why, Result result, Failure shown, List<String> explanation) {
    List<String> files = files(summary(result, shown.reason(), shown.lines(), replay()));
    return TaskResult.ended(task.number(), why)
        .with(new Details(explanation, null, servers(shown.lines()), files, false));
  }

  // ---- What shows the latest run

  private List<String> servers(List<String> printed) {
    return setup.traces() == Traces.KEPT ? setup.artifacts().summary(printed.size()) : List.of();
  }

  private List<String> files(RunSummary summary) {
    return setup.artifacts().write(summary, Optional.empty());
  }

  private RunSummary summary(Result result, String reason, List<String> lines, String replay) {
    return new RunSummary(
        result, reason, lines, replay, setup.simulation() != null, task.replay().scripts());
  }

  private String replay() {
    String only = setup.simulation() == null ? "" : setup.simulation().only();
    return task.replay().with(task.seed(), only);
  }

  /** Such as {@code TestBasic4A (1.20s)}. */
  @Override
  public String toString() {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return String.format(Locale.ROOT, "%s (%.2fs)", task.test(), seconds);
  }
}
