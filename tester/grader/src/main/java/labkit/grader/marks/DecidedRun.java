package labkit.grader.marks;

import java.util.Comparator;
import java.util.Locale;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.runner.execution.Failure;

/**
 * A decided run.
 *
 * @param kind the kind of failure; empty if it has passed
 * @param reason the reason for the failure in one line
 * @param firstWrong what was wrong first; empty if unknown
 * @param hash hash of all events of the run; empty if it did not end
 */
public record DecidedRun(
    GradingIdentity of,
    RunKey key,
    Isolation isolation,
    Outcome outcome,
    String kind,
    String reason,
    String firstWrong,
    String hash,
    long virtualMs,
    long rpcs,
    long operations,
    long cpuMs) {

  /**
   * Hashes of what the runs of a submission depend on: its files, the plan's settings for runs, the
   * kit, and the key of the hidden seeds. Runs with other hashes do not count.
   */
  public record GradingIdentity(String submission, String plan, String kit, String key) {

    String difference(GradingIdentity other) {
      if (!submission.equals(other.submission)) {
        return "a different version of the submission";
      }
      if (!plan.equals(other.plan)) {
        return "a different plan";
      }
      return kit.equals(other.kit) ? "a different key" : "a different kit";
    }
  }

  /** Identifies a run of a submission; {@code k} is the number of its seed, from 1. */
  public record RunKey(String test, RaftChoice raft, int k) {}

  public enum Outcome {
    PASSED,
    FAILED,
    /** Its process ended with it or had to be killed. */
    CRASHED,
    /** The test could not set up its situation, so the run neither passed nor failed. */
    SKIPPED
  }

  /** A kind of failure that only the grader finds: the same seed gave different runs. */
  public static final String NOT_DETERMINISTIC = "NOT_DETERMINISTIC";

  /**
   * The kind of a {@link Outcome#SKIPPED} run. Format 1 stored such a run as a failure of this
   * kind. Those runs keep the scoring of format 1, so that stored grades do not change.
   */
  public static final String DOES_NOT_APPLY = "DOES_NOT_APPLY";

  /** An order that depends only on the runs, not on the files that they are in. */
  static final Comparator<DecidedRun> IN_ANY_ORDER =
      Comparator.comparing(DecidedRun::outcome)
          .thenComparing(DecidedRun::kind)
          .thenComparing(DecidedRun::reason)
          .thenComparing(DecidedRun::firstWrong)
          .thenComparing(DecidedRun::hash)
          .thenComparing(DecidedRun::isolation)
          .thenComparingLong(DecidedRun::virtualMs)
          .thenComparingLong(DecidedRun::rpcs)
          .thenComparingLong(DecidedRun::operations)
          .thenComparingLong(DecidedRun::cpuMs);

  public boolean hasPassed() {
    return outcome == Outcome.PASSED;
  }

  public boolean isSkipped() {
    return outcome == Outcome.SKIPPED;
  }

  public boolean hasFailed() {
    return !hasPassed() && !isSkipped();
  }

  /** Failures with the same likeness are one mistake. It has no numbers: seeds differ in them. */
  public String likeness() {
    return likeness(kind, firstWrong, reason);
  }

  public static String likeness(String kind, String firstWrong, String reason) {
    return kind.toLowerCase(Locale.ROOT)
        + " "
        + Failure.likeness(firstWrong.isEmpty() ? reason : firstWrong);
  }

  /** Whether both seem to be the same run. */
  public boolean isLike(DecidedRun other) {
    return outcome == other.outcome
        && hash.equals(other.hash)
        && (outcome != Outcome.CRASHED || likeness().equals(other.likeness()));
  }

  /** This run as a failure, because its seed does not determine it. */
  public DecidedRun notDeterministic(String why) {
    return new DecidedRun(
        of,
        key,
        isolation,
        Outcome.FAILED,
        NOT_DETERMINISTIC,
        why,
        "",
        "",
        virtualMs,
        rpcs,
        operations,
        cpuMs);
  }
}
