package labkit.verdict;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import labkit.events.Notice;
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
 * @param warnings problems that do not affect the verdict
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
    FAILED,
    /** The task failed, and its worker exited or died. */
    WORKER_EXITED
  }

  /**
   * What to print besides the failure. Unless the run failed, only {@code fileLines} is set.
   *
   * @param notes the kit's notes on a simulated run, printed above the failure
   * @param minimized null if the kit did not try to simplify the failure, or it did not recur
   * @param serverStateLines the servers' state and the last events, printed below the failure
   * @param fileLines messages that give the path of the timeline file
   * @param wasCpuBound whether it was too slow and kept a core busy, which simulation does not
   *     model
   * @param mayBeCausedByLoad whether a correct solution that is starved of CPU could have failed in
   *     the same way
   * @param simulationLines for a real-time failure, the diagnosis of a simulation that reproduced
   *     it
   * @param scenario null unless an exploration has stopped at this failure
   */
  public record Details(
      List<String> notes,
      @Nullable MinimizedFailure minimized,
      List<String> serverStateLines,
      List<String> fileLines,
      boolean wasCpuBound,
      boolean mayBeCausedByLoad,
      List<String> simulationLines,
      @Nullable FailedScenario scenario) {

    public static final Details NONE = ofFiles(List.of());

    /** For an {@link Exploration}, whose first note says what it covered. */
    static Details ofNotes(List<String> notes) {
      return new Details(notes, null, List.of(), List.of(), false);
    }

    public static Details ofFiles(List<String> fileLines) {
      return new Details(List.of(), null, List.of(), fileLines, false);
    }

    /** Details in which CPU load is either the known cause of the failure, or ruled out. */
    public Details(
        List<String> notes,
        @Nullable MinimizedFailure minimized,
        List<String> serverStateLines,
        List<String> fileLines,
        boolean wasCpuBound) {
      this(
          notes, minimized, serverStateLines, fileLines, wasCpuBound, wasCpuBound, List.of(), null);
    }

    public Details {
      notes = List.copyOf(notes);
      serverStateLines = List.copyOf(serverStateLines);
      fileLines = List.copyOf(fileLines);
      simulationLines = List.copyOf(simulationLines);
    }
  }

  /**
   * The injected faults and delays that a simulated failure needs.
   *
   * @param lines the explanation to print
   * @param seed the seed of the run that shows the failure
   * @param only the injections to keep, as the make variable ONLY takes them; empty for all
   */
  public record MinimizedFailure(List<String> lines, long seed, String only) {

    public MinimizedFailure {
      lines = List.copyOf(lines);
    }
  }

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
   * Adds a simulation's diagnosis, which takes the place of the servers' state on the screen. A
   * failure that recurs in simulation was not caused by CPU load.
   */
  public TaskResult withSimulation(List<String> lines) {
    return withDetails(
        new Details(
            details.notes,
            details.minimized,
            /* serverStateLines= */ List.of(),
            details.fileLines,
            /* wasCpuBound= */ false,
            /* mayBeCausedByLoad= */ false,
            lines,
            details.scenario));
  }

  /** Says what a real-time failure has to do with CPU load; see {@link Details}. */
  public TaskResult withLoad(boolean wasCpuBound, boolean mayBeCausedByLoad) {
    return withDetails(
        new Details(
            details.notes,
            details.minimized,
            details.serverStateLines,
            details.fileLines,
            wasCpuBound,
            mayBeCausedByLoad,
            details.simulationLines,
            details.scenario));
  }

  TaskResult withScenario(FailedScenario scenario) {
    return withDetails(
        new Details(details.notes, null, List.of(), List.of(), false, false, List.of(), scenario));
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
        && (isFailure() ? failure != null : failure == null);
  }

  public Duration time() {
    return Duration.ofNanos(nanos);
  }

  public Failure requireFailure() {
    return Objects.requireNonNull(failure, "it has not failed");
  }

  /** The failure and the notes on its evidence, which every kind of report shows. */
  public List<String> reportLines() {
    return Stream.concat(requireFailure().lines().stream(), details.serverStateLines.stream())
        .toList();
  }

  /** The kit's remarks on the run, other than those in the {@link #reportLines}. */
  public List<String> noteLines() {
    return Stream.concat(details.notes().stream(), warnings.stream().map(Notice::line))
        .distinct()
        .toList();
  }
}
