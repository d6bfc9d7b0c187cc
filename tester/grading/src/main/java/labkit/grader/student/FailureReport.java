package labkit.grader.student;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
 * @param report the failure, its cause, the source lines and the notes, as a replay prints them
 * @param scenario the run that failed, if the test is an exploration
 * @param timelineChecksum empty if the rerun has written no timeline
 */
record FailureReport(
    RunKey key,
    Report report,
    @Nullable FailedScenario scenario,
    Rerun rerun,
    String timelineChecksum) {

  /** Recording a full trace takes several times as long as the run did. */
  private static final Duration MAX_RUN_TO_TRACE = Duration.ofSeconds(10);

  /** The state of the rerun with full traces, which finds the suspect lines. */
  enum Rerun {
    PENDING,
    /** It has finished, or would add nothing. */
    DONE,
    /** Its worker died. The next command tries again. */
    CRASHED,
    /** It was too slow, or had no such failure. */
    DIVERGED
  }

  /** From the worker's result for a graded run. */
  static FailureReport of(StoredRun run, TaskResult result) {
    if (!result.isFailure() || run.kind().equals(StoredRun.NOT_DETERMINISTIC)) {
      return of(run);
    }
    FailedScenario scenario = result.details().scenario();
    boolean isWorthTracing =
        run.outcome() == Outcome.FAILED
            && (scenario != null || run.cpuMs() < MAX_RUN_TO_TRACE.toMillis());
    return new FailureReport(
        run.key(),
        result.reportWithWarnings(),
        scenario,
        isWorthTracing ? Rerun.PENDING : Rerun.DONE,
        "");
  }

  /** For a run whose worker has reported no failure. */
  static FailureReport of(StoredRun run) {
    Report report = Failure.of(Failure.Kind.FATAL, run.reason()).report();
    return new FailureReport(run.key(), report, /* scenario= */ null, Rerun.DONE, "");
  }

  boolean lacksTraces() {
    return rerun == Rerun.PENDING || rerun == Rerun.CRASHED;
  }

  /** Takes the report from the rerun, unless it has no such failure. */
  FailureReport withTraces(Optional<TaskResult> result, String newChecksum) {
    return result
        .filter(it -> it.kind() == TaskResult.Kind.FAILED)
        .map(it ->
            new FailureReport(key, it.reportWithWarnings(), scenario, Rerun.DONE, newChecksum))
        .orElse(new FailureReport(key, report, scenario, Rerun.DIVERGED, ""));
  }

  /** After the rerun's worker has died. */
  FailureReport withoutTraces() {
    return new FailureReport(key, report, scenario, Rerun.CRASHED, timelineChecksum);
  }

  /** The remarks on the run, starting with why it has no traces. */
  Report notes() {
    String note =
        "note: there are no suspect lines and no timeline, because the rerun that records them ";
    List<String> why =
        switch (rerun) {
          case PENDING, DONE -> List.of();
          case CRASHED -> List.of(note + "crashed or was killed");
          case DIVERGED -> List.of(note + "was too slow or turned out differently");
        };
    return Report.of(Role.REMARK, 0, why).plus(report.only(Role.REMARK));
  }

  Optional<Search.Run> failedScenario() {
    return Optional.ofNullable(scenario).map(FailedScenario::run);
  }
}
