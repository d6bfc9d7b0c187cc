package labkit.events;

/**
 * What a {@link ViolationKind}'s headline says that the solution did, or failed to do. A report's
 * suspect lines start from the execution that did it, or that should have. The actor is the first
 * of the violation's servers.
 */
public enum Act {

  // ---- What Raft did

  CAMPAIGNED,
  /** Started an election, although it had a leader. */
  TIMED_OUT,
  /** Granted or denied a vote. */
  VOTED,
  BECAME_LEADER,
  STEPPED_DOWN,
  CHANGED_TERM,
  /** Sent an AppendEntries, an InstallSnapshot or another of a leader's requests. */
  SENT,
  /** Kept sending such requests. */
  RESENT,
  /** Accepted or rejected an AppendEntries. */
  ANSWERED_LEADER,
  /** Returned from start() without appending the command. */
  REJECTED_COMMAND,
  /** Removed, replaced or kept entries. */
  CHANGED_LOG,
  /** Took or installed a snapshot. */
  COMPACTED,
  COMMITTED,
  /** Delivered an entry or a snapshot to the service. */
  APPLIED,
  SAVED,
  RESTARTED,
  THREW,

  // ---- What Raft failed to do

  DID_NOT_CAMPAIGN,
  DID_NOT_BECOME_LEADER,
  /** The group as a whole, so there may be no actor. */
  DID_NOT_ELECT,
  DID_NOT_ADOPT_TERM,
  DID_NOT_STEP_DOWN,
  DID_NOT_SEND,
  /** Did not move a follower's nextIndex in response to its replies. */
  DID_NOT_ADVANCE,
  DID_NOT_STORE,
  DID_NOT_SAVE,
  DID_NOT_COMMIT,
  DID_NOT_APPLY,
  /** An RPC handler is blocked. */
  DID_NOT_RETURN,

  // ---- The same, if only the outcome is known. The rerun finds the stage at which it stopped.

  /** No server accepted a command. */
  DID_NOT_ACCEPT,
  /** Too few servers applied the command that a leader had accepted last. */
  DID_NOT_AGREE,
  /** A follower lags behind its leader, which is the second server. */
  DID_NOT_CATCH_UP,

  // ---- What the layers above Raft did

  /** Sent a request or a reply, or returned a result. */
  ANSWERED,
  /** The same, from a state that a restart or a snapshot had given it. */
  ANSWERED_AFTER_RECOVERY,
  /** Returned WrongLeader from submit(). */
  REFUSED,
  TOOK_SNAPSHOT,
  /** A group replied to a freeze with a shard's data. */
  HANDED_OVER_SHARD,
  /** A group answered a freeze, an install or a delete. */
  MOVED_SHARD,
  /** A clerk keeps sending the same request. */
  RETRIED,

  // ---- What they failed to do

  DID_NOT_REPLY,
  /** Did not pass a waiting call's request to start(). */
  DID_NOT_START,
  /** Left a call waiting when start() gave its index to another. */
  DID_NOT_RELEASE,
  /** Left a call waiting when a snapshot covered its index. */
  DID_NOT_RELEASE_COVERED,
  DID_NOT_EXECUTE,
  DID_NOT_RESTORE,
  DID_NOT_TAKE_SNAPSHOT,
  /** A controller left a move unfinished. */
  DID_NOT_MOVE_SHARD,

  /** The headline describes a duration or bad luck, rather than anything that one execution did. */
  NONE
}
