package labkit.monitors;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KnownLog;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Who may vote for whom, and who may lead. */
final class VoteRules {

  private VoteRules() {}

  /**
   * A server votes for at most one candidate in a term (§5.2), even over restarts, since the vote
   * is persistent (Figure 2). A candidate votes for itself.
   *
   * <p>Does not catch a vote in reply to a request that the network has reported as lost.
   */
  static final class OneVote extends Monitor {

    private record Vote(int candidate, int starts) {}

    private final Map<ServerTerm, Vote> votes = new HashMap<>();

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isVote()) {
        votes(from, rpc.term, from.id);
      }
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      if (rpc.isVoteInItsTerm()) {
        votes(by, rpc.term, rpc.from);
      }
    }

    private void votes(ServerFacts server, int term, int candidate) {
      Vote before =
          votes.putIfAbsent(new ServerTerm(server.id, term), new Vote(candidate, server.starts));
      if (before != null && before.candidate != candidate) {
        wrong(
                server,
                before.starts == server.starts
                    ? ViolationKind.VOTED_TWICE
                    : ViolationKind.VOTED_TWICE_ACROSS_RESTART,
                term)
            .because("first for S%d, then for S%d", before.candidate, candidate);
      }
    }
  }

  /**
   * A candidate becomes leader only with votes from a majority in its term (§5.2).
   *
   * <p>Does not catch a leader that sends nothing: see {@link SaidToLead}. {@link OneVote} and
   * {@link UpToDateVotes} check whether the votes were correct. Judges nothing if replies lack
   * voteGranted.
   */
  static final class LeadersVotes extends Monitor {

    private final Set<ServerTerm> seen = new HashSet<>();

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isLeaders() || !seen.add(new ServerTerm(from.id, rpc.term))) {
        return;
      }
      Set<Integer> votes = from.votesWithItsOwn(rpc.term);
      if (facts.areVotesTold && votes.size() < facts.majority()) {
        wrong(withoutMajority(from, rpc.term))
            .because(
                "in this term it received only %s, out of %d servers", shown(votes), facts.size());
      }
    }

    private Evidence withoutMajority(ServerFacts leader, int term) {
      ServerFacts.LateVote late = leader.lateVote;
      if (late != null && late.cameIn() == term) {
        return about(leader, ViolationKind.ELECTED_WITH_STALE_VOTE, term, late.term());
      }
      return leader.campaigns.stream()
          .filter(
              before -> before < term && leader.votesWithItsOwn(before).size() >= facts.majority())
          .max(Comparator.naturalOrder())
          .map(before -> about(leader, ViolationKind.ELECTED_WITH_EARLIER_VOTES, term, before))
          .orElseGet(() -> about(leader, ViolationKind.ELECTED_WITHOUT_MAJORITY, term));
    }

    static String shown(Set<Integer> votes) {
      return (votes.size() == 1 ? "a vote from " : "votes from ")
          + votes.stream().map(server -> "S" + server).collect(Collectors.joining(", "));
    }
  }

  /**
   * {@code getState()} calls only a server the leader that has a majority of votes in its term
   * (§5.2).
   *
   * <p>Does not catch a server that is called the leader for a moment. {@link LeadersVotes} tells
   * of one that also acts as the leader.
   */
  static final class SaidToLead extends Monitor {

    /** Longer than a leader needs to send its first heartbeat. */
    private static final long A_WHILE = 250_000_000;

    private record Claim(int term, long sinceNanos, boolean isReported) {}

    /** The servers that say that they lead. */
    private final Map<Integer, Claim> claims = new HashMap<>();

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Observed(int server, int term, boolean isLeader) when server >= 0 -> {
          Claim before = claims.remove(server);
          if (isLeader) {
            boolean isSame = before != null && before.term == term;
            claims.put(server, isSame ? before : new Claim(term, facts.nanos(), false));
          }
        }
        case Event.Crashed(int server) -> claims.remove(server);
        default -> {}
      }
      if (facts.hasTimePassed() && facts.areVotesTold) {
        claims.replaceAll((server, claim) -> look(facts.peer(server), claim));
      }
    }

    private Claim look(ServerFacts server, Claim claim) {
      if (claim.isReported
          || facts.nanos() - claim.sinceNanos < A_WHILE
          || !isUnfounded(server, claim)) {
        return claim;
      }
      wrong(server, ViolationKind.CLAIMED_LEADERSHIP, claim.term)
          .because(
              "getState() returns isLeader = true, but in this term it received only %s and"
                  + " has sent no AppendEntries",
              LeadersVotes.shown(server.votesWithItsOwn(claim.term)))
          .since(claim.sinceNanos)
          .lastsWhile(
              () -> claims.containsKey(server.id) && isUnfounded(server, claims.get(server.id)));
      return new Claim(claim.term, claim.sinceNanos, true);
    }

    private boolean isUnfounded(ServerFacts server, Claim claim) {
      return server.leads.term != claim.term
          && server.votesWithItsOwn(claim.term).size() < facts.majority();
    }
  }

  /**
   * At most one leader is elected in a term: Election Safety (Figure 3, §5.2). A server that sends
   * AppendEntries or InstallSnapshot counts as leader.
   *
   * <p>Does not catch a second leader that sends nothing.
   */
  static final class OneLeader extends Monitor {

    private final Map<Integer, Integer> leaders = new HashMap<>();

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isLeaders()) {
        return;
      }
      Integer first = leaders.putIfAbsent(rpc.term, from.id);
      if (first != null && first != from.id) {
        wrong(Evidence.of(ViolationKind.TWO_LEADERS, rpc.term))
            .at(first, from.id)
            .because("%s and %s", leader(facts.peer(first), rpc.term), leader(from, rpc.term));
      }
    }

    private static String leader(ServerFacts server, int term) {
      return "S%d (%s)".formatted(server.id, LeadersVotes.shown(server.votesWithItsOwn(term)));
    }
  }

  /**
   * A server votes only for a candidate whose log is at least as up-to-date as its own (§5.4.1).
   *
   * <p>A request that comes again gets the same vote again, though the voter's log has grown: what
   * counts is its log when the first one came.
   *
   * <p>Does not catch a vote if the voter's last entries are unknown, because it appended them as
   * leader and never sent them, or got them in messages that cannot be read.
   */
  static final class UpToDateVotes extends Monitor {

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      if (!rpc.isGranted() || rpc.last < 0 || rpc.lastTerm < 0) {
        return;
      }
      int own = lastKnownBefore(rpc.firstForVote.deliveredAt, by.log);
      int ownTerm = by.log.term(own);
      if (own > 0 && isBehind(rpc, own, ownTerm)) {
        wrong(diagnose(rpc, by, own))
            .because(
                "S%d's log ends at index %d (term %d), but %s has index %d (term %d)",
                rpc.from, rpc.last, rpc.lastTerm, by, own, ownTerm);
      }
    }

    /** It may compare rightly, with a log that is not what it should be. */
    private static Evidence diagnose(RaftExchange rpc, ServerFacts by, int own) {
      RaftExchange snapshot = by.lastSnapshot;
      if (snapshot != null
          && 0 < snapshot.last
          && snapshot.last < own
          && by.log.isKnownBefore(own, snapshot.deliveredAt)
          && !isBehind(rpc, snapshot.last, snapshot.lastTerm)) {
        return about(
            by, ViolationKind.VOTED_AFTER_SNAPSHOT_TRUNCATION, rpc.from, rpc.term, snapshot.last);
      }
      if (by.isRestarted()
          && by.acceptedAt < 0
          && by.log.isKnownBefore(own, by.crashedAt)
          && !by.hasKeptItsLog()) {
        return about(by, ViolationKind.VOTED_AFTER_LOSING_LOG, rpc.from, rpc.term);
      }
      if (!by.log.isKnownBefore(own, by.inDoubtBefore)) {
        return about(by, ViolationKind.VOTED_FOR_STALE_LOG, rpc.from, rpc.term);
      }
      int end = by.inDoubtFrom;
      boolean isShortened = 0 < end && end < own && !isBehind(rpc, end, by.log.term(end));
      if (isShortened) {
        return about(by, ViolationKind.VOTED_AFTER_TRUNCATION, rpc.from, rpc.term, end);
      }
      int removed = by.log.lastRemoved();
      return removed > own && !isBehind(rpc, removed, by.log.formerTerm(removed))
          ? about(by, ViolationKind.VOTED_WITH_DELETED_ENTRY, rpc.from, rpc.term, removed)
          : about(by, ViolationKind.VOTED_AGAINST_ACKNOWLEDGED_LOG, rpc.from, rpc.term);
    }

    private static int lastKnownBefore(long event, KnownLog log) {
      int index = log.last();
      while (index > 0 && !log.isKnownBefore(index, event)) {
        index--;
      }
      return index;
    }

    /** Whether the candidate's log is less up-to-date than a log that has this entry. */
    static boolean isBehind(RaftExchange candidate, int index, int term) {
      return candidate.lastTerm < term || (candidate.lastTerm == term && candidate.last < index);
    }
  }
}
