package labkit.grader.marks;

import labkit.grader.marks.DecidedRun.GradingIdentity;
import labkit.grader.marks.DecidedRun.Outcome;
import labkit.grader.marks.DecidedRun.RunKey;
import labkit.grader.marks.Plan.RaftChoice;

/** Makes runs for tests. */
public final class Lines {

  public static final GradingIdentity IDENTITY = new GradingIdentity("files", "plan", "kit", "key");

  private Lines() {}

  public static DecidedRun passed(String test, int k) {
    return line(test, k, Outcome.PASSED, "", "", "a" + k);
  }

  static DecidedRun failed(String test, int k, String reason) {
    return line(test, k, Outcome.FAILED, "FATAL", reason, "f" + k);
  }

  static DecidedRun doesNotApply(String test, int k, String why) {
    return line(test, k, Outcome.SKIPPED, DecidedRun.DOES_NOT_APPLY, why, "");
  }

  static DecidedRun crashed(String test, int k, String reason) {
    return line(test, k, Outcome.CRASHED, "PANIC", reason, "");
  }

  /** The same run in another grading. */
  public static DecidedRun of(GradingIdentity identity, DecidedRun run) {
    return line(identity, run.key(), run.outcome(), run.kind(), run.reason(), run.hash());
  }

  /** The same run on another Raft. */
  static DecidedRun on(RaftChoice raft, DecidedRun run) {
    RunKey key = new RunKey(run.key().test(), raft, run.key().k());
    return line(run.of(), key, run.outcome(), run.kind(), run.reason(), run.hash());
  }

  private static DecidedRun line(
      String test, int k, Outcome outcome, String kind, String reason, String hash) {
    return line(IDENTITY, new RunKey(test, RaftChoice.OWN, k), outcome, kind, reason, hash);
  }

  private static DecidedRun line(
      GradingIdentity of, RunKey key, Outcome outcome, String kind, String reason, String hash) {
    return new DecidedRun(
        of, key, Isolation.BOX, outcome, kind, reason, "", hash, 1000, 10, 5, 200);
  }
}
