package labkit.grader.grades;

import com.google.gson.annotations.SerializedName;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import labkit.TestName;
import labkit.execution.Failure;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.sandbox.Isolation;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * One finished run of one test with one seed, stored as a line of the {@link RunJournal}.
 *
 * @param kind the kind of failure, such as {@code PANIC}; empty if the run passed
 * @param reason the failure message, in one line
 * @param firstWrong the first invariant violation, as an encoded {@link StoredViolation}; empty if
 *     unknown
 * @param violationKind the name of its {@code ViolationKind}; null if none was recorded
 * @param hash a hash of the run's events; empty if the run never reached its end
 * @param virtualMs the simulated time that the run took
 * @param operations the number of client operations that the test counted
 * @param notes null if the run failed or has none, so that other lines keep their old form
 */
public record StoredRun(
    @SerializedName("of") GradingIdentity identity,
    RunKey key,
    Isolation isolation,
    Outcome outcome,
    String kind,
    String reason,
    String firstWrong,
    @Nullable String violationKind,
    String hash,
    long virtualMs,
    long rpcs,
    long operations,
    long cpuMs,
    @Nullable List<RunNote> notes) {

  public StoredRun {
    notes = notes == null || notes.isEmpty() ? null : List.copyOf(notes);
  }

  /**
   * Hashes of everything that a run depends on: the submission's files, the plan's run settings,
   * the parts of the kit that the test uses, and the secret key from which hidden seeds are
   * derived. A stored run counts only if all four match.
   */
  public record GradingIdentity(String submission, String plan, String kit, String key) {}

  /**
   * Identifies one of a submission's runs by its test, its Raft (the student's or the kit's) and
   * its seed's number, counting from 1.
   */
  public record RunKey(String test, RaftImplementation raft, @SerializedName("k") int seedNumber) {}

  public enum Outcome {
    PASSED,
    FAILED,
    /** The worker process died or had to be killed. */
    CRASHED,
    /** Neither passed nor failed: the solution never reached the state that the test checks. */
    SKIPPED
  }

  private static final int REPLAY_HASH_LENGTH = 6;

  /** The failure kind for a seed that produced different runs. */
  public static final String NOT_DETERMINISTIC = "NOT_DETERMINISTIC";

  /** The kind of a {@link Outcome#SKIPPED} run. */
  public static final String DOES_NOT_APPLY = "DOES_NOT_APPLY";

  /** Orders runs by content, so that results do not depend on which journal holds which run. */
  static final Comparator<StoredRun> CANONICAL_ORDER =
      Comparator.comparing(StoredRun::outcome)
          .thenComparing(StoredRun::kind)
          .thenComparing(StoredRun::reason)
          .thenComparing(StoredRun::firstWrong)
          .thenComparing(StoredRun::hash)
          .thenComparing(run -> run.allNotes().toString())
          .thenComparing(StoredRun::isolation)
          .thenComparingLong(StoredRun::virtualMs)
          .thenComparingLong(StoredRun::rpcs)
          .thenComparingLong(StoredRun::operations)
          .thenComparingLong(StoredRun::cpuMs);

  public List<RunNote> allNotes() {
    return notes == null ? List.of() : notes;
  }

  public boolean hasPassed() {
    return outcome == Outcome.PASSED;
  }

  public boolean isSkipped() {
    return outcome == Outcome.SKIPPED;
  }

  public boolean hasFailed() {
    return !hasPassed() && !isSkipped();
  }

  /** Failures with the same key count as one bug. The key omits numbers, which vary by seed. */
  public String groupingKey() {
    return groupingKey(kind, firstWrong, reason);
  }

  static String groupingKey(String kind, String firstWrong, String reason) {
    return kind.toLowerCase(Locale.ROOT)
        + " "
        + Failure.groupingKey(firstWrong.isEmpty() ? reason : firstWrong);
  }

  /** Whether both have the same outcome and events, as two runs of one seed should. */
  public boolean agreesWith(StoredRun other) {
    return outcome == other.outcome
        && hash.equals(other.hash)
        && (outcome != Outcome.CRASHED || groupingKey().equals(other.groupingKey()));
  }

  /**
   * The make variable with which a replay notices that it is another run. Empty for an exploration,
   * whose replay searches further, and for a run that has no valid hash.
   */
  public String hashVariable() {
    return !TestName.of(key.test()).isExploration()
            && hash.matches("[0-9a-f]+") // a worker supplies it, and it goes into a shell command
        ? "HASH=" + StringUtils.left(hash, REPLAY_HASH_LENGTH)
        : "";
  }

  public StoredRun asNondeterministic(String why) {
    return new StoredRun(
        identity,
        key,
        isolation,
        Outcome.FAILED,
        NOT_DETERMINISTIC,
        why,
        "",
        null,
        "",
        virtualMs,
        rpcs,
        operations,
        cpuMs,
        /* notes= */ null);
  }
}
