package labkit.monitors.facts;

import static labkit.events.Assumption.FIXED_MEMBERSHIP;

import java.util.HashSet;
import labkit.events.Plurals;
import labkit.monitors.facts.Monitor.ServerTerm;

/**
 * The part of {@link FactsUpdater} that infers the servers' state from Raft's RPCs. Sender and
 * receiver always refer to the request, even while its reply is being handled.
 */
final class FactsFromMessages {

  /** An unknown snapshot index, treated as the highest possible. Adding 1 does not overflow. */
  private static final int ANY_INDEX = Integer.MAX_VALUE - 1;

  private final ClusterFacts facts;
  private boolean hasSeenPrevLogIndex;
  private boolean hasSeenEntriesPersisted;

  /** Whether any server has acknowledged new entries before they left a mark on its disk. */
  private boolean hasSeenEarlyAck;

  FactsFromMessages(ClusterFacts facts) {
    this.facts = facts;
  }

  // ---- Requests

  /** Learns a leader's log from its request. Runs before the monitors see the request. */
  void learnLeaderLog(RaftExchange rpc, ServerFacts leader) {
    leader.becomeLeader(rpc.term);
    facts.leadersByTerm.putIfAbsent(rpc.term, leader.id);
    facts.canReadEntries |= rpc.hasEntryList && rpc.prevLogIndex >= 0;
    if (rpc.prevLogIndex >= 0 && !hasSeenPrevLogIndex) {
      hasSeenPrevLogIndex = true;
      facts.areIndicesOneBased = rpc.prevLogIndex == 0; // the first index is 1, as in the paper
    }
    if (rpc.term == leader.leadership.term && rpc.hasKnownEntries()) {
      for (int i = rpc.prevLogIndex; i <= rpc.lastCoveredIndex(); i++) {
        leader.leadership.learnEntry(rpc, i);
      }
    }
  }

  void onRequestSent(RaftExchange rpc, ServerFacts sender) {
    sender.maxTermSent = Math.max(sender.maxTermSent, rpc.term);
    sender.mayHaveUnseenTerm = false; // the request reveals its term
    if (rpc.isRequestVote()) {
      sender.ownVoteRequests.add(rpc);
      sender.campaignTerms.add(rpc.term);
      sender.onOpenTerm(rpc.term);
      if (rpc.term > sender.termBeforeRestart) {
        sender.onLogShown(rpc.lastIndex);
      }
      // A RequestVote reveals the log's length, unless the log may have grown since it was built.
      // A winner may append before it sends anything.
      boolean describesCurrentLog =
          rpc.term > sender.logLengthBoundTerm
              && rpc.term > sender.leadership.term
              && rpc.term > sender.lastWonTerm;
      if (rpc.lastIndex >= 0 && describesCurrentLog) {
        sender.logLengthBound = rpc.lastIndex;
        sender.isLogLengthBounded = true;
        sender.unansweredLeaderRpcs.forEach(
            unanswered -> unanswered.receiverLogLengthBound = rpc.lastIndex);
      }
      return;
    }
    sender.isLogLengthBounded = false; // a leader may append entries at any time
    if (rpc.to != sender.id) {
      sender.maxIndexSentTo.merge(
          rpc.to,
          rpc.lastCoveredIndex() < 0 ? Integer.MAX_VALUE : rpc.lastCoveredIndex(),
          Math::max);
    }
    if (sender.maxTermFromLeaders <= rpc.term) {
      sender.log.learn(rpc, facts.eventNumber(), /* asLeader= */ true);
    }
    if (rpc.isSnapshot()) {
      sender.snapshot.onInstallSent(rpc.lastIndex);
    }
    if (rpc.term == sender.leadership.term && rpc.leaderCommit > 0) {
      if (!facts.assumes(FIXED_MEMBERSHIP)) { // the quorum is unknown, so take the leader's word
        sender.legalCommitIndex = Math.max(sender.legalCommitIndex, rpc.leaderCommit);
      }
      facts.committed.add(sender, Math.min(rpc.leaderCommit, sender.maxLegalCommitIndex()));
    }
  }

  /** Stores in a request what was known about its receiver just before the delivery. */
  void recordReceiverState(RaftExchange rpc, ServerFacts receiver) {
    rpc.deliveryEventNumber = facts.eventNumber();
    rpc.delivery = facts.event();
    rpc.receiverIncarnation = receiver.incarnation;
    rpc.receiverMaxRepliedTerm = receiver.maxReplyTerm;
    rpc.receiverLastApplied = receiver.lastApplied;
    rpc.receiverSaveCountAtDelivery = receiver.saveCount;
    rpc.receiverStateBytes = receiver.savedState.stateBytes();
    receiver.saveCountWhenTermSeen.putIfAbsent(rpc.term, receiver.saveCount);
    if (rpc.isRequestVote()) {
      rpc.firstVoteRequest =
          receiver.voteRequests.computeIfAbsent(new ServerTerm(rpc.from, rpc.term), _ -> rpc);
    }
    if (rpc.hasKnownEntries() && rpc.from != receiver.id) {
      noteMissingCurrentTermEntries(rpc, receiver);
    }
    if (rpc.isAppend() && rpc.entryCount() > 0 && receiver.isLogLengthBounded) {
      rpc.hasNewEntries |= rpc.lastCoveredIndex() > receiver.logLengthBound;
    }
    if (rpc.isAppend()
        && rpc.prevLogIndex >= 0
        && facts.areIndicesOneBased
        && receiver.unansweredLeaderRpcs.isEmpty()) {
      noteLogMismatch(rpc, receiver);
    }
  }

  /** Records why the receiver must reject the request, if its log certainly does not match. */
  private static void noteLogMismatch(RaftExchange rpc, ServerFacts receiver) {
    int term = receiver.log.termAt(rpc.prevLogIndex);
    if (term > 0
        && rpc.prevLogTerm >= 0
        && term != rpc.prevLogTerm
        && rpc.prevLogIndex > receiver.maxApplied) {
      rpc.reasonToReject =
          "the follower's entry %d is from term %d".formatted(rpc.prevLogIndex, term);
    } else if (receiver.isLogLengthBounded && rpc.prevLogIndex > receiver.logLengthBound) {
      rpc.reasonToReject =
          "the follower's log has only " + Plurals.entries(receiver.logLengthBound);
    }
  }

  /**
   * Only a term's leader creates that term's entries, so the receiver certainly lacks any that this
   * leader has not delivered.
   */
  private void noteMissingCurrentTermEntries(RaftExchange rpc, ServerFacts receiver) {
    boolean areAllRpcsRecognized = !facts.hasUnrecognizedRpcs;
    if (areAllRpcsRecognized
        && rpc.prevLogTerm == rpc.term
        && receiver.neverReceived(rpc.term, rpc.prevLogIndex)) {
      rpc.reasonToReject = "the leader never sent it entry %d".formatted(rpc.prevLogIndex);
    }
    if (rpc.entryCount() > 0
        && rpc.termAt(rpc.lastCoveredIndex()) == rpc.term
        && receiver.neverReceived(rpc.term, rpc.lastCoveredIndex())) {
      receiver.newestEntryTerm = rpc.term;
      receiver.newestEntryIndex = rpc.lastCoveredIndex();
      rpc.hasNewEntries = areAllRpcsRecognized;
    }
  }

  /** An RPC that is not in the Raft paper may have changed the receiver's log in any way. */
  void onCustomRpcDelivered(ServerFacts receiver) {
    receiver.log.forgetFrom(1);
    receiver.isLogLengthBounded = false;
    receiver.maxSnapshotReceived = ANY_INDEX;
  }

  void onRequestDelivered(RaftExchange rpc, ServerFacts receiver) {
    if (!rpc.isFromLeader()) {
      return;
    }
    receiver.unansweredLeaderRpcs.add(rpc);
    receiver.deliveredEntries.add(rpc);
    if (rpc.isAppend()) {
      receiver.onAppendDelivered(rpc);
    }
    rpc.receiverLogLengthBound = receiver.logLengthBound;
    rpc.receiverLeaderRpcCount = ++receiver.leaderRpcsReceived;
    receiver.maxTermFromLeaders = Math.max(receiver.maxTermFromLeaders, rpc.term);
    if (rpc.isSnapshotChunk() || rpc.lacksLogFields) {
      return;
    }
    if (rpc.lastCoveredIndex() < 0) {
      receiver.isLogLengthBounded = false;
    } else {
      receiver.logLengthBound = Math.max(receiver.logLengthBound, rpc.lastCoveredIndex());
      receiver.logLengthBoundTerm = Math.max(receiver.logLengthBoundTerm, rpc.term);
    }
    if (rpc.isSnapshot()) {
      onSnapshotDelivered(rpc, receiver);
    } else if (!rpc.hasStaleTerm()) {
      forgetOverwritableEntries(rpc, receiver);
    }
  }

  private static void forgetOverwritableEntries(RaftExchange rpc, ServerFacts receiver) {
    if (rpc.hasKnownEntries()) {
      rpc.endsBeforeReceiverLog |= rpc.lastCoveredIndex() < receiver.log.lastIndex();
      receiver.log.forgetConflicting(rpc);
    } else {
      receiver.log.forgetFrom(1);
    }
  }

  private void onSnapshotDelivered(RaftExchange rpc, ServerFacts receiver) {
    receiver.snapshot.onInstallDelivered(rpc.lastIndex);
    receiver.lastInstallSnapshot = rpc;
    rpc.hasNewEntries = rpc.lastIndex > receiver.legalCommitIndex;
    receiver.maxSnapshotReceived =
        rpc.lastIndex < 0 ? ANY_INDEX : Math.max(receiver.maxSnapshotReceived, rpc.lastIndex);
    if (rpc.lastIndex < 0) {
      receiver.log.forgetFrom(1); // the snapshot may replace any of it
    }
    if (rpc.lastIndex >= 0 && receiver.log.termAt(rpc.lastIndex) != rpc.lastTerm) {
      rpc.replacesLog =
          receiver.log.termAt(rpc.lastIndex) > 0
              && receiver.unansweredLeaderRpcs.size() == 1
              && rpc.lastIndex > receiver.maxApplied
              && rpc.lastIndex == receiver.maxSnapshotReceived; // no newer snapshot came first
      receiver.log.forgetFrom(rpc.lastIndex);
    }
  }

  // ---- Replies

  /** Notes what a request did to the disk. Runs before the monitors see the reply. */
  void recordEffect(RaftExchange rpc, ServerFacts receiver) {
    int growthBytes = receiver.savedState.stateBytes() - rpc.receiverStateBytes;
    boolean hasTruncated =
        growthBytes < -SavedState.TERM_AND_VOTE_BYTES
            && receiver.unansweredLeaderRpcs.isEmpty()
            && receiver.isLatestLeaderRpc(rpc)
            && receiver.latestSnapshot().stream()
                .allMatch(it -> it.eventNumber() < rpc.deliveryEventNumber);
    if (hasTruncated && rpc.isRejectedForLogMismatch()) {
      receiver.truncatingRejection = rpc;
    } else if (hasTruncated && rpc.endsBeforeReceiverLog && rpc.isAccepted()) {
      receiver.truncatingShortAppend = rpc;
    }
    if (!rpc.hasKnownEntries() || !rpc.isAccepted()) {
      rpc.seemsUnstored = rpc.isSnapshot() && growthBytes == 0;
      return;
    }
    boolean hasSaved = receiver.saveCount > rpc.receiverSaveCountAtDelivery;
    hasSeenEarlyAck |= rpc.hasNewEntries && growthBytes == 0;
    // A request from a new term may be saved only for the sake of that term.
    hasSeenEntriesPersisted |=
        rpc.hasNewEntries && growthBytes > 0 && rpc.term == rpc.receiverMaxRepliedTerm;
    rpc.startsInsideSnapshot = rpc.prevLogIndex < receiver.savedSnapshotIndex();
    rpc.seemsUnstored =
        hasSeenEntriesPersisted
            && (rpc.startsInsideSnapshot
                ? Math.abs(growthBytes) <= SavedState.TERM_AND_VOTE_BYTES
                : rpc.hasNewEntries && !hasSaved);
  }

  void onReplySent(RaftExchange rpc, ServerFacts receiver) {
    facts.canReadVoteGranted |= rpc.isRequestVote() && rpc.hasReadableResult();
    facts.canReadSuccess |= rpc.isAppend() && rpc.hasReadableResult();
    facts.hasPartialAcks |= rpc.isPartlyAccepted();
    int term = rpc.replyTerm();
    receiver.maxReplyTerm = Math.max(receiver.maxReplyTerm, term);
    receiver.maxTermSent = Math.max(receiver.maxTermSent, term);
    receiver.saveCountAtLastReply =
        Math.max(receiver.saveCountAtLastReply, rpc.receiverSaveCountAtDelivery);
    receiver.mayHaveUnseenTerm = false;
    if (rpc.isVoteGranted()) {
      receiver.maxTermSent = Math.max(receiver.maxTermSent, rpc.term);
      receiver.onOpenTerm(rpc.term);
    } else if (term >= 0) {
      receiver.onOpenTerm(term + 1);
    }
    // A rejected request added no entries. Restore the bound, unless another has arrived since.
    if (rpc.isRejectedAsStale() && receiver.isLatestLeaderRpc(rpc)) {
      receiver.logLengthBound = rpc.receiverLogLengthBound;
    }
    if (rpc.isAppend() && rpc.isAccepted()) {
      // If this solution replies first, a save since the delivery may have been for something else.
      if (rpc.entryCount() > 0
          && (hasSeenEarlyAck || rpc.receiverSaveCountAtDelivery == receiver.saveCount)) {
        receiver.saveCountAtUnpersistedAck = receiver.saveCount;
      }
      if (rpc.hasStaleTerm()) {
        forgetOverwritableEntries(rpc, receiver);
      }
      // A later leader's request, even an unanswered one, may have overwritten these entries.
      if (receiver.maxTermFromLeaders <= rpc.term) {
        receiver.log.learn(rpc, facts.eventNumber(), /* asLeader= */ false);
      }
      if (rpc.endsBeforeReceiverLog) {
        // A common bug is to truncate the log after such a short AppendEntries.
        receiver.shortAppendEventNumber = facts.eventNumber() + 1; // after this acknowledgment
        receiver.shortAppendLastIndex = rpc.lastCoveredIndex();
      }
      receiver.onAppendAccepted(rpc);
    }
    if (rpc.isSnapshot()) {
      receiver.snapshot.onInstallAnswered(rpc.lastIndex);
    }
    if (rpc.isSnapshot() && rpc.isAccepted()) {
      receiver.legalCommitIndex = Math.max(receiver.legalCommitIndex, rpc.lastIndex);
      if (rpc.replacesLog && term >= 0 && receiver.isLatestLeaderRpc(rpc)) {
        receiver.logLengthBound = rpc.lastIndex;
        receiver.isLogLengthBounded = true;
      }
    }
  }

  void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
    if (rpc.replyTerm() > 0) {
      sender.saveCountWhenTermSeen.putIfAbsent(rpc.replyTerm(), sender.saveCount);
    }
    if (rpc.isVoteGrantedInTerm()) {
      sender.votes.computeIfAbsent(rpc.term, _ -> new HashSet<>()).add(rpc.to);
      if (sender.voters(rpc.term).size() >= facts.majority() || !facts.assumes(FIXED_MEMBERSHIP)) {
        sender.isLogLengthBounded = false; // it may be leader now and append commands
        sender.lastWonTerm = Math.max(sender.lastWonTerm, rpc.term);
      }
      if (rpc.term < sender.maxTermSent) {
        sender.lateVote = new ServerFacts.LateVote(rpc.term, sender.maxTermSent);
      }
    }
    if (rpc.isFromLeader() && rpc.term != sender.leadership.term && rpc.isAccepted()) {
      sender.leadership.lastStaleAck = rpc;
    } else if (rpc.isFromLeader() && rpc.isAccepted() && rpc.lastCoveredIndex() < 0) {
      sender.legalCommitIndex = Integer.MAX_VALUE; // unknown: allow any commit
    } else if (rpc.to != sender.id // the leader always counts itself
        && rpc.isFromLeader()
        && (rpc.isAccepted() || rpc.isRejectedForLogMismatch())) {
      int matched =
          Math.max(rpc.isAccepted() ? rpc.lastCoveredIndex() : 0, lastMatchingIndex(rpc, sender));
      if (sender.leadership.advanceMatchIndex(rpc.to, matched) && facts.assumes(FIXED_MEMBERSHIP)) {
        advanceLegalCommitIndex(sender);
      }
    }
  }

  /**
   * The highest matching index that the reply could have reported. The leader may raise the
   * follower's matchIndex that far, even if the request ended earlier.
   */
  private int lastMatchingIndex(RaftExchange rpc, ServerFacts leader) {
    ServerFacts follower = facts.server(rpc.to);
    int index = Math.min(rpc.maxIndexInReply(), follower.log.lastIndex());
    while (index > 0
        && (follower.log.termAt(index) <= 0
            || follower.log.termAt(index) != leader.leadership.termAt(index))) {
      index--;
    }
    return index;
  }

  /**
   * Raises the highest commit index that the leader may legally have, to the last entry from its
   * term that a majority has (§5.3, §5.4.2). With an even number of servers, half is enough,
   * because every voting majority overlaps that half.
   */
  private void advanceLegalCommitIndex(ServerFacts leader) {
    Leadership leadership = leader.leadership;
    leadership.majorityIndex =
        Math.max(leadership.majorityIndex, leadership.lastIndexHeldBy(facts.majority()));
    int index = leadership.lastIndexHeldBy(Math.max(2, (facts.serverCount() + 1) / 2));
    int term = leadership.termAt(index);
    if (index > 0 && term == leadership.term) {
      facts.committed.add(leader, index);
    }
    if (index > leader.legalCommitIndex && (term == leadership.term || term < 0)) {
      leader.legalCommitIndex = index;
    }
  }
}
