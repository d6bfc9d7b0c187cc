package labkit.verdict;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Notice;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.WorkDone;
import labkit.execution.Failure;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link Task}: one test, run with one seed.
 *
 * @param task the task's number; 0 if the result belongs to no particular task
 * @param skipReason why it was skipped; otherwise null
 * @param failure why it failed; otherwise null
 * @param nanos how long it took; virtual time in simulation
 * @param hash a digest of the simulated run; null in real time
 * @param warnings problems that do not make it fail
 * @param work the run's counts of RPCs and operations
 */
public record TaskResult(
    long task,
    Kind kind,
    @Nullable String skipReason,
    @Nullable Failure failure,
    long nanos,
    @Nullable String hash,
    List<Notice> warnings,
    WorkDone work,
    Details details) {

  public enum Kind {
    PASSED,
    SKIPPED,
    /** No check failed, but one gave up or crashed. One of the warnings says why. */
    UNDECIDED,
    FAILED,
    /** The task failed, and its worker exited or died. */
    WORKER_EXITED
  }

  /**
   * What else is known about a run.
   *
   * @param report everything to show besides the failure's own report
   * @param minimized null if the kit did not try to simplify the failure, or it did not recur
   * @param wasCpuBound whether it was too slow and kept a core busy, which simulation does not
   *     model
   * @param mayBeCausedByLoad whether a correct solution that is starved of CPU could have failed in
   *     the same way
   * @param scenario null unless an exploration has stopped at this failure
   */
  public record Details(
      Report report,
      @Nullable MinimizedRun minimized,
      boolean wasCpuBound,
      boolean mayBeCausedByLoad,
      @Nullable FailedScenario scenario) {

    public static final Details NONE = new Details(Report.EMPTY, null);

    public Details {
      Objects.requireNonNull(report);
    }

    public Details(Report report, @Nullable MinimizedRun minimized) {
      this(report, minimized, /* wasCpuBound= */ false, /* mayBeCausedByLoad= */ false, null);
    }
  }

  /**
   * The simplest run that shows a failure.
   *
   * @param only the injections to keep, as the make variable ONLY takes them; empty for all
   */
  public record MinimizedRun(long seed, String only) {}

  public TaskResult {
    warnings = List.copyOf(warnings);
  }

  public static TaskResult of(
      long task, Kind kind, @Nullable String skipReason, @Nullable Failure failure, long nanos) {
    return new TaskResult(
        task, kind, skipReason, failure, nanos, null, List.of(), WorkDone.NONE, Details.NONE);
  }

  public static TaskResult workerExited(long task, Failure failure) {
    return of(task, Kind.WORKER_EXITED, null, failure, 0);
  }

  public TaskResult withDetails(Details newDetails) {
    return new TaskResult(task, kind, skipReason, failure, nanos, hash, warnings, work, newDetails);
  }

  /**
   * Adds a simulation's diagnosis, which has notes of its own. A failure that recurs in simulation
   * was not caused by CPU load.
   */
  public TaskResult withSimulation(Report diagnosis) {
    return withDetails(
        new Details(details.report.without(Role.NOTE).plus(diagnosis), details.minimized));
  }

  /** Says what a real-time failure has to do with CPU load; see {@link Details}. */
  public TaskResult withLoad(boolean wasCpuBound, boolean mayBeCausedByLoad) {
    return withDetails(
        new Details(
            details.report, details.minimized, wasCpuBound, mayBeCausedByLoad, details.scenario));
  }

  TaskResult withScenario(FailedScenario scenario) {
    return withDetails(
        new Details(details.report.without(Role.FILE), null, false, false, scenario));
  }

  public TaskResult failedWith(Failure cause) {
    return new TaskResult(task, Kind.FAILED, null, cause, nanos, hash, warnings, work, details);
  }

  public boolean isFailure() {
    return kind == Kind.FAILED || kind == Kind.WORKER_EXITED;
  }

  /** Whether a result that was parsed from JSON has all the fields that its kind requires. */
  public boolean isWellFormed() {
    return kind != null
        && work != null
        && details != null
        && warnings.stream()
            .allMatch(it -> it.level() != null && it.text() != null && it.subject() != null)
        && (kind != Kind.UNDECIDED || whyUndecided().isPresent())
        && (isFailure() ? failure != null : failure == null);
  }

  /** Empty unless it is undecided. */
  public Optional<String> whyUndecided() {
    return warnings.stream().filter(Notice::isUndecided).map(Notice::text).findFirst();
  }

  public Duration time() {
    return Duration.ofNanos(nanos);
  }

  public Failure requireFailure() {
    return Objects.requireNonNull(failure, "it has not failed");
  }

  /** Everything that the worker has to say about the run, in order. */
  public Report report() {
    return details
        .report
        .only(Role.REMARK)
        .plus(failure == null ? Report.EMPTY : failure.report())
        .plus(details.report.without(Role.REMARK));
  }

  /** What a terminal shows of the run, without files. The remarks and warnings come last. */
  public Report reportWithWarnings() {
    List<String> remarks =
        Stream.concat(
                details.report.only(Role.REMARK).text().stream(),
                warnings.stream().map(Notice::line))
            .distinct()
            .toList();
    return report()
        .onScreen()
        .without(Role.REMARK, Role.FILE)
        .plus(Report.of(Role.REMARK, 0, remarks));
  }
}
