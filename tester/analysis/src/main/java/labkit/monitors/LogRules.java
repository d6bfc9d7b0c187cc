package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.Counted;
import labkit.events.Event;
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
        wrong(from, "claims entries that no leader has sent it")
            .because(
                "it asks for votes in term %d and says that its log ends with entry %d; leaders have sent"
                    + " it no more than %d",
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
          rpc.mustRefuse = "its own entry %d is of term %d".formatted(rpc.before, known);
        } else if (to.isLongestKnown && rpc.before > to.longest) {
          rpc.mustRefuse = "its log has only %s".formatted(Counted.entries(to.longest));
        }
      }
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      if (rpc.mustRefuse != null
          && rpc.isAppend()
          && rpc.isTaken()
          && by.leadersMessages == rpc.leadersMessages) {
        wrong(by, "takes entries that do not match its log")
            .because(
                "S%d, leading term %d, has sent entries that follow entry %d of term %d, but %s",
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
            "now it asks for votes in term %d and says that its log ends with entry %d of term %d"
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
              "now, as leader of term %d, it has an entry of term %d there"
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
            "now, in term %d, it refuses the entries after it".formatted(rpc.term));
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
              ? about(
                  server,
                  "has kept its entry %d of term %d, which a leader has replaced",
                  other,
                  otherTerm)
              : about(server, "has lost entry %d, which %s", index, whyItIsDue(server, index));
      wrong(evidence)
          .because(
              "it had acknowledged an entry of term %d from the leader of term %d; %s",
              server.log.term(index), server.log.leadersTerm(index), now);
    }

    private static String whyItIsDue(ServerFacts server, int index) {
      RaftExchange snapshot = server.lastSnapshot;
      if (snapshot != null
          && snapshot.last < index
          && server.log.isKnownBefore(index, snapshot.deliveredAt)) {
        return "a snapshot up to %d did not replace".formatted(snapshot.last);
      }
      if (server.isRestarted()
          && server.acceptedAt < 0
          && server.log.isKnownBefore(index, server.crashedAt)) {
        return "it had acknowledged, over a restart";
      }
      return server.inDoubtFrom < index && server.log.isKnownBefore(index, server.inDoubtBefore)
          ? "a message up to %d did not replace".formatted(server.inDoubtFrom)
          : "it had acknowledged";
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
        wrong(ofLeader(from.id, rpc.term, "overwrites its own log"))
            .because(
                "its entry %d is now of term %d, and was of another term before",
                rpc.rewrites, rpc.termAt(rpc.rewrites));
      } else if (rpc.exchanges >= 0) {
        wrong(ofLeader(from.id, rpc.term, "has two commands at index " + rpc.exchanges))
            .because(
                "it sends S%d another one than it has sent before, both as of term %d",
                rpc.to, rpc.termAt(rpc.exchanges));
      }
    }

    @Override
    public void event(Event event) {
      if (event instanceof Event.Accepted(int server, int index, int term)) {
        ServerTerm office = new ServerTerm(server, term);
        if (!accepted.computeIfAbsent(office, _ -> new HashSet<>()).add(index)) {
          wrong(ofLeader(server, term, "gives index %d to two commands".formatted(index)));
        }
      }
    }

    private static Evidence ofLeader(int server, int term, String what) {
      return Evidence.of("S%d, leading term %d, %s", server, term, what).at(server);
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
                  "its entry there is of term %d; the one of term %d was committed in term %d",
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
          .map(committer ->
              about(
                  committer,
                  "has lost entry %d in a crash, which it had committed as leader",
                  index))
          .orElseGet(
              () -> about(leader, "leads term %d without committed entry %d", rpc.term, index));
    }
  }
}
