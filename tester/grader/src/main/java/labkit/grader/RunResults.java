package labkit.grader;

import java.time.Duration;
import java.util.Set;
import labkit.Lab;
import labkit.grader.marks.DecidedRun;
import labkit.grader.marks.DecidedRun.GradingIdentity;
import labkit.grader.marks.DecidedRun.Outcome;
import labkit.grader.marks.DecidedRun.RunKey;
import labkit.grader.marks.Isolation;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.TestList;
import labkit.runner.execution.Failure;
import labkit.runner.workers.TaskResult;

/** Turns the answers of a worker into decided runs. */
public record RunResults(GradingIdentity identity, Isolation isolation, Lab lab, RunKey key) {

  private static final int LONGEST_TEXT = 400;

  /** The labs in which each operation is that of a clerk. */
  private static final Set<String> ONLY_CLERKS =
      Set.of("kvsrv1", "lock1", "torture2", "kvraft1", "shardkv");

  /** The outcome of a run that a worker has answered. */
  public DecidedRun of(TaskResult result, Duration cpu) {
    return switch (result.kind()) {
      case PASSED ->
          hasHappened(result)
              ? run(result, Outcome.PASSED, "", "", cpu)
              : run(result, Outcome.FAILED, "NOTHING_HAPPENED", nothingHappened(result), cpu);
      case SKIPPED -> skipped(result, cpu);
      case FAILED -> failed(result, Outcome.FAILED, cpu);
      case ENDED -> failed(result, Outcome.CRASHED, cpu);
    };
  }

  /** Any other test fails if it is skipped: disabling a test must not raise a grade. */
  private DecidedRun skipped(TaskResult result, Duration cpu) {
    String why = String.valueOf(result.skipped());
    return TestList.isScenario(key.test())
        ? run(result, Outcome.SKIPPED, DecidedRun.DOES_NOT_APPLY, why, cpu)
        : run(result, Outcome.FAILED, "SKIPPED", "skipped: " + why, cpu);
  }

  /** The outcome of a run whose process died or was killed before it answered. */
  DecidedRun dead(Failure failure, Duration cpu) {
    return failed(TaskResult.ended(0, failure), Outcome.CRASHED, cpu);
  }

  /**
   * Whether there were enough RPCs for the operations: clerks need one for each. Servers alone can
   * agree on many operations with one RPC, but not with none.
   */
  private boolean hasHappened(TaskResult result) {
    long least = ONLY_CLERKS.contains(lab.name()) ? result.work().operations() : 0;
    return result.work().rpcs() >= Math.max(1, least);
  }

  private static String nothingHappened(TaskResult result) {
    return "too few RPCs: the solution sent %d RPCs for %d operations, so it cannot have done the work over the network"
        .formatted(result.work().rpcs(), result.work().operations());
  }

  private DecidedRun failed(TaskResult result, Outcome outcome, Duration cpu) {
    Failure failure = result.theFailure();
    return run(result, outcome, failure.kind().name(), failure.reason(), cpu);
  }

  private DecidedRun run(
      TaskResult result, Outcome outcome, String kind, String reason, Duration cpu) {
    return new DecidedRun(
        identity,
        key,
        isolation,
        outcome,
        kind,
        text(reason),
        result.failure() == null ? "" : text(result.failure().firstWrong()),
        result.hash() == null ? "" : text(result.hash()),
        result.time().toMillis(),
        result.work().rpcs(),
        result.work().operations(),
        cpu.toMillis());
  }

  private static String text(String text) {
    return PlainText.line(text, LONGEST_TEXT);
  }
}
