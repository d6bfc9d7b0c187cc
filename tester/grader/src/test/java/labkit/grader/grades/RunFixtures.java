package labkit.grader.grades;

import java.util.List;
import labkit.events.Notice;
import labkit.grader.grades.CompletedRun.GradingIdentity;
import labkit.grader.grades.CompletedRun.Outcome;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.Plan.RaftImplementation;

/** Creates sample runs. */
public final class RunFixtures {

  public static final GradingIdentity IDENTITY = new GradingIdentity("files", "plan", "kit", "key");

  private RunFixtures() {}

  public static CompletedRun passed(String test, int seedIndex) {
    return run(test, seedIndex, Outcome.PASSED, "", "", "a" + seedIndex);
  }

  public static CompletedRun noted(String test, int seedIndex, Notice... notices) {
    RunKey key = new RunKey(test, RaftImplementation.OWN, seedIndex);
    List<RunNote> notes = RunNote.of(List.of(notices));
    return new CompletedRun(
        IDENTITY,
        key,
        Isolation.BOX,
        Outcome.PASSED,
        "",
        "",
        "",
        null,
        "a",
        1000,
        10,
        5,
        200,
        notes);
  }

  public static CompletedRun failed(String test, int seedIndex, String reason) {
    return run(test, seedIndex, Outcome.FAILED, "FATAL", reason, "f" + seedIndex);
  }

  public static CompletedRun doesNotApply(String test, int seedIndex, String why) {
    return run(test, seedIndex, Outcome.SKIPPED, CompletedRun.DOES_NOT_APPLY, why, "");
  }

  public static CompletedRun crashed(String test, int seedIndex, String reason) {
    return run(test, seedIndex, Outcome.CRASHED, "PANIC", reason, "");
  }

  public static CompletedRun withIdentity(GradingIdentity identity, CompletedRun run) {
    return run(identity, run.key(), run.outcome(), run.kind(), run.reason(), run.hash());
  }

  public static CompletedRun onRaft(RaftImplementation raft, CompletedRun run) {
    RunKey key = new RunKey(run.key().test(), raft, run.key().seedNumber());
    return run(run.identity(), key, run.outcome(), run.kind(), run.reason(), run.hash());
  }

  private static CompletedRun run(
      String test, int seedIndex, Outcome outcome, String kind, String reason, String hash) {
    return run(
        IDENTITY, new RunKey(test, RaftImplementation.OWN, seedIndex), outcome, kind, reason, hash);
  }

  private static CompletedRun run(
      GradingIdentity identity,
      RunKey key,
      Outcome outcome,
      String kind,
      String reason,
      String hash) {
    return new CompletedRun(
        identity,
        key,
        Isolation.BOX,
        outcome,
        kind,
        reason,
        "",
        null,
        hash,
        1000,
        10,
        5,
        200,
        null);
  }
}
