package labkit.timeline;

import java.util.Map;
import java.util.Optional;
import labkit.messages.MessageFields;
import labkit.messages.RaftMessage;

/**
 * A server's state at some moment, inferred from its messages, from what its service applied and
 * from {@code getState}. Numbers are {@link MessageFields#UNKNOWN} if they are unknown.
 *
 * @param snapshotIndex the last index in its snapshot; 0 if it has no snapshot
 * @param lastIndex the last index in its log; {@code snapshotIndex} if the log is empty
 * @param knownCommit a lower bound on its commitIndex: the highest index that it has applied, put
 *     in a snapshot, or sent as leaderCommit
 * @param receivedLeaderCommit the highest leaderCommit in an AppendEntries that it accepted, capped
 *     at that request's last index
 * @param appliedBeforeCrash its applied index at its last crash, until it applies something again
 * @param log the ID of its log in the run's {@link LogTable}: the entries that are certainly in it,
 *     after its snapshot
 * @param matchIndex as leader, the highest index that each follower has acknowledged
 * @param isCutOff whether it is running, but a partition separates it from the majority
 * @param isSnapshotObserved whether a call or a message has shown its snapshot's last index
 */
public record ServerState(
    ServerRole role,
    int term,
    int votedFor,
    int snapshotIndex,
    int lastIndex,
    int knownCommit,
    int receivedLeaderCommit,
    int applied,
    int appliedBeforeCrash,
    int log,
    Map<Integer, Integer> matchIndex,
    boolean isCutOff,
    boolean isSnapshotObserved) {

  public boolean isLeader() {
    return role == ServerRole.LEADER;
  }

  public boolean isCandidate() {
    return role == ServerRole.CANDIDATE;
  }

  public boolean isDown() {
    return role == ServerRole.DOWN;
  }

  public boolean hasSameRoleAndTerm(ServerState other) {
    return role == other.role && term == other.term;
  }

  /** Returns {@code " through index 120"}, or an empty string if there is no known snapshot. */
  public String describeSnapshot() {
    String through = isSnapshotObserved ? " through index " : " through inferred index ";
    return snapshotIndex > 0 ? through + snapshotIndex : "";
  }

  /** The role and term: {@code leader of t7}. */
  public String roleAndTerm() {
    return role.label() + RaftMessage.formatIfKnown(" of t", term, "");
  }

  /** Describes becoming a candidate, becoming leader or stepping down, if that happened. */
  public Optional<String> describeElectionSince(ServerState before) {
    if (hasSameRoleAndTerm(before) || isDown()) {
      return Optional.empty();
    }
    if (isCandidate() || isLeader()) {
      return Optional.of("becomes " + roleAndTerm());
    }
    return before.isLeader()
        ? Optional.of("is no longer " + before.roleAndTerm())
        : Optional.empty();
  }

  /** Describes a change of role or term, other than a start or crash, which has its own event. */
  public Optional<String> describeChangeSince(ServerState before) {
    if (before.isDown() || isDown() || hasSameRoleAndTerm(before)) {
      return Optional.empty();
    }
    String change = describeElectionSince(before).orElse("becomes " + roleAndTerm());
    return Optional.of(
        before.isCandidate() && role == ServerRole.FOLLOWER
            ? change + ", no longer " + before.roleAndTerm()
            : change);
  }
}
