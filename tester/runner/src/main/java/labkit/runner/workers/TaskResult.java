package labkit.runner.workers;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import labkit.events.WorkDone;
import labkit.runner.execution.Failure;
import org.jspecify.annotations.Nullable;

/**
 * What became of a task.
 *
 * @param skipped why it was skipped; null: it was not
 * @param failure why it failed; null: it did not
 * @param nanos how long it took; in simulation, virtual time
 * @param hash of all that a simulated run did; null in real time
 * @param warnings problems that do not depend on the result
 * @param work how much has happened in it
 */
public record TaskResult(
    long task,
    Kind kind,
    @Nullable String skipped,
    @Nullable Failure failure,
    long nanos,
    @Nullable String hash,
    List<String> warnings,
    WorkDone work,
    Details details) {

  public enum Kind {
    PASSED,
    SKIPPED,
    FAILED,
    /** The task has failed, and its worker ends with it. */
    ENDED
  }

  /**
   * What is printed besides the failure.
   *
   * @param explanation the kit's notes on a simulated run, above the failure
   * @param choices which choices the failure needs; null: nobody has searched, or the failure did
   *     not recur
   * @param summary the state of the servers and the last events, below the failure
   * @param files where the visualization is, at the end
   * @param isSlow whether it failed because processors were busy, which no simulation shows
   * @param mayBeTiming whether a starved but correct solution could have failed in the same way
   */
  public record Details(
      List<String> explanation,
      @Nullable NeededChoices choices,
      List<String> summary,
      List<String> files,
      boolean isSlow,
      boolean mayBeTiming) {

    static final Details NONE = Details.of(List.of(), List.of());

    static Details of(List<String> summary, List<String> files) {
      return new Details(List.of(), null, summary, files, false);
    }

    public Details(
        List<String> explanation,
        @Nullable NeededChoices choices,
        List<String> summary,
        List<String> files,
        boolean isSlow) {
      this(explanation, choices, summary, files, isSlow, isSlow);
    }

    public Details {
      explanation = List.copyOf(explanation);
      summary = List.copyOf(summary);
      files = List.copyOf(files);
    }
  }

  /**
   * The few choices that a simulated failure needs.
   *
   * @param seed the seed of the run that shows the failure
   * @param only the adverse choices of that run, as typed after ONLY=; empty: all that the seed
   *     draws
   */
  public record NeededChoices(List<String> lines, long seed, String only) {

    public NeededChoices {
      lines = List.copyOf(lines);
    }
  }

  public TaskResult {
    warnings = List.copyOf(warnings);
  }

  public static TaskResult of(
      long task, Kind kind, @Nullable String skipped, @Nullable Failure failure, long nanos) {
    return new TaskResult(
        task, kind, skipped, failure, nanos, null, List.of(), WorkDone.NONE, Details.NONE);
  }

  /** The result of a task whose worker has died. */
  public static TaskResult ended(long task, Failure failure) {
    return of(task, Kind.ENDED, null, failure, 0);
  }

  TaskResult with(Details others) {
    return new TaskResult(task, kind, skipped, failure, nanos, hash, warnings, work, others);
  }

  public TaskResult failedWith(Failure other) {
    return new TaskResult(task, Kind.FAILED, null, other, nanos, hash, warnings, work, details);
  }

  public boolean isFailure() {
    return kind == Kind.FAILED || kind == Kind.ENDED;
  }

  boolean isComplete() {
    return kind != null
        && work != null
        && details != null
        && (isFailure() ? failure != null : failure == null);
  }

  public Duration time() {
    return Duration.ofNanos(nanos);
  }

  /** Why it failed; throws if it did not. */
  public Failure theFailure() {
    return Objects.requireNonNull(failure, "it has not failed");
  }
}
