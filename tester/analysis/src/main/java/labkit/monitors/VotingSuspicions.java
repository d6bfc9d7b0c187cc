package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.ViolationKind;
import labkit.monitors.Streaks.Streak;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * Heuristic checks on voters, and on leaders during elections. They report suspicions: behavior
 * that a correct run rarely shows. § cites the Raft paper.
 */
final class VotingSuspicions {

  private VotingSuspicions() {}

  /**
   * A server keeps denying votes although it has not voted in those terms and the candidates are up
   * to date (Figure 2).
   *
   * <p>Skips a server whose log is unknown, or that recently heard from a leader (§6).
   */
  static final class RefusedVotes extends Monitor {

    private static final int DENIED_TERMS_THRESHOLD = 3;

    /** For this long after a heartbeat, a server may deny votes to protect its leader (§6). */
    private static final long LEADER_LEASE_NANOS = 250_000_000;

    private final Set<ServerTerm> termsWithVote = new HashSet<>();
    private final Map<ServerTerm, Integer> unansweredCounts = new HashMap<>();
    private final Map<Integer, Long> lastHeartbeatNanos = new HashMap<>();
    private final Map<Integer, Set<Integer>> deniedTerms = new HashMap<>();

    /** A candidate has voted for itself, so it was right to deny others in this term. */
    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isRequestVote() && deniedTerms.containsKey(from.id)) {
        deniedTerms.get(from.id).remove(rpc.term);
      }
    }

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isRequestVote()) {
        unansweredCounts.merge(new ServerTerm(to.id, rpc.term), 1, Integer::sum);
      } else {
        lastHeartbeatNanos.put(to.id, facts.nowNanos());
      }
    }

    /** An unrecognized RPC might come from a leader. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      lastHeartbeatNanos.put(to.id, facts.nowNanos());
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts voter) {
      if (!rpc.isRequestVote()) {
        return;
      }
      ServerTerm voterTerm = new ServerTerm(voter.id, rpc.term);
      // The vote may have gone to another request from this term that is still unanswered.
      boolean areAllAnswered = unansweredCounts.merge(voterTerm, -1, Integer::sum) == 0;
      if (rpc.isVoteGranted()) {
        termsWithVote.add(voterTerm);
        deniedTerms.remove(voter.id);
      } else if (areAllAnswered
          && !termsWithVote.contains(voterTerm)
          && isCandidateUpToDate(rpc, voter)
          && hasNoReasonToDeny(rpc, voter)) {
        Set<Integer> terms = deniedTerms.computeIfAbsent(voter.id, _ -> new HashSet<>());
        if (terms.add(rpc.term) && terms.size() == DENIED_TERMS_THRESHOLD) {
          reportSuspicion(voter, ViolationKind.VOTE_DENIED_WITHOUT_REASON)
              .because(
                  "this has happened in %d terms; the latest candidate is S%d in term %d, whose"
                      + " log is at least as up to date",
                  DENIED_TERMS_THRESHOLD, rpc.from, rpc.term);
        }
      }
    }

    /** True only if the candidate's log is certainly at least as up to date as the voter's. */
    private static boolean isCandidateUpToDate(RaftExchange rpc, ServerFacts voter) {
      int term = voter.log.termAt(voter.logLengthBound()); // negative if unknown
      return voter.isLogLengthBounded()
          && (voter.logLengthBound() == 0
              || (rpc.lastIndex >= voter.logLengthBound()
                  && rpc.lastTerm >= (term < 0 ? voter.maxTermFromLeaders() : term)));
    }

    private boolean hasNoReasonToDeny(RaftExchange rpc, ServerFacts voter) {
      long heartbeatNanos = lastHeartbeatNanos.getOrDefault(voter.id, -LEADER_LEASE_NANOS);
      return rpc.hasReadableResult()
          && rpc.replyTerm() == rpc.term
          && !voter.campaignTerms().contains(rpc.term)
          && facts.nowNanos() - heartbeatNanos > LEADER_LEASE_NANOS;
    }
  }

  /**
   * A leader starts an election, although election timeouts apply only to followers and candidates
   * (§5.2). {@link LeaderSuspicions.SilentLeader} explains elections that followers start.
   */
  static final class LeaderCampaigns extends Monitor {

    /** Too short for a server with a typical election timeout to step down and time out. */
    private static final long RECENT_NANOS = 120_000_000;

    private final Map<Integer, Long> lastLeaderRpcNanos = new HashMap<>();

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isFromLeader()) {
        lastLeaderRpcNanos.put(from.id, facts.nowNanos());
      } else if (from.isNewElection(rpc)
          && from.leadership().term == rpc.term - 1
          && from.maxTermSent() < rpc.term
          && facts.nowNanos() - lastLeaderRpcNanos.getOrDefault(from.id, 0L) < RECENT_NANOS) {
        reportSuspicion(from, ViolationKind.LEADER_STARTED_ELECTION, from.leadership().term);
      }
    }
  }

  /**
   * A leader stays in its term despite replies from a server in a later one. It must step down
   * (§5.1), or that server will never accept a leader again.
   */
  static final class LaterTermIgnored extends Monitor {

    private static final int MAX_IGNORED_REPLIES = 10;
    private static final long MAX_STEP_DOWN_NANOS = 1_500_000_000;

    /** Counts each follower's consecutive replies from a later term, per term of the leader. */
    private final Streaks<Integer> laterTermReplies = new Streaks<>();

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts leader) {
      ServerFacts follower = facts.server(rpc.to);
      if (!rpc.isFromLeader() || follower.maxTermSent() <= rpc.term) {
        laterTermReplies.end(rpc.link());
        return;
      }
      Streak<Integer> streak = laterTermReplies.add(rpc.link(), rpc.term, facts.nowNanos());
      if (streak.count() > MAX_IGNORED_REPLIES
          && facts.nowNanos() - streak.sinceNanos() > MAX_STEP_DOWN_NANOS) {
        reportSuspicion(leader, ViolationKind.LEADER_DID_NOT_STEP_DOWN, rpc.term, rpc.to)
            .because(
                "S%d has moved on to term %d and has since replied to the leader %d times",
                rpc.to, follower.maxTermSent(), streak.count() - 1)
            .since(streak.sinceNanos())
            .lastsWhile(() -> leader.maxTermSent() == rpc.term);
        laterTermReplies.end(rpc.link());
      }
    }
  }
}
