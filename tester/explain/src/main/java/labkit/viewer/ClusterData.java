package labkit.viewer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.Harm;
import labkit.events.OneLine;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.report.Cause;
import labkit.timeline.LogCommands;
import labkit.timeline.LogTable;
import labkit.timeline.ServerRole;
import labkit.timeline.ServerState;
import labkit.timeline.Timeline;
import org.jspecify.annotations.Nullable;

/**
 * The JSON data for the cluster view, the part of a run's HTML page that draws the servers and
 * their logs at a chosen moment. Each {@code event} is an index into the run's events, which orders
 * changes that share a timestamp.
 *
 * @param logs the segments of all logs, by ID; each is serialized as an array, to save space
 * @param script null if the run is a test rather than a script
 * @param problem null if nothing is known to have gone wrong at a specific moment
 * @param areLogsReadable false if the solution's RPCs do not reveal what is in its logs
 */
public record ClusterData(
    List<History> servers,
    Map<Integer, LogTable.Segment> logs,
    List<Commands> commands,
    List<Partition> partitions,
    List<Reach> reaches,
    List<Step> steps,
    @Nullable ScriptOutline script,
    @Nullable Problem problem,
    boolean areLogsReadable) {

  /** One server's states, in order; {@code number} is its ID. Only Raft servers have a log. */
  public record History(int number, boolean hasLog, List<State> states) {}

  /**
   * A server's state from some event on. Numbers are -1 where they are unknown.
   *
   * @param vote the server that it voted for
   * @param snapshot the last index that its snapshot covers; 0 if it has no snapshot
   * @param log the ID of the log's last segment; -1 if it is empty
   * @param match a leader's matchIndex by follower; null for other roles
   */
  public record State(
      int event,
      long atMicros,
      ServerRole role,
      int term,
      int vote,
      int snapshot,
      int log,
      int commit,
      int applied,
      @Nullable Map<Integer, Integer> match) {

    static State of(int event, long atMicros, ServerState it) {
      return new State(
          event,
          atMicros,
          it.role(),
          it.term(),
          it.votedFor(),
          it.snapshotIndex(),
          it.log(),
          it.knownCommit(),
          it.applied(),
          it.isLeader() ? it.matchIndex() : null);
    }

    boolean hasSameRoleAndTerm(State other) {
      return role == other.role && term == other.term;
    }
  }

  /** The commands in a group's logs, from the event at which the group was created. */
  public record Commands(int group, int event, List<LogCommands.Entry> entries) {}

  /** A group's running servers, split into sides. Fewer than two sides means no partition. */
  public record Partition(int event, long atMicros, int group, List<List<Integer>> sides) {}

  /** The servers that a client can reach; null if it can reach all of them. */
  public record Reach(int event, long atMicros, int client, @Nullable List<Integer> servers) {}

  /**
   * A stop for the view's step buttons: the end of a script line, or a notable event of a test.
   *
   * @param event the last event of the step
   * @param atMicros when the step ended
   * @param line the script line, from 1; 0 for any other step
   * @param isSetting whether that line only configures the cluster
   * @param paused the servers that the script has paused by the end of the step
   */
  public record Step(
      int event,
      long atMicros,
      long startMicros,
      int line,
      String text,
      boolean isSetting,
      Set<Integer> paused) {}

  /**
   * The first thing that went wrong.
   *
   * @param label what kind of problem it is, such as {@code First violation}
   * @param indexes the log indexes involved
   * @param shard the shard involved; -1 if there is none
   * @param isEarlyCommit whether its servers wrongly treat those entries as committed
   * @param isFailure whether this is the test's failure itself, rather than an earlier cause
   */
  public record Problem(
      int event,
      long atMicros,
      String label,
      String headline,
      List<String> evidence,
      List<Integer> servers,
      List<Integer> indexes,
      int shard,
      boolean isEarlyCommit,
      boolean isFailure) {

    /** The violations in which a server treats an uncommitted entry as committed. */
    private static final Set<ViolationKind> EARLY_COMMITS =
        Set.of(
            ViolationKind.APPLIED_UNCOMMITTED,
            ViolationKind.COMMITTED_TOO_EARLY,
            ViolationKind.COMMITTED_OLD_TERM_ENTRY,
            ViolationKind.COMMITTED_WITH_STALE_REPLY,
            ViolationKind.COMMITTED_BEFORE_SENDING);

    private static final int MAX_INDEXES = 3;
    private static final int MAX_EVIDENCE_LINES = 4;
    private static final int MAX_TEXT_LENGTH = 600;

    static Problem of(Timeline timeline, Cause cause) {
      Optional<Violation> violation = cause.asViolation();
      // Show the logs just before a Log Matching violation. Once the follower has accepted the
      // request, its log is inferred to match the leader's, which hides the bug.
      boolean isHiddenAfterward =
          violation.filter(it -> it.kind() == ViolationKind.LOG_MATCHING).isPresent();
      return new Problem(
          timeline.indexAt(cause.nanos() - (isHiddenAfterward ? 1 : 0)),
          cause.nanos() / 1000,
          switch (cause.kind()) {
            case VIOLATION -> labelOf(violation.orElseThrow());
            case DEADLOCK -> "Deadlock";
            case EXCEPTION -> "Exception";
            case NOT_LINEARIZABLE, CONFLICT, APPLIED_ENTRY -> "First violation";
          },
          OneLine.of(cause.headline(), MAX_TEXT_LENGTH),
          cause.evidence().stream()
              .limit(MAX_EVIDENCE_LINES)
              .map(it -> OneLine.of(it, MAX_TEXT_LENGTH))
              .toList(),
          cause.servers(),
          cause.indexes().stream().limit(MAX_INDEXES).toList(),
          violation.map(Violation::shard).orElse(Violation.NO_SHARD),
          violation.map(Violation::kind).filter(EARLY_COMMITS::contains).isPresent(),
          /* isFailure= */ violation.isEmpty()
              && cause.kind() != Cause.Kind.CONFLICT
              && cause.kind() != Cause.Kind.APPLIED_ENTRY);
    }

    /** A label also stands alone in the list of steps, followed by the time at which it began. */
    private static String labelOf(Violation violation) {
      if (violation.certainty() != Violation.Certainty.OBSERVED) {
        return violation.certainty().heading;
      }
      return violation.harm() == Harm.TIME ? "Start of the slowness" : "Start of the hang";
    }
  }
}
