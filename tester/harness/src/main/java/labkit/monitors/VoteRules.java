package labkit.monitors;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClusterFacts;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KnownLog;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * Monitors that check invariants on terms, votes and leaders; § cites the Raft paper. A server's
 * incarnation changes when it restarts.
 */
final class VoteRules {

  private VoteRules() {}

  private static String describeVotes(ClusterFacts facts, ServerFacts candidate, int term) {
    return facts
        .votersOf(candidate, term)
        .map(votes -> describeVoters(candidate, votes))
        .orElse("votes that the kit could not read");
  }

  private static String describeVoters(ServerFacts candidate, Set<Integer> votes) {
    if (votes.equals(Set.of(candidate.id))) {
      return "its own vote";
    }
    return (votes.size() == 1 ? "the vote of " : "the votes of ")
        + votes.stream().map(server -> "S" + server).collect(Collectors.joining(" and "));
  }

  /**
   * A server votes for at most one candidate per term (§5.2), even across restarts (Figure 2). A
   * candidate votes for itself. Cannot see a vote if the network reported its RPC as lost.
   */
  static final class OneVote extends Monitor {

    private record Vote(int candidate, int incarnation) {}

    private final Map<ServerTerm, Vote> votes = new HashMap<>();

    /** The leader that each server has heard from in each term. */
    private final Map<ServerTerm, Integer> knownLeaders = new HashMap<>();

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isFromLeader()) {
        knownLeaders.putIfAbsent(new ServerTerm(to.id, rpc.term), rpc.from);
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isRequestVote()) {
        recordVote(from, rpc.term, from.id);
      }
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      // Some Rafts record a term's leader as their vote. Its election is over, so no harm is done.
      boolean hasWon = knownLeaders.getOrDefault(new ServerTerm(rpc.to, rpc.term), -1) == rpc.from;
      if (rpc.isVoteGrantedInTerm() && !hasWon) {
        recordVote(receiver, rpc.term, rpc.from);
      }
    }

    private void recordVote(ServerFacts server, int term, int candidate) {
      Vote earlier =
          votes.putIfAbsent(
              new ServerTerm(server.id, term), new Vote(candidate, server.incarnation()));
      if (earlier != null && earlier.candidate != candidate) {
        ViolationKind kind =
            earlier.incarnation == server.incarnation()
                ? ViolationKind.VOTED_TWICE
                : ViolationKind.VOTED_TWICE_ACROSS_RESTART;
        reportViolation(server, kind, term)
            .because("first for S%d, then for S%d", earlier.candidate, candidate);
      }
    }
  }

  /**
   * A candidate becomes leader only with a majority of the votes in its term (§5.2).
   *
   * <p>{@link SaidToLead} catches a server that only claims to lead, and {@link OneVote} and {@link
   * UpToDateVotes} check the votes themselves. Checks nothing if replies lack voteGranted.
   */
  static final class LeadersVotes extends Monitor {

    private final Set<ServerTerm> checkedLeaders = new HashSet<>();

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isFromLeader() || !checkedLeaders.add(new ServerTerm(from.id, rpc.term))) {
        return;
      }
      if (facts.canReadVoteGranted() && from.voters(rpc.term).size() < facts.majority()) {
        reportViolation(diagnose(from, rpc.term))
            .because(
                "in term %d it has only %s, but it needs %d votes",
                rpc.term, describeVotes(facts, from, rpc.term), facts.majority());
      }
    }

    private Evidence diagnose(ServerFacts leader, int term) {
      ServerFacts.LateVote late = leader.lastLateVote();
      if (late != null && late.arrivalTerm() == term) {
        return evidenceAbout(leader, ViolationKind.ELECTED_WITH_STALE_VOTE, term, late.term())
            .inferred();
      }
      return leader.campaignTerms().stream()
          .filter(earlierTerm ->
              earlierTerm < term && leader.voters(earlierTerm).size() >= facts.majority())
          .max(Comparator.naturalOrder())
          .map(earlierTerm ->
              evidenceAbout(leader, ViolationKind.ELECTED_WITH_EARLIER_VOTES, term, earlierTerm))
          .orElseGet(() -> evidenceAbout(leader, ViolationKind.ELECTED_WITHOUT_MAJORITY, term));
    }
  }

  /**
   * {@code getState()} reports leadership only after a majority has voted (§5.2). Misses brief
   * claims, and leaves a server that also acts as leader to {@link LeadersVotes}.
   */
  static final class SaidToLead extends Monitor {

    /** Longer than a leader needs to send its first heartbeat. */
    private static final long GRACE_NANOS = 250_000_000;

    private record Claim(int term, long sinceNanos, boolean isReported) {}

    private final Map<Integer, Claim> claims = new HashMap<>();

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.StateObserved(int server, int term, boolean isLeader) when server >= 0 -> {
          Claim before = claims.remove(server);
          if (isLeader) {
            boolean isSameTerm = before != null && before.term == term;
            claims.put(server, isSameTerm ? before : new Claim(term, facts.nowNanos(), false));
          }
        }
        case Event.Crashed(int server) -> claims.remove(server);
        default -> {}
      }
      if (facts.isPeriodicCheckDue() && facts.canReadVoteGranted()) {
        claims.replaceAll((server, claim) -> check(facts.server(server), claim));
      }
    }

    private Claim check(ServerFacts server, Claim claim) {
      if (claim.isReported
          || facts.nowNanos() - claim.sinceNanos < GRACE_NANOS
          || !isUnfounded(server, claim)) {
        return claim;
      }
      reportViolation(server, ViolationKind.CLAIMED_LEADERSHIP, claim.term)
          .because(
              "getState() returns isLeader = true, but in this term it has only %s and has sent no AppendEntries",
              describeVotes(facts, server, claim.term))
          .since(claim.sinceNanos)
          .lastsWhile(
              () -> claims.containsKey(server.id) && isUnfounded(server, claims.get(server.id)));
      return new Claim(claim.term, claim.sinceNanos, true);
    }

    private boolean isUnfounded(ServerFacts server, Claim claim) {
      return server.leadership().term != claim.term
          && server.voters(claim.term).size() < facts.majority();
    }
  }

  /**
   * Election Safety (Figure 3, §5.2): each term has at most one leader. A server counts as leader
   * once it sends AppendEntries or InstallSnapshot.
   */
  static final class OneLeader extends Monitor {

    private final Map<Integer, Integer> leaderByTerm = new HashMap<>();

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isFromLeader()) {
        return;
      }
      Integer first = leaderByTerm.putIfAbsent(rpc.term, from.id);
      if (first != null && first != from.id) {
        reportViolation(ViolationKind.TWO_LEADERS, rpc.term)
            .involving(first, from.id)
            .because(
                "S%d (%s) and %s (%s)",
                first,
                describeVotes(facts, facts.server(first), rpc.term),
                from,
                describeVotes(facts, from, rpc.term));
      }
    }
  }

  /**
   * A server's term never decreases, even across restarts (Figure 2). It adopts a later term before
   * replying (§5.1), unless it ignores a RequestVote because it has a live leader (§6). A rejection
   * may echo the term of an old request.
   *
   * <p>Misses a term that falls and rises again between messages, unless the persisted state is
   * JSON that starts with the term. Ignores replies whose term is missing or 0.
   */
  static final class TermsGrow extends Monitor {

    /**
     * A request's later term, which the server's reply did not adopt. The first such reply is
     * tolerated, because a handler may fill in the reply's term before it updates its own.
     */
    private record IgnoredTerm(int term, int incarnation, long replyEventNumber) {}

    private final Map<Integer, IgnoredTerm> ignoredTerms = new HashMap<>();

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      // After a restart, a server sends requests only once it has started a new election.
      if (from.hasRestarted() && rpc.term <= from.termBeforeRestart()) {
        reportLostTerm(from, "it sends %s with term %d".formatted(rpc.kind.paperName, rpc.term));
      }
    }

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.StateObserved(int id, int term, boolean _) && id >= 0) {
        ServerFacts server = facts.server(id);
        if (server.isUp() && server.hasRestarted() && term < server.termBeforeRestart()) {
          reportLostTerm(server, "getState() returns term " + term);
        }
      }
    }

    @Override
    public void onSaved(ServerFacts server, Event.Saved saved) {
      int savedTerm = server.savedState().term();
      int previousTerm = server.previousSavedState().term();
      // The persisted term was recognized only by its name, so check that it is really currentTerm.
      boolean isCurrentTermField = previousTerm == server.maxTermSent();
      if (isCurrentTermField && savedTerm >= 0 && savedTerm < previousTerm) {
        reportViolation(server, ViolationKind.TERM_DECREASED, previousTerm, savedTerm)
            .because("it persisted the lower term, but terms must never decrease");
      }
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      int term = rpc.replyTerm();
      boolean echoesRequestTerm = term == rpc.term && !rpc.isAccepted() && !rpc.isVoteGranted();
      if (term <= 0 || (echoesRequestTerm && term < rpc.receiverMaxRepliedTerm())) {
        return;
      }
      if (receiver.hasRestarted() && term < receiver.termBeforeRestart()) {
        reportLostTerm(receiver, "it replies with term " + term);
      } else if (term < rpc.receiverMaxRepliedTerm()) {
        reportViolation(receiver, ViolationKind.TERM_DECREASED, rpc.receiverMaxRepliedTerm(), term)
            .because("it replies to S%d's %s with term %d", rpc.from, rpc.kind.paperName, term);
      } else {
        checkTermAdopted(rpc, receiver);
      }
    }

    private void checkTermAdopted(RaftExchange rpc, ServerFacts receiver) {
      int term = rpc.replyTerm();
      IgnoredTerm ignored = ignoredTerms.get(receiver.id);
      if (ignored != null && ignored.incarnation == receiver.incarnation() && term < ignored.term) {
        if (rpc.deliveryEventNumber() > ignored.replyEventNumber) {
          reportViolation(receiver, ViolationKind.LATER_TERM_IGNORED, ignored.term)
              .because("it replies to S%d's %s with term %d", rpc.from, rpc.kind.paperName, term);
        }
      } else if (term < rpc.term && (rpc.isFromLeader() || rpc.isVoteGranted())) {
        ignoredTerms.put(
            receiver.id, new IgnoredTerm(rpc.term, receiver.incarnation(), facts.eventNumber()));
      }
    }

    private void reportLostTerm(ServerFacts server, String observation) {
      reportViolation(server, ViolationKind.TERM_LOST_IN_RESTART)
          .because(
              "before the restart it was in term %d; now %s",
              server.termBeforeRestart(), observation)
          .harms(Harm.DATA_OVER_RESTART);
    }
  }

  /**
   * A server votes only for a candidate whose log is at least as up to date as its own (§5.4.1). A
   * repeated request gets the same vote, so the log at the time of the first request counts.
   *
   * <p>Misses a bad vote if the voter's last entries are unknown: it created them as leader but
   * never sent them, or they reached it in an unrecognized message format.
   */
  static final class UpToDateVotes extends Monitor {

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      if (!rpc.isVoteGranted() || rpc.lastIndex < 0 || rpc.lastTerm < 0) {
        return;
      }
      int lastIndex =
          lastIndexKnownBefore(rpc.firstVoteRequest().deliveryEventNumber(), receiver.log);
      int lastTerm = receiver.log.termAt(lastIndex);
      if (lastIndex > 0 && rpc.isCandidateBehind(lastIndex, lastTerm)) {
        String doubt = whyEntryMayBeGone(receiver, lastIndex);
        boolean isStillThere = doubt.isEmpty() && likelyRemoval(rpc, receiver, lastIndex).isEmpty();
        Evidence evidence =
            new EntryTrace(receiver, lastIndex)
                .blameDelivery()
                .map(it ->
                    it.inferred()
                        .because("it later votes for S%d, which lacks that entry", rpc.from))
                .orElseGet(() ->
                    diagnose(rpc, receiver, lastIndex)
                        .because(
                            "S%d's last entry is at index %d in term %d, but %s %s an entry at index %d in term %d%s",
                            rpc.from,
                            rpc.lastIndex,
                            rpc.lastTerm,
                            receiver,
                            isStillThere ? "has" : "had",
                            lastIndex,
                            lastTerm,
                            doubt));
        reportViolation(evidence).involvingEntries(lastIndex, rpc.lastIndex);
      } else if (facts.areIndicesOneBased()) {
        checkAppliedEntries(rpc, receiver);
      }
    }

    /** Covers the entries that reached the voter in a snapshot, which its known log lacks. */
    private void checkAppliedEntries(RaftExchange rpc, ServerFacts voter) {
      int index = rpc.firstVoteRequest().receiverLastApplied();
      int term = facts.committed.termAt(index);
      if (term > 0 && rpc.isCandidateBehind(index, term)) {
        reportViolation(voter, ViolationKind.VOTED_FOR_STALE_LOG, rpc.from, rpc.term)
            .involvingEntries(index, rpc.lastIndex)
            .because(
                "S%d's last entry is at index %d in term %d, but %s has applied entry %d, from term %d",
                rpc.from, rpc.lastIndex, rpc.lastTerm, voter, index, term);
      }
    }

    /** A clause such as {@code " before it restarted"}; empty if the entry must still be there. */
    private static String whyEntryMayBeGone(ServerFacts voter, int index) {
      RaftExchange install = voter.lastInstallSnapshot();
      if (install != null
          && install.lastIndex < 0
          && voter.log.hadEntryBefore(index, install.deliveryEventNumber())) {
        return " before it received a snapshot that the kit could not read";
      }
      if (voter.log.hadEntryBefore(index, voter.crashEventNumber())) {
        return " before it restarted";
      }
      boolean mayHaveTruncated =
          voter.recentAppends().stream()
              .filter(it -> it.isRejectedForLogMismatch() && index < it.prevLogIndex)
              .anyMatch(it -> voter.log.hadEntryBefore(index, it.deliveryEventNumber()));
      return mayHaveTruncated ? " before it rejected an AppendEntries; does it still?" : "";
    }

    /** Picks the likely bug: the voter may have compared logs correctly but lost entries. */
    private static Evidence diagnose(RaftExchange rpc, ServerFacts voter, int lastIndex) {
      return likelyRemoval(rpc, voter, lastIndex)
          .map(it ->
              evidenceAbout(
                  voter,
                  ViolationKind.VOTED_WITHOUT_ENTRY,
                  rpc.from,
                  rpc.term,
                  lastIndex,
                  it.circumstance()))
          .orElseGet(() -> diagnoseComparison(rpc, voter, lastIndex));
    }

    private static Optional<EntryTrace.Removal> likelyRemoval(
        RaftExchange rpc, ServerFacts voter, int lastIndex) {
      EntryTrace trace = new EntryTrace(voter, lastIndex);
      return Stream.of(
              trace.removalByRejection(),
              trace.removalBySnapshot(),
              trace.removalByTruncation(),
              trace.removalByRestart().filter(_ -> !voter.hasLogSurvivedRestart()),
              trace.removalByShortAppend().filter(it -> it.lastKeptIndex() > 0))
          .flatMap(Optional::stream)
          // A removal explains the vote only if the shortened log would have justified it.
          .filter(it -> !rpc.isCandidateBehind(it.lastKeptIndex(), it.lastKeptTerm()))
          .findFirst();
    }

    private static Evidence diagnoseComparison(RaftExchange rpc, ServerFacts voter, int lastIndex) {
      int removedIndex = voter.log.lastRemovedIndex();
      return voter.log.hadEntryBefore(lastIndex, voter.shortAppendEventNumber())
              && removedIndex > lastIndex
              && !rpc.isCandidateBehind(removedIndex, voter.log.formerTermAt(removedIndex))
          ? evidenceAbout(
              voter, ViolationKind.VOTED_WITH_DELETED_ENTRY, rpc.from, rpc.term, removedIndex)
          : evidenceAbout(voter, ViolationKind.VOTED_FOR_STALE_LOG, rpc.from, rpc.term);
    }

    private static int lastIndexKnownBefore(long eventNumber, KnownLog log) {
      int index = log.lastIndex();
      while (index > 0 && !log.hadEntryBefore(index, eventNumber)) {
        index--;
      }
      return index;
    }
  }
}
