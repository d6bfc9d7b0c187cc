package labkit.timeline;

import java.util.Optional;

/**
 * The state of a server at some moment, as seen from outside: from its messages, from what its
 * service applied, and from what {@code getState} returned. Numbers are {@link
 * MessageFields#UNKNOWN} if they are unknown.
 *
 * @param votedFor the server that it voted for in its term
 * @param first index of the first entry of its log; unknown if the last index of its snapshot is
 * @param last index of the last entry of its log; one less than {@code first} if there is none
 * @param commit the highest index that it certainly knows to be committed: it said so as leader, or
 *     its service applied it
 * @param told the highest committed index that a leader has told it, limited to entries that it has
 * @param applied the highest index that its service applied
 * @param appliedBefore the same at its last crash, until its service applies something again; else
 *     unknown
 * @param isCutOff whether it cannot reach a majority
 * @param stateBytes the size of its last saved state
 */
public record ServerState(
    ServerRole role,
    int term,
    int votedFor,
    int first,
    int last,
    int commit,
    int told,
    int applied,
    int appliedBefore,
    boolean isCutOff,
    int stateBytes,
    int snapshotBytes) {

  /** Whether it was told a higher commit index than it certainly knows. */
  public boolean wasToldMore() {
    return told > Math.max(0, commit);
  }

  public boolean isLeader() {
    return role == ServerRole.LEADER;
  }

  public boolean isCandidate() {
    return role == ServerRole.CANDIDATE;
  }

  public boolean isDown() {
    return role == ServerRole.DOWN;
  }

  public boolean isSameRoleAs(ServerState other) {
    return role == other.role && term == other.term;
  }

  /**
   * The last entry that its snapshot covers: 0 without a snapshot; unknown if it has one and never
   * showed what that covers.
   */
  public int snapshot() {
    return first < 0 ? MessageFields.UNKNOWN : first - 1;
  }

  /** The same in words: {@code " up to 120"}; empty if it is unknown or there is no snapshot. */
  public String snapshotUpTo() {
    return snapshot() > 0 ? " through index " + snapshot() : "";
  }

  /** The role and term: {@code leader of t7}. */
  public String roleAndTerm() {
    return role.label() + RaftMessage.number(" of t", term, "");
  }

  /** What has changed in an election: a new candidate, a new leader, or a leader's end. */
  public Optional<String> electionSince(ServerState before) {
    if (isSameRoleAs(before) || isDown()) {
      return Optional.empty();
    }
    if (isCandidate() || isLeader()) {
      return Optional.of("becomes " + roleAndTerm());
    }
    return before.isLeader()
        ? Optional.of("is no longer " + before.roleAndTerm())
        : Optional.empty();
  }

  /** Every change of role except starts and crashes, which are events of their own. */
  public Optional<String> changeSince(ServerState before) {
    if (before.isDown() || isDown() || isSameRoleAs(before)) {
      return Optional.empty();
    }
    String change = electionSince(before).orElse("becomes " + roleAndTerm());
    return Optional.of(
        before.isCandidate() && role == ServerRole.FOLLOWER
            ? change + ", no longer " + before.roleAndTerm()
            : change);
  }
}
