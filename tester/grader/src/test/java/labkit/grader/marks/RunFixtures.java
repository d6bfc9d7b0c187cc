package labkit.grader.marks;

import labkit.grader.marks.DecidedRun.GradingIdentity;
import labkit.grader.marks.DecidedRun.Outcome;
import labkit.grader.marks.DecidedRun.RunKey;
import labkit.grader.marks.Plan.RaftChoice;

/** Creates sample runs. */
public final class RunFixtures {

  public static final GradingIdentity IDENTITY = new GradingIdentity("files", "plan", "kit", "key");

  private RunFixtures() {}

  public static DecidedRun passed(String test, int k) {
    return run(test, k, Outcome.PASSED, "", "", "a" + k);
  }

  static DecidedRun failed(String test, int k, String reason) {
    return run(test, k, Outcome.FAILED, "FATAL", reason, "f" + k);
  }

  static DecidedRun doesNotApply(String test, int k, String why) {
    return run(test, k, Outcome.SKIPPED, DecidedRun.DOES_NOT_APPLY, why, "");
  }

  static DecidedRun crashed(String test, int k, String reason) {
    return run(test, k, Outcome.CRASHED, "PANIC", reason, "");
  }

  public static DecidedRun withIdentity(GradingIdentity identity, DecidedRun run) {
    return run(identity, run.key(), run.outcome(), run.kind(), run.reason(), run.hash());
  }

  static DecidedRun onRaft(RaftChoice raft, DecidedRun run) {
    RunKey key = new RunKey(run.key().test(), raft, run.key().k());
    return run(run.identity(), key, run.outcome(), run.kind(), run.reason(), run.hash());
  }

  private static DecidedRun run(
      String test, int k, Outcome outcome, String kind, String reason, String hash) {
    return run(IDENTITY, new RunKey(test, RaftChoice.OWN, k), outcome, kind, reason, hash);
  }

  private static DecidedRun run(
      GradingIdentity identity,
      RunKey key,
      Outcome outcome,
      String kind,
      String reason,
      String hash) {
    return new DecidedRun(
        identity, key, Isolation.BOX, outcome, kind, reason, "", hash, 1000, 10, 5, 200);
  }
}
