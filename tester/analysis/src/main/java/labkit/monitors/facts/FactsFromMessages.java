package labkit.monitors.facts;

import java.util.HashSet;
import java.util.Set;
import labkit.monitors.facts.Monitor.ServerTerm;

/** Learns from the messages of Raft what is true of their senders and receivers. */
public final class FactsFromMessages {

  private final ClusterFacts facts;
  private boolean hasSeenIndices;

  public FactsFromMessages(ClusterFacts facts) {
    this.facts = facts;
  }

  // ---- Requests

  /** Learns a leader's log from its message. Called before the monitors see the message. */
  public void leads(RaftExchange rpc, ServerFacts leader) {
    leader.beginsToLead(rpc.term);
    if (rpc.before >= 0 && !hasSeenIndices) {
      hasSeenIndices = true;
      facts.areIndicesKnown = rpc.before == 0; // they begin with 1 as in the paper
    }
    if (rpc.term == leader.leads.term && rpc.tellsLog()) {
      for (int i = rpc.before; i <= rpc.end(); i++) {
        leader.leads.tellsEntry(rpc, i);
      }
    }
  }

  public void sent(RaftExchange rpc, ServerFacts sender) {
    sender.termShown = Math.max(sender.termShown, rpc.term);
    sender.mayHaveSavedMore = false;
    if (rpc.isVote()) {
      sender.campaigns.add(rpc.term);
      boolean isOfNow = rpc.term > sender.longestOfTerm && sender.leads.term < rpc.term;
      if (rpc.last >= 0 && isOfNow) {
        sender.longest = rpc.last;
        sender.isLongestKnown = true;
        sender.pending.forEach(unanswered -> unanswered.longestBefore = rpc.last);
      }
      return;
    }
    sender.isLongestKnown = false;
    if (rpc.to != sender.id) {
      sender.offered.merge(rpc.to, rpc.end() < 0 ? Integer.MAX_VALUE : rpc.end(), Math::max);
    }
    if (sender.leadersTerm <= rpc.term) {
      sender.log.sent(rpc, facts.event());
    }
    if (rpc.isSnapshot()) {
      sender.snapshot.sent(rpc.last);
    }
    if (rpc.term == sender.leads.term && rpc.commit > 0) {
      facts.committed.add(sender, Math.min(rpc.commit, sender.justifiedByNow()));
    }
  }

  /** Notes in a delivered request what was known about the receiver before it. */
  public void comes(RaftExchange rpc, ServerFacts receiver) {
    rpc.deliveredAt = facts.event();
    rpc.receiverStarts = receiver.starts;
    rpc.termToldBefore = receiver.termAnswered;
    rpc.savesBefore = receiver.saves;
    receiver.savesWhenHeard.putIfAbsent(rpc.term, receiver.saves);
    if (rpc.isVote()) {
      rpc.firstForVote =
          receiver.voteRequests.computeIfAbsent(new ServerTerm(rpc.from, rpc.term), _ -> rpc);
    }
    if (rpc.tellsLog() && rpc.from != receiver.id) {
      comparesOwn(rpc, receiver);
    }
  }

  /** Only the leader of a term makes entries of this term, and only its messages bring them. */
  private void comparesOwn(RaftExchange rpc, ServerFacts receiver) {
    boolean isKnown = !facts.areOthersSent;
    if (isKnown && rpc.termBefore == rpc.term && receiver.lacksOwn(rpc.term, rpc.before)) {
      rpc.mustRefuse = "the leader never sent it entry %d".formatted(rpc.before);
    }
    if (rpc.entries() > 0
        && rpc.termAt(rpc.end()) == rpc.term
        && receiver.lacksOwn(rpc.term, rpc.end())) {
      receiver.ownTerm = rpc.term;
      receiver.ownLast = rpc.end();
      rpc.bringsNew = isKnown;
    }
  }

  /** A message arrives that cannot be read. It may have changed the receiver's log. */
  public void unreadCame(ServerFacts receiver) {
    receiver.log.forgetFrom(1);
    receiver.isLongestKnown = false;
    receiver.covered = Integer.MAX_VALUE - 1;
  }

  public void delivered(RaftExchange rpc, ServerFacts receiver) {
    if (!rpc.isLeaders()) {
      return;
    }
    receiver.pending.add(rpc);
    rpc.longestBefore = receiver.longest;
    rpc.leadersMessages = ++receiver.leadersMessages;
    receiver.leadersTerm = Math.max(receiver.leadersTerm, rpc.term);
    if (rpc.isPiece() || rpc.isWithoutLog) {
      return;
    }
    if (rpc.end() < 0) {
      receiver.isLongestKnown = false;
    } else {
      receiver.longest = Math.max(receiver.longest, rpc.end());
      receiver.longestOfTerm = Math.max(receiver.longestOfTerm, rpc.term);
    }
    if (rpc.isSnapshot()) {
      snapshotCame(rpc, receiver);
    } else if (!rpc.comesTooLate()) {
      mayChangeLog(rpc, receiver);
    }
  }

  private static void mayChangeLog(RaftExchange rpc, ServerFacts receiver) {
    if (rpc.tellsLog()) {
      rpc.endsEarly |= rpc.end() < receiver.log.last();
      receiver.log.forgetConflicting(rpc);
    } else {
      receiver.log.forgetFrom(1);
    }
  }

  private static void snapshotCame(RaftExchange rpc, ServerFacts receiver) {
    receiver.snapshot.offered(rpc.last);
    receiver.lastSnapshot = rpc;
    rpc.bringsNew = rpc.last > receiver.justified;
    receiver.covered = rpc.last < 0 ? Integer.MAX_VALUE - 1 : Math.max(receiver.covered, rpc.last);
    if (rpc.last >= 0 && receiver.log.term(rpc.last) != rpc.lastTerm) {
      rpc.replacesLog =
          receiver.log.term(rpc.last) > 0
              && receiver.pending.size() == 1
              && rpc.last > receiver.appliedEver
              && rpc.last == receiver.covered; // else it comes behind a newer one
      receiver.log.forgetFrom(rpc.last);
    }
  }

  // ---- Replies

  public void answered(RaftExchange rpc, ServerFacts receiver) {
    facts.areVotesTold |= rpc.isVote() && rpc.tellsResult();
    facts.areSuccessesTold |= rpc.isAppend() && rpc.tellsResult();
    facts.areTakenPartly |= rpc.isTakenPartly();
    int term = rpc.replyTerm();
    receiver.termAnswered = Math.max(receiver.termAnswered, term);
    receiver.termShown = Math.max(receiver.termShown, term);
    receiver.savesWhenShown = Math.max(receiver.savesWhenShown, rpc.savesBefore);
    receiver.mayHaveSavedMore = false;
    if (rpc.isGranted()) {
      receiver.termShown = Math.max(receiver.termShown, rpc.term);
    }
    if (rpc.isRefusedAsOutdated() && receiver.leadersMessages == rpc.leadersMessages) {
      receiver.longest = rpc.longestBefore;
    }
    if (rpc.isAppend() && rpc.isTaken()) {
      if (rpc.entries() > 0 && rpc.savesBefore == receiver.saves) {
        receiver.savesWhenUnsaved = receiver.saves;
      }
      if (rpc.comesTooLate()) {
        mayChangeLog(rpc, receiver);
      }
      // leadersTerm also counts messages that were delivered but not answered.
      if (receiver.leadersTerm <= rpc.term) {
        receiver.log.acknowledged(rpc, facts.event());
      }
      if (rpc.endsEarly) {
        receiver.inDoubtBefore = facts.event() + 1;
        receiver.inDoubtFrom = rpc.end();
      }
      receiver.accepts(rpc);
      receiver.acceptedAt = receiver.acceptedAt < 0 ? facts.event() : receiver.acceptedAt;
    }
    if (rpc.isSnapshot()) {
      receiver.snapshot.answered(rpc.last);
    }
    if (rpc.isSnapshot() && rpc.isTaken()) {
      receiver.justified = Math.max(receiver.justified, rpc.last);
      if (rpc.replacesLog && term >= 0 && receiver.leadersMessages == rpc.leadersMessages) {
        receiver.longest = rpc.last;
        receiver.isLongestKnown = true;
      }
    }
  }

  public void arrived(RaftExchange rpc, ServerFacts sender) {
    rpc.hasArrived = true;
    if (rpc.replyTerm() > 0) {
      sender.savesWhenHeard.putIfAbsent(rpc.replyTerm(), sender.saves);
    }
    if (rpc.isVoteInItsTerm()) {
      Set<Integer> votes = sender.votes.computeIfAbsent(rpc.term, _ -> new HashSet<>());
      votes.add(rpc.to);
      if (sender.votesWithItsOwn(rpc.term).size() >= facts.majority()) {
        sender.isLongestKnown = false; // it may be leader now and append commands
      }
      if (rpc.term < sender.termShown) {
        sender.lateVote = new ServerFacts.LateVote(rpc.to, rpc.term, sender.termShown);
      }
    }
    if (rpc.isLeaders() && rpc.term != sender.leads.term && rpc.isTaken()) {
      sender.leads.lateAcknowledgement = rpc;
    } else if (rpc.isLeaders() && rpc.isTaken() && rpc.end() < 0) {
      sender.justified = Integer.MAX_VALUE; // unknown: allow any commit
    } else if (rpc.to != sender.id // which counts anyway
        && rpc.isLeaders()
        && (rpc.isTaken() || rpc.isRefusedInItsTerm())) {
      int matched = Math.max(rpc.isTaken() ? rpc.end() : 0, lastEqual(rpc, sender));
      if (sender.leads.matches(rpc.to, matched)) {
        commits(sender);
      }
    }
  }

  /**
   * The last entry that the reply may have told, if the follower has the leader's entry there. The
   * leader may count it, though the request did not reach so far.
   */
  private int lastEqual(RaftExchange rpc, ServerFacts leader) {
    ServerFacts follower = facts.peer(rpc.to);
    int index = Math.min(rpc.mostTold(), follower.log.last());
    while (index > 0
        && (follower.log.term(index) <= 0
            || follower.log.term(index) != leader.leads.termAt(index))) {
      index--;
    }
    return index;
  }

  /**
   * Commits up to an entry of the leader's own term that a majority has (§5.3, §5.4.2). Of an even
   * number of servers half suffice: each majority of votes has one of them.
   */
  private void commits(ServerFacts leader) {
    Leadership leads = leader.leads;
    leads.replicated = Math.max(leads.replicated, leads.lastWith(facts.majority()));
    int index = leads.lastWith(Math.max(2, (facts.size() + 1) / 2));
    int term = leader.leads.termAt(index);
    if (index > 0 && term == leader.leads.term) {
      facts.committed.add(leader, index);
    }
    if (index > leader.justified && (term == leader.leads.term || term < 0)) {
      leader.justified = index;
    }
  }
}
