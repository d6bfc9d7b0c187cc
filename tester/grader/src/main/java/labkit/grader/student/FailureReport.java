package labkit.grader.student;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.TestName;
import labkit.events.Harm;
import labkit.events.Notice;
import labkit.events.Violation.Certainty;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.Outcome;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.runner.execution.Failure;
import labkit.runner.workers.FailedScenario;
import labkit.runner.workers.Search;
import labkit.runner.workers.TaskResult;
import org.jspecify.annotations.Nullable;

/**
 * What {@code make grade} can tell a student about a failed run.
 *
 * @param cause how firmly an invariant violation or an exception points to the bug; null if there
 *     is neither
 * @param lines the failure, its cause and the source lines, as a replay prints them
 * @param notes the kit's other remarks on the run
 * @param scenario the run that failed, if the test is an exploration
 * @param lacksTraces whether repeating the run with full traces would add to them
 */
record FailureReport(
    RunKey key,
    Symptom symptom,
    @Nullable Certainty cause,
    List<String> lines,
    List<String> notes,
    @Nullable FailedScenario scenario,
    boolean lacksTraces) {

  /** From the easiest to trace to a bug to the hardest. */
  enum Symptom {
    /** Also an exception. */
    WRONG_RESULT,
    HANG,
    /** Anything else, such as a count that is off, or slowness. */
    WASTE
  }

  /** An exploration comes last among equals, because it takes longest to pass again. */
  static final Comparator<FailureReport> MOST_USEFUL_FIRST =
      Comparator.comparing(FailureReport::symptom)
          .thenComparing(report -> report.cause == null)
          .thenComparing(report -> Objects.requireNonNullElse(report.cause, Certainty.OBSERVED))
          .thenComparing(report -> TestName.of(report.key.test()).isExploration());

  /** Recording a full trace takes several times as long as the run did. */
  private static final Duration MAX_RUN_TO_TRACE = Duration.ofSeconds(10);

  FailureReport {
    lines = List.copyOf(lines);
    notes = List.copyOf(notes);
  }

  /** From the worker's result for a graded run. */
  static FailureReport of(CompletedRun run, TaskResult result) {
    if (!result.isFailure() || run.kind().equals(CompletedRun.NOT_DETERMINISTIC)) {
      return of(run);
    }
    Failure failure = result.requireFailure();
    boolean isException = failure.kind() == Failure.Kind.PANIC && !failure.location().isEmpty();
    FailedScenario scenario = result.details().scenario();
    return new FailureReport(
        run.key(),
        symptomOf(result),
        isException ? Certainty.SURE : failure.certainty(),
        failure.lines(),
        notesOf(result),
        scenario,
        run.outcome() == Outcome.FAILED
            && (scenario != null || run.cpuMs() < MAX_RUN_TO_TRACE.toMillis()));
  }

  /** Takes its text from a rerun with full traces, if there was one. */
  FailureReport withTraces(Optional<TaskResult> rerun) {
    Optional<TaskResult> failed = rerun.filter(it -> it.kind() == TaskResult.Kind.FAILED);
    return new FailureReport(
        key,
        symptom,
        cause,
        failed.map(it -> it.requireFailure().lines()).orElse(lines),
        failed.map(FailureReport::notesOf).orElse(notes),
        scenario,
        /* lacksTraces= */ false);
  }

  Optional<Search.Run> failedScenario() {
    return Optional.ofNullable(scenario).map(FailedScenario::run);
  }

  private static List<String> notesOf(TaskResult result) {
    return Stream.concat(
            result.details().notes().stream(), result.warnings().stream().map(Notice::line))
        .distinct()
        .toList();
  }

  /** For a run whose worker has reported no failure. */
  static FailureReport of(CompletedRun run) {
    List<String> lines = List.of("Fatal: " + run.reason());
    Symptom symptom = run.outcome() == Outcome.CRASHED ? Symptom.HANG : Symptom.WASTE;
    return new FailureReport(
        run.key(),
        symptom,
        /* cause= */ null,
        lines,
        List.of(),
        /* scenario= */ null,
        /* lacksTraces= */ false);
  }

  private static Symptom symptomOf(TaskResult result) {
    Failure failure = result.requireFailure();
    Harm harm = failure.harm();
    if (result.kind() == TaskResult.Kind.WORKER_EXITED
        || failure.kind() == Failure.Kind.STANDSTILL) {
      return Symptom.HANG;
    }
    if (failure.kind() == Failure.Kind.PANIC) {
      return Symptom.WRONG_RESULT;
    }
    return switch (harm) {
      case DATA, DATA_IN_CRASH, DATA_OVER_RESTART -> Symptom.WRONG_RESULT;
      case PROGRESS -> Symptom.HANG;
      case TIME, MESSAGES, SPACE -> Symptom.WASTE;
      // Most of the kit's other checks wait for something to happen.
      case null -> failure.kind() == Failure.Kind.FATAL ? Symptom.HANG : Symptom.WASTE;
    };
  }
}
