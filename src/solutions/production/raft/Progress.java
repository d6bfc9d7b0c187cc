package raft;

/** What a leader knows about one follower or learner. */
final class Progress {

  int nextIndex;
  int matchIndex;

  // The sequence numbers of the latest request, of the latest one that was more than an idle
  // heartbeat, and of the latest one that the follower has answered.
  int lastSent;
  int lastAwaited;
  int lastAnswered;

  // In ticks.
  long heartbeatDue;
  long heardAt;

  Progress(int nextIndex, long now) {
    this.nextIndex = nextIndex;
    heardAt = now; // a new leader gives everyone a full timeout to answer
  }

  /** While this holds, new entries and reads pile up, and then share one request. */
  boolean isAwaitingReply() {
    return lastAnswered < lastAwaited;
  }

  /** Replies can be reordered, so neither index moves back. */
  void onAccepted(int lastIndex) {
    matchIndex = Math.max(matchIndex, lastIndex);
    nextIndex = Math.max(nextIndex, lastIndex + 1);
  }

  void onRejected(int prevLogIndex, int conflictIndex) {
    boolean isCurrent = prevLogIndex == nextIndex - 1;
    if (isCurrent) {
      nextIndex = Math.max(conflictIndex, matchIndex + 1);
    }
  }
}
