package labkit.grader;

import java.time.Duration;
import java.util.Set;
import labkit.Lab;
import labkit.grader.marks.CompletedRun;
import labkit.grader.marks.CompletedRun.GradingIdentity;
import labkit.grader.marks.CompletedRun.Outcome;
import labkit.grader.marks.CompletedRun.RunKey;
import labkit.grader.marks.Isolation;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.TestList;
import labkit.grader.submissions.InvalidatesStoredRunsIfChanged;
import labkit.runner.execution.Failure;
import labkit.runner.workers.TaskResult;

/** Converts a worker process's report on one run into the {@link CompletedRun} that is stored. */
@InvalidatesStoredRunsIfChanged
public record RunResultConverter(
    GradingIdentity identity, Isolation isolation, Lab lab, RunKey key) {

  private static final int MAX_TEXT_LENGTH = 400;

  /** Labs in which every operation that a test counts is a request by a clerk (client). */
  private static final Set<String> CLERK_LABS =
      Set.of("kvsrv1", "lock1", "torture2", "kvraft1", "shardkv");

  public CompletedRun convert(TaskResult result, Duration cpu) {
    return switch (result.kind()) {
      case PASSED ->
          hasEnoughRpcs(result)
              ? completedRun(result, Outcome.PASSED, "", "", cpu)
              : completedRun(
                  result, Outcome.FAILED, "NOTHING_HAPPENED", tooFewRpcsMessage(result), cpu);
      case SKIPPED -> skipped(result, cpu);
      case FAILED -> failed(result, Outcome.FAILED, cpu);
      case WORKER_EXITED -> failed(result, Outcome.CRASHED, cpu);
    };
  }

  /**
   * Only tests that set up a particular scenario may be skipped. Any other skipped test counts as
   * failed, so disabling a test cannot raise a grade.
   */
  private CompletedRun skipped(TaskResult result, Duration cpu) {
    String reason = String.valueOf(result.skipReason());
    return TestList.isScenario(key.test())
        ? completedRun(result, Outcome.SKIPPED, CompletedRun.DOES_NOT_APPLY, reason, cpu)
        : completedRun(result, Outcome.FAILED, "SKIPPED", "skipped: " + reason, cpu);
  }

  /** For a worker that died or was killed before it could report. */
  CompletedRun convertDeadWorker(Failure failure, Duration cpu) {
    return failed(TaskResult.workerExited(0, failure), Outcome.CRASHED, cpu);
  }

  /**
   * A clerk needs at least one RPC per operation. Outside {@link #CLERK_LABS}, servers can batch
   * many operations into one RPC, but still need at least one.
   */
  private boolean hasEnoughRpcs(TaskResult result) {
    long minRpcs = CLERK_LABS.contains(lab.name()) ? result.work().operations() : 0;
    return result.work().rpcs() >= Math.max(1, minRpcs);
  }

  private static String tooFewRpcsMessage(TaskResult result) {
    return "too few RPCs: the solution sent %d RPCs for %d operations, so it cannot have done the work over the network"
        .formatted(result.work().rpcs(), result.work().operations());
  }

  private CompletedRun failed(TaskResult result, Outcome outcome, Duration cpu) {
    Failure failure = result.requireFailure();
    return completedRun(result, outcome, failure.kind().name(), failure.reason(), cpu);
  }

  private CompletedRun completedRun(
      TaskResult result, Outcome outcome, String failureKind, String reason, Duration cpu) {
    return new CompletedRun(
        identity,
        key,
        isolation,
        outcome,
        failureKind,
        sanitize(reason),
        result.failure() == null ? "" : sanitize(result.failure().firstViolation()),
        result.hash() == null ? "" : sanitize(result.hash()),
        result.time().toMillis(),
        result.work().rpcs(),
        result.work().operations(),
        cpu.toMillis());
  }

  private static String sanitize(String text) {
    return PlainText.sanitizeLine(text, MAX_TEXT_LENGTH);
  }
}
