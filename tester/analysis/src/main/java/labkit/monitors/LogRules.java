package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.Counted;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KnownLog;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Which entries a log must have, and which it must keep. */
final class LogRules {

  private LogRules() {}

  /**
   * A server accepts entries only if its log has an entry of prevLogTerm at prevLogIndex (§5.3,
   * Figure 2). Log Matching (Figure 3) follows from this. Also, a log is never longer than what
   * leaders have sent.
   *
   * <p>Does not catch a wrong acceptance if the receiver's log is unknown, such as after it has
   * led, or if it handles two messages of leaders at once.
   */
  static final class LogMatching extends Monitor {

    /**
     * A request of an earlier term, or of one that has a leader now, tells what was true when it
     * was made: it is sent late, or once more.
     */
    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      boolean isOfNow = rpc.term >= from.termShown && rpc.term > from.leadersTerm;
      if (rpc.isVote() && isOfNow && from.isLongestKnown && rpc.last > from.longest) {
        wrong(from, ViolationKind.CLAIMED_UNSENT_ENTRIES)
            .because(
                "its RequestVote for term %d has lastLogIndex %d, but leaders have sent it"
                    + " entries only through index %d",
                rpc.term, rpc.last, from.longest);
      }
    }

    @Override
    public void delivered(RaftExchange rpc, ServerFacts to) {
      if (!rpc.isAppend() || rpc.before < 0 || !facts.areIndicesKnown) {
        return;
      }
      if (to.pending.isEmpty()) {
        int known = to.log.term(rpc.before);
        if (known > 0
            && rpc.termBefore >= 0
            && known != rpc.termBefore
            && rpc.before > to.appliedEver) {
          rpc.mustRefuse = "the follower's entry %d is from term %d".formatted(rpc.before, known);
        } else if (to.isLongestKnown && rpc.before > to.longest) {
          rpc.mustRefuse = "the follower's log has only %s".formatted(Counted.entries(to.longest));
        }
      }
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      if (rpc.mustRefuse != null
          && rpc.isAppend()
          && rpc.isTaken()
          && by.leadersMessages == rpc.leadersMessages) {
        wrong(by, ViolationKind.LOG_MATCHING)
            .because(
                "S%d, leader of term %d, sent prevLogIndex %d and prevLogTerm %d, but %s",
                rpc.from, rpc.term, rpc.before, rpc.termBefore, rpc.mustRefuse);
      }
    }
  }

  /**
   * An entry that a server has acknowledged stays in its log, even over restarts, until a leader's
   * message conflicts with it (§5.3, Figure 2: "If an existing entry conflicts").
   *
   * <p>Does not catch a lost entry that no later message mentions.
   */
  static final class AcknowledgedEntries extends Monitor {

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isVote()) {
        asksForVotes(rpc, from);
      } else if (rpc.tellsLog()) {
        leads(rpc, from);
      }
    }

    private void asksForVotes(RaftExchange rpc, ServerFacts from) {
      int index = from.log.last();
      while (index > 0 && from.log.leadersTerm(index) >= rpc.term) {
        index--;
      }
      int term = from.log.term(index);
      boolean isTold = rpc.last >= 0 && rpc.lastTerm >= 0;
      boolean isCovered = index <= from.covered; // a snapshot may have replaced it by an older one
      if (!isCovered && term > 0 && isTold && VoteRules.UpToDateVotes.isBehind(rpc, index, term)) {
        lost(
            from,
            index,
            rpc.last,
            rpc.lastTerm,
            "now its RequestVote for term %d says its log ends at index %d (term %d)"
                .formatted(rpc.term, rpc.last, rpc.lastTerm));
      }
    }

    private void leads(RaftExchange rpc, ServerFacts from) {
      for (int i = rpc.before; i <= rpc.end(); i++) {
        int term = from.log.term(i);
        if (term > 0
            && rpc.termAt(i) > 0
            && rpc.termAt(i) != term
            && from.log.leadersTerm(i) < rpc.term) {
          lost(
              from,
              i,
              i,
              rpc.termAt(i),
              "now, as leader of term %d, it has an entry from term %d at that index"
                  .formatted(rpc.term, rpc.termAt(i)));
          return;
        }
      }
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      if (rpc.isRefusedInItsTerm()
          && rpc.before > by.reachedEver()
          && rpc.replyTerm() >= 0
          && facts.areIndicesKnown
          && by.log.isKnownBefore(rpc.before, rpc.deliveredAt)
          && by.log.term(rpc.before) == rpc.termBefore) {
        lost(
            by,
            rpc.before,
            0,
            KnownLog.UNKNOWN,
            "now, in term %d, it rejects an AppendEntries that follows that entry"
                .formatted(rpc.term));
      }
    }

    /**
     * @param other an entry that the server has now, in place of this one or behind it
     * @param otherTerm its term; -1 if unknown
     * @param now what the server says instead
     */
    private void lost(ServerFacts server, int index, int other, int otherTerm, String now) {
      boolean isKept = other >= index && server.log.hasReplaced(other, otherTerm);
      Evidence evidence =
          isKept
              ? about(server, ViolationKind.KEPT_CONFLICTING_ENTRY, other, otherTerm)
              : diagnoseLoss(server, index);
      wrong(evidence)
          .because(
              "it had acknowledged an entry from term %d to the leader of term %d; %s",
              server.log.term(index), server.log.leadersTerm(index), now);
    }

    private static Evidence diagnoseLoss(ServerFacts server, int index) {
      RaftExchange snapshot = server.lastSnapshot;
      if (snapshot != null
          && snapshot.last < index
          && server.log.isKnownBefore(index, snapshot.deliveredAt)) {
        return about(server, ViolationKind.ENTRY_LOST_TO_SNAPSHOT, index, snapshot.last);
      }
      if (server.isRestarted()
          && server.acceptedAt < 0
          && server.log.isKnownBefore(index, server.crashedAt)) {
        return about(server, ViolationKind.ENTRY_LOST_IN_RESTART, index);
      }
      return server.inDoubtFrom < index && server.log.isKnownBefore(index, server.inDoubtBefore)
          ? about(server, ViolationKind.ENTRY_LOST_TO_TRUNCATION, index, server.inDoubtFrom)
          : about(server, ViolationKind.ENTRY_LOST, index);
    }
  }

  /**
   * A leader never overwrites or deletes entries in its log; it only appends: Leader Append-Only
   * (Figure 3). So its messages always have the same entry at an index, and {@code start()} returns
   * each index once.
   *
   * <p>Does not catch changes that no message of the leader shows. Compares commands only if they
   * are in a field of that name, or in the only one besides the entry's term and index.
   */
  static final class LeaderAppendOnly extends Monitor {

    private final Map<ServerTerm, Set<Integer>> accepted = new HashMap<>();

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (rpc.rewrites >= 0) {
        wrong(from, ViolationKind.LEADER_OVERWROTE_LOG, rpc.term)
            .because(
                "its entry %d is now from term %d but used to be from a different term",
                rpc.rewrites, rpc.termAt(rpc.rewrites));
      } else if (rpc.exchanges >= 0) {
        wrong(from, ViolationKind.LEADER_CHANGED_COMMAND, rpc.term, rpc.exchanges)
            .because(
                "the command it sends S%d differs from one it sent earlier, and both are from"
                    + " term %d",
                rpc.to, rpc.termAt(rpc.exchanges));
      }
    }

    @Override
    public void event(Event event) {
      if (event instanceof Event.Accepted(int server, int index, int term)) {
        ServerTerm office = new ServerTerm(server, term);
        if (!accepted.computeIfAbsent(office, _ -> new HashSet<>()).add(index)) {
          wrong(Evidence.of(ViolationKind.LEADER_REUSED_INDEX, server, term, index).at(server));
        }
      }
    }
  }

  /**
   * A committed entry is in the logs of all leaders of later terms: Leader Completeness (Figure 3,
   * §5.4.3).
   *
   * <p>Does not catch a missing entry if no message tells the term at its index.
   */
  static final class LeaderCompleteness extends Monitor {

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      for (int i = Math.max(1, rpc.before); rpc.tellsLog() && i <= rpc.end(); i++) {
        int term = rpc.termAt(i);
        int committed = facts.committed.term(i);
        if (term > 0
            && committed > 0
            && committed != term
            && rpc.term > facts.committed.committedIn(i)) {
          wrong(howLost(rpc, from, i))
              .because(
                  "the current leader's entry at that index is from term %d, but the entry from"
                      + " term %d was committed in term %d",
                  term, committed, facts.committed.committedIn(i));
          break;
        }
      }
    }

    /**
     * A majority has voted for the leader, so one of these servers had the entry. If that is only
     * the one that committed it, it has lost the entry.
     */
    private Evidence howLost(RaftExchange rpc, ServerFacts leader, int index) {
      Set<Integer> voters = leader.votesWithItsOwn(rpc.term);
      boolean hasAnother =
          voters.stream()
              .map(facts::peer)
              .anyMatch(voter -> voter.log.term(index) == facts.committed.term(index));
      return facts
          .committed
          .restartedCommitter(index)
          .filter(committer -> !hasAnother && voters.contains(committer.id))
          .map(committer -> about(committer, ViolationKind.COMMITTED_ENTRY_LOST_IN_CRASH, index))
          .orElseGet(() -> about(leader, ViolationKind.LEADER_COMPLETENESS, rpc.term, index));
    }
  }
}
