package labkit.grader.grades;

import java.util.List;
import labkit.events.Notice;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.sandbox.Isolation;

/** Creates sample runs. */
public final class RunFixtures {

  public static final GradingIdentity IDENTITY = new GradingIdentity("files", "plan", "kit", "key");

  private RunFixtures() {}

  public static StoredRun passed(String test, int seedIndex) {
    return run(test, seedIndex, Outcome.PASSED, "", "", "a" + seedIndex);
  }

  public static StoredRun noted(String test, int seedIndex, Notice... notices) {
    RunKey key = new RunKey(test, RaftImplementation.OWN, seedIndex);
    List<RunNote> notes = RunNote.of(List.of(notices));
    return new StoredRun(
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

  public static StoredRun failed(String test, int seedIndex, String reason) {
    return run(test, seedIndex, Outcome.FAILED, "FATAL", reason, "f" + seedIndex);
  }

  public static StoredRun doesNotApply(String test, int seedIndex, String why) {
    return run(test, seedIndex, Outcome.SKIPPED, StoredRun.DOES_NOT_APPLY, why, "");
  }

  public static StoredRun crashed(String test, int seedIndex, String reason) {
    return run(test, seedIndex, Outcome.CRASHED, "PANIC", reason, "");
  }

  public static StoredRun withIdentity(GradingIdentity identity, StoredRun run) {
    return run(identity, run.key(), run.outcome(), run.kind(), run.reason(), run.hash());
  }

  public static StoredRun costing(long cpuMs, long rpcs, StoredRun run) {
    return new StoredRun(
        run.identity(),
        run.key(),
        run.isolation(),
        run.outcome(),
        run.kind(),
        run.reason(),
        run.firstWrong(),
        run.violationKind(),
        run.hash(),
        run.virtualMs(),
        rpcs,
        run.operations(),
        cpuMs,
        run.notes());
  }

  public static StoredRun onRaft(RaftImplementation raft, StoredRun run) {
    RunKey key = new RunKey(run.key().test(), raft, run.key().seedNumber());
    return run(run.identity(), key, run.outcome(), run.kind(), run.reason(), run.hash());
  }

  private static StoredRun run(
      String test, int seedIndex, Outcome outcome, String kind, String reason, String hash) {
    return run(
        IDENTITY, new RunKey(test, RaftImplementation.OWN, seedIndex), outcome, kind, reason, hash);
  }

  private static StoredRun run(
      GradingIdentity identity,
      RunKey key,
      Outcome outcome,
      String kind,
      String reason,
      String hash) {
    return new StoredRun(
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
