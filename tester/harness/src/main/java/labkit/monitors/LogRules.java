package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.Plurals;
import labkit.events.ViolationKind;
import labkit.monitors.facts.AnnouncedCommits;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KnownLog;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Invariants on which entries a log must contain and keep, and on when they are committed. */
final class LogRules {

  private LogRules() {}

  /**
   * A server accepts entries only if its log has prevLogTerm at prevLogIndex (Figure 2), which
   * gives Log Matching (Figure 3). If its reply has a matchIndex, the logs match that far too.
   *
   * <p>Misses a wrong acceptance if the receiver's log is unknown, as it is after leading, or if it
   * is handling two requests from leaders at once.
   */
  static final class LogMatching extends Monitor {

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      // A request that has arrived since this one may have made the logs match.
      if (rpc.reasonToReject() != null
          && rpc.isAppend()
          && rpc.isAccepted()
          && receiver.isLatestLeaderRpc(rpc)) {
        reportViolation(receiver, ViolationKind.LOG_MATCHING)
            .involvingEntries(rpc.prevLogIndex)
            .because(
                "S%d, leader of term %d, sent prevLogIndex %d and prevLogTerm %d, but %s",
                rpc.from, rpc.term, rpc.prevLogIndex, rpc.prevLogTerm, rpc.reasonToReject());
      } else if (rpc.hasKnownEntries() && rpc.isAccepted()) {
        checkMatchIndex(rpc, receiver);
      }
    }

    private void checkMatchIndex(RaftExchange rpc, ServerFacts follower) {
      int index = rpc.matchIndexBeyondRequest();
      if (index <= follower.maxCompactableIndex()
          || !follower.log.hadEntryBefore(index, rpc.deliveryEventNumber())) {
        return;
      }
      ServerFacts leader = facts.server(rpc.from);
      int term = follower.log.termAt(index);
      int leadersTerm =
          leader.leadership().term == rpc.term
              ? leader.leadership().termAt(index)
              : KnownLog.UNKNOWN;
      if (leadersTerm > 0 ? leadersTerm != term : facts.cannotHaveEntry(leader, index, term)) {
        reportViolation(follower, ViolationKind.WRONG_MATCH_INDEX, index)
            .because(
                "that entry is from term %d, and S%d's AppendEntries for term %d ended at index %d",
                term, rpc.from, rpc.term, rpc.lastCoveredIndex());
      }
    }
  }

  /**
   * An acknowledged entry stays in the log, even across restarts, until a leader sends a
   * conflicting one (§5.3, Figure 2). Misses a lost entry that no later message mentions.
   */
  static final class AcknowledgedEntries extends Monitor {

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isRequestVote()) {
        checkVoteRequest(rpc, from);
      } else if (rpc.hasKnownEntries()) {
        checkSentEntries(rpc, from);
      }
    }

    private void checkVoteRequest(RaftExchange rpc, ServerFacts from) {
      int index = from.log.lastIndex();
      // Skip entries that may have arrived after the server built this RequestVote.
      while (index > 0 && from.log.firstSeenInTerm(index) >= rpc.term) {
        index--;
      }
      int term = from.log.termAt(index);
      boolean hasLogFields = rpc.lastIndex >= 0 && rpc.lastTerm >= 0;
      boolean mayBeCompacted = index <= from.maxSnapshotReceived();
      if (!mayBeCompacted && term > 0 && hasLogFields && rpc.isCandidateBehind(index, term)) {
        reportLoss(
            from,
            index,
            rpc.lastIndex,
            rpc.lastTerm,
            "its RequestVote for term %d says its log ends at index %d (term %d)"
                .formatted(rpc.term, rpc.lastIndex, rpc.lastTerm));
      }
    }

    private void checkSentEntries(RaftExchange rpc, ServerFacts from) {
      for (int i = rpc.prevLogIndex; i <= rpc.lastCoveredIndex(); i++) {
        int term = from.log.termAt(i);
        if (term > 0
            && rpc.termAt(i) > 0
            && rpc.termAt(i) != term
            && from.log.firstSeenInTerm(i) < rpc.term) {
          reportLoss(
              from,
              i,
              i,
              rpc.termAt(i),
              "as leader of term %d, it sends an entry from term %d at that index"
                  .formatted(rpc.term, rpc.termAt(i)));
          return;
        }
      }
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      if (rpc.isRejectedForLogMismatch()
          && rpc.prevLogIndex > receiver.maxCompactableIndex()
          && rpc.replyTerm() >= 0
          && facts.areIndicesOneBased()
          && receiver.log.hadEntryBefore(rpc.prevLogIndex, rpc.deliveryEventNumber())
          && receiver.log.termAt(rpc.prevLogIndex) == rpc.prevLogTerm) {
        reportLoss(
            receiver,
            rpc.prevLogIndex,
            0,
            KnownLog.UNKNOWN,
            "in term %d, it rejects an AppendEntries that follows that entry".formatted(rpc.term));
      }
    }

    /**
     * Reports that the server no longer has the acknowledged entry at {@code index}.
     *
     * @param shownIndex the index of an entry that the message shows the server to have, or 0
     * @param shownTerm that entry's term, or -1 if unknown
     * @param contradiction describes the message that revealed the loss
     */
    private void reportLoss(
        ServerFacts server, int index, int shownIndex, int shownTerm, String contradiction) {
      Optional<Evidence> wrongTerm =
          new EntryTrace(server, shownIndex)
              .blameSnapshotTerm(shownTerm, server.log.termAt(shownIndex));
      if (wrongTerm.isPresent()) {
        reportViolation(wrongTerm.get());
        return;
      }
      boolean keptConflictingEntry =
          shownIndex >= index && server.log.wasEntryReplaced(shownIndex, shownTerm);
      Evidence evidence =
          keptConflictingEntry
              ? evidenceAbout(server, ViolationKind.KEPT_CONFLICTING_ENTRY, shownIndex, shownTerm)
              : new EntryTrace(server, index).blameLoss();
      reportViolation(evidence)
          .because(
              "it acknowledged entry %d (term %d) during term %d, but at %s, %s",
              index,
              server.log.termAt(index),
              server.log.firstSeenInTerm(index),
              LogLine.seconds(facts.nowNanos()),
              contradiction);
    }
  }

  /**
   * Leader Append-Only (Figure 3): a leader always sends the same entry for an index, and {@code
   * start()} returns each index only once.
   *
   * <p>Sees only entries that the leader sends. Commands are compared only if they are in a field
   * named command, or in the entry's only field besides term and index.
   */
  static final class LeaderAppendOnly extends Monitor {

    private final Map<ServerTerm, Set<Integer>> indexesFromStart = new HashMap<>();

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.overwrittenIndex() >= 0) {
        int index = rpc.overwrittenIndex();
        Evidence fallback =
            evidenceAbout(from, ViolationKind.LEADER_OVERWROTE_LOG, rpc.term)
                .involvingEntries(index)
                .because(
                    "its entry %d is now from term %d but used to be from a different term",
                    index, rpc.termAt(index));
        reportViolation(
            new EntryTrace(from, index)
                .blameSnapshotTerm(rpc.termAt(index), facts.committed.termAt(index))
                .orElse(fallback));
      } else if (rpc.changedCommandIndex() >= 0) {
        reportViolation(
                from, ViolationKind.LEADER_CHANGED_COMMAND, rpc.term, rpc.changedCommandIndex())
            .because(
                "the command it sends S%d differs from one it sent earlier, and both are from"
                    + " term %d",
                rpc.to, rpc.termAt(rpc.changedCommandIndex()));
      }
    }

    @Override
    public void onEvent(Event event) {
      // Accepted means that a leader's start() has appended a command.
      if (event instanceof Event.Accepted(int server, int index, int term)) {
        ServerTerm leaderTerm = new ServerTerm(server, term);
        if (!indexesFromStart.computeIfAbsent(leaderTerm, _ -> new HashSet<>()).add(index)) {
          reportViolation(ViolationKind.LEADER_REUSED_INDEX, server, term, index).involving(server);
        }
      }
    }
  }

  /**
   * A leader's commit index, and every applied entry, must be justified in one of three ways: a
   * majority has acknowledged an entry from the leader's term (§5.3, §5.4.2, Figure 8); a leader
   * announced the commit index (Figure 2); or a leader's snapshot covers the entry. An entry that
   * really is committed is always allowed.
   *
   * <p>Cannot detect a wrong commit index that is never sent. Checks nothing unless there are
   * several servers, indices start at 1, messages have prevLogIndex and success, followers
   * acknowledge whole requests, and servers use only the paper's RPCs and PreVote.
   */
  static final class CommitRule extends Monitor {

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isAppend() || rpc.prevLogIndex < 0 || !canCheck()) {
        return;
      }
      if (rpc.leaderCommit > from.maxLegalCommitIndex()
          && !facts.committed.mayApply(
              rpc.leaderCommit, from.leadership().termAt(rpc.leaderCommit))) {
        Evidence fallback =
            evidenceAbout(from, ViolationKind.COMMITTED_TOO_EARLY, rpc.term, rpc.leaderCommit);
        reportViolation(diagnoseEarlyCommit(from, rpc.leaderCommit, fallback));
      }
    }

    /** Returns evidence for a specific cause, or else the fallback, with an explanation added. */
    private Evidence diagnoseEarlyCommit(ServerFacts leader, int index, Evidence fallback) {
      int leaderTerm = leader.leadership().term;
      int term = leader.leadership().termAt(index);
      int acks = leader.leadership().countFollowersWith(index);
      RaftExchange staleAck = leader.leadership().lastStaleAck();
      Evidence evidence = fallback;
      // The leader counts itself (+ 1), and may also have counted a stale acknowledgment (+ 2).
      if (acks + 1 >= facts.majority() && term > 0 && term < leaderTerm) {
        return evidenceAbout(
                leader, ViolationKind.COMMITTED_OLD_TERM_ENTRY, index, term, leaderTerm)
            .because(
                "a majority has entry %d, but no entry from term %d has reached a majority, so a"
                    + " later leader could still overwrite it (section 5.4.2)",
                index, leaderTerm);
      } else if (staleAck != null
          && staleAck.lastCoveredIndex() >= index
          && acks + 2 >= facts.majority()) {
        evidence =
            evidenceAbout(
                    leader,
                    ViolationKind.COMMITTED_WITH_STALE_REPLY,
                    leaderTerm,
                    staleAck.term,
                    index)
                .inferred();
      } else if (leader.countRecipientsOf(index) + 1 < facts.majority()) {
        evidence = evidenceAbout(leader, ViolationKind.COMMITTED_BEFORE_SENDING, leaderTerm, index);
      }
      return evidence.because(
          "%s acknowledged entry %d%s, so commitIndex must not exceed %d",
          acks == 0
              ? "no other server has"
              : "only " + Plurals.of(acks, "other server has", "other servers have"),
          index,
          term < 0 ? "" : " (term " + term + ")",
          leader.maxLegalCommitIndex());
    }

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      if (!canCheck()
          // A shortcut for the next line, which also counts unanswered requests and is slower.
          || index <= server.legalCommitIndex()
          || index <= server.maxLegalCommitIndex()
          || facts.committed.mayApply(index, server.log.termAt(index))) {
        return;
      }
      Evidence fallback = evidenceAbout(server, ViolationKind.APPLIED_UNCOMMITTED, index);
      AnnouncedCommits.Announcement announced = server.announcedCommits.newest();
      reportViolation(
          server.leadership().term > announced.term()
              ? diagnoseEarlyCommit(server, index, fallback)
              : new EntryTrace(server, index)
                  .blameCommit()
                  .orElseGet(() ->
                      announced.term() < 0
                          ? fallback.because(
                              "%s has not yet acknowledged any AppendEntries since it started",
                              server)
                          : fallback.because(
                              "in term %d, the leader has sent %s entries through index %d, with a leaderCommit of at most %d",
                              announced.term(),
                              server,
                              announced.lastIndex(),
                              announced.leaderCommit())));
    }

    private boolean canCheck() {
      return facts.serverCount() > 1
          && facts.areIndicesOneBased()
          && facts.canReadSuccess()
          && !facts.hasUnrecognizedRpcs()
          && !facts.hasPartialAcks();
    }
  }

  /**
   * Leader Completeness (Figure 3, §5.4.3): every later leader has all committed entries. Misses a
   * lost entry if no message reveals the term at its index.
   */
  static final class LeaderCompleteness extends Monitor {

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      for (int i = Math.max(1, rpc.prevLogIndex);
          rpc.hasKnownEntries() && i <= rpc.lastCoveredIndex();
          i++) {
        int term = rpc.termAt(i);
        int committedTerm = facts.committed.termAt(i);
        if (term > 0
            && committedTerm > 0
            && committedTerm != term
            && rpc.term > facts.committed.commitTermAt(i)) {
          Evidence fallback =
              diagnoseLoss(rpc, from, i)
                  .because(
                      "the committed entry is from term %d, but the new leader's entry %d is from term %d",
                      committedTerm, i, term);
          reportViolation(
              new EntryTrace(from, i).blameSnapshotTerm(term, committedTerm).orElse(fallback));
          break;
        }
      }
    }

    /**
     * At least one of the leader's voters had the entry. If no voter is known to have it now, and
     * one of them committed it and has since restarted, that voter's crash lost the entry.
     */
    private Evidence diagnoseLoss(RaftExchange rpc, ServerFacts leader, int index) {
      Set<Integer> voters = leader.voters(rpc.term);
      boolean isHeldByAVoter =
          voters.stream()
              .map(facts::server)
              .anyMatch(voter -> voter.log.termAt(index) == facts.committed.termAt(index));
      ServerFacts committer = facts.committed.restartedCommitter(index);
      return committer != null && !isHeldByAVoter && voters.contains(committer.id)
          ? evidenceAbout(committer, ViolationKind.COMMITTED_ENTRY_LOST_IN_CRASH, index).inferred()
          : evidenceAbout(leader, ViolationKind.LEADER_COMPLETENESS, rpc.term, index);
    }
  }
}
