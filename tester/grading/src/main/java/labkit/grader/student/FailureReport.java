package labkit.grader.student;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.Failure;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.verdict.FailedScenario;
import labkit.verdict.Search;
import labkit.verdict.TaskResult;
import org.jspecify.annotations.Nullable;

/**
 * What {@code make grade} can tell a student about a failed run.
 *
 * @param report the failure, its cause and the source lines, as a replay prints them
 * @param notes the kit's other remarks on the run
 * @param scenario the run that failed, if the test is an exploration
 * @param lacksTraces whether repeating the run with full traces would add to them
 * @param timelineChecksum empty if that rerun has written no timeline
 */
record FailureReport(
    RunKey key,
    Report report,
    List<String> notes,
    @Nullable FailedScenario scenario,
    boolean lacksTraces,
    String timelineChecksum) {

  /** Recording a full trace takes several times as long as the run did. */
  private static final Duration MAX_RUN_TO_TRACE = Duration.ofSeconds(10);

  private static final String NO_TRACES =
      "note: there are no suspect lines and no timeline, because the rerun that records them ";

  FailureReport {
    notes = List.copyOf(notes);
  }

  /** From the worker's result for a graded run. */
  static FailureReport of(StoredRun run, TaskResult result) {
    if (!result.isFailure() || run.kind().equals(StoredRun.NOT_DETERMINISTIC)) {
      return of(run);
    }
    FailedScenario scenario = result.details().scenario();
    return new FailureReport(
        run.key(),
        reportOf(result),
        result.noteLines(),
        scenario,
        run.outcome() == Outcome.FAILED
            && (scenario != null || run.cpuMs() < MAX_RUN_TO_TRACE.toMillis()),
        /* timelineChecksum= */ "");
  }

  private static Report reportOf(TaskResult result) {
    return result.report().onScreen().without(Role.REMARK, Role.FILE);
  }

  /**
   * Takes the report and the notes from a rerun with full traces, unless it has no such failure.
   */
  FailureReport withTraces(Optional<TaskResult> rerun, String newChecksum) {
    Optional<TaskResult> failed = rerun.filter(it -> it.kind() == TaskResult.Kind.FAILED);
    return new FailureReport(
        key,
        failed.map(FailureReport::reportOf).orElse(report),
        failed
            .map(TaskResult::noteLines)
            .orElseGet(() -> notesAfter(NO_TRACES + "was too slow or turned out differently")),
        scenario,
        /* lacksTraces= */ false,
        failed.isPresent() ? newChecksum : "");
  }

  /** After the rerun's worker has died. The next command tries again. */
  FailureReport withoutTraces() {
    return new FailureReport(
        key,
        report,
        notesAfter(NO_TRACES + "crashed or was killed"),
        scenario,
        lacksTraces,
        timelineChecksum);
  }

  private List<String> notesAfter(String first) {
    return Stream.concat(Stream.of(first), notes.stream().filter(it -> !it.startsWith(NO_TRACES)))
        .toList();
  }

  Optional<Search.Run> failedScenario() {
    return Optional.ofNullable(scenario).map(FailedScenario::run);
  }

  /** For a run whose worker has reported no failure. */
  static FailureReport of(StoredRun run) {
    return new FailureReport(
        run.key(),
        Failure.of(Failure.Kind.FATAL, run.reason()).report(),
        List.of(),
        /* scenario= */ null,
        /* lacksTraces= */ false,
        /* timelineChecksum= */ "");
  }
}
