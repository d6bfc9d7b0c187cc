package raft;

import java.util.List;

/** The arguments and results of Raft's RPCs. Each carries its sender's term, except a pre-vote. */
sealed interface Message {

  int term();

  sealed interface Request extends Message {}

  sealed interface Reply extends Message {}

  /** In a pre-vote, {@code term} is the term that the sender would start, and nobody adopts it. */
  record RequestVote(int term, int candidateId, int lastLogIndex, int lastLogTerm, boolean preVote)
      implements Request {}

  record VoteReply(int term, boolean voteGranted) implements Reply {}

  record AppendEntries(
      int term, int prevLogIndex, int prevLogTerm, List<Log.Entry> entries, int leaderCommit)
      implements Request {

    int lastIndex() {
      return prevLogIndex + entries.size();
    }
  }

  /** After a rejection, {@code conflictIndex} is where the leader should try next. */
  record AppendReply(int term, boolean success, int conflictIndex) implements Reply {}

  /** The service's data says nothing about membership, so the configuration travels beside it. */
  record InstallSnapshot(
      int term,
      int lastIncludedIndex,
      int lastIncludedTerm,
      Configuration configuration,
      byte[] data)
      implements Request {}

  /** Tells the target of a leadership transfer to start an election. */
  record TimeoutNow(int term) implements Request {}

  record TermReply(int term) implements Reply {}
}
