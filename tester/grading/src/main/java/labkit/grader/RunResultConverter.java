package labkit.grader;

import java.time.Duration;
import labkit.TestName;
import labkit.engine.Outcome.Ending;
import labkit.events.ViolationKind;
import labkit.execution.Failure;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.StoredViolation;
import labkit.sandbox.Isolation;
import labkit.verdict.TaskResult;

/**
 * Converts a worker process's report on one run into the {@link StoredRun} that is stored. The
 * worker has judged the run, just as it does for make.
 */
@InvalidatesStoredRunsIfChanged
public record RunResultConverter(
    GradingIdentity identity, Isolation isolation, RunKey key, long seed) {

  private static final int MAX_TEXT_LENGTH = 400;

  public StoredRun convert(labkit.engine.Outcome outcome) {
    StoredRun run = convert(outcome.result(), outcome.cpu());
    return outcome.ending() == Ending.NOT_DETERMINISTIC
        ? run.asNondeterministic(run.reason())
        : run;
  }

  public StoredRun convert(TaskResult result, Duration cpu) {
    return switch (result.kind()) {
      // Its note keeps an undecided run from counting until the instructor has reviewed it.
      case PASSED, UNDECIDED -> storedRun(result, Outcome.PASSED, "", "", cpu);
      case SKIPPED -> skipped(result, cpu);
      case FAILED -> failed(result, Outcome.FAILED, cpu);
      case WORKER_EXITED -> failed(result, Outcome.CRASHED, cpu);
    };
  }

  /**
   * Only tests that set up a particular scenario may be skipped for free. Any other skipped run
   * earns nothing, so skipping a test cannot raise a grade.
   */
  private StoredRun skipped(TaskResult result, Duration cpu) {
    String reason = String.valueOf(result.skipReason());
    return TestName.of(key.test()).isScenario()
        ? storedRun(result, Outcome.SKIPPED, StoredRun.DOES_NOT_APPLY, reason, cpu)
        : storedRun(result, Outcome.FAILED, "SKIPPED", "skipped: " + reason, cpu);
  }

  private StoredRun failed(TaskResult result, Outcome outcome, Duration cpu) {
    Failure failure = result.requireFailure();
    return storedRun(result, outcome, failure.kind().name(), failure.reason(), cpu);
  }

  private StoredRun storedRun(
      TaskResult result, Outcome outcome, String failureKind, String reason, Duration cpu) {
    ViolationKind violation = result.failure() == null ? null : result.failure().violationKind();
    return new StoredRun(
        identity,
        key,
        isolation,
        outcome,
        failureKind,
        sanitize(reason),
        result.failure() == null ? "" : sanitize(StoredViolation.of(result.failure()).encode()),
        violation == null ? null : violation.name(),
        result.hash() == null ? "" : sanitize(result.hash()),
        result.time().toMillis(),
        result.work().rpcs(),
        result.work().operations(),
        cpu.toMillis(),
        outcome == Outcome.PASSED || outcome == Outcome.SKIPPED
            ? RunNote.of(result.warnings(), text -> SeedKey.redact(text, seed))
            : null);
  }

  private String sanitize(String text) {
    return PlainText.sanitizeLine(SeedKey.redact(text, seed), MAX_TEXT_LENGTH);
  }
}
