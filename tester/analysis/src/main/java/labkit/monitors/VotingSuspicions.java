package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.ViolationKind;
import labkit.monitors.Streaks.Streak;
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about voters, and about leaders in elections. */
final class VotingSuspicions {

  private VotingSuspicions() {}

  /**
   * A server keeps denying votes although it has not voted in those terms and the candidates are up
   * to date (Figure 2).
   *
   * <p>Skips a server whose log is unknown, or that recently heard from a leader (§6).
   */
  static final class RefusedVotes extends Monitor
      implements Listener.RequestSent,
          Listener.CustomRpc,
          Listener.RequestDelivered,
          Listener.ReplySent {

    private static final int TERM_THRESHOLD = 3;
    private static final long LEADER_LEASE_NANOS = 250_000_000;

    private final Set<ServerTerm> granted = new HashSet<>();
    private final Map<ServerTerm, Integer> unanswered = new HashMap<>();
    private final Map<Integer, Long> lastHeartbeatNanos = new HashMap<>();
    private final Map<Integer, Set<Integer>> refusedTerms = new HashMap<>();

    /** A candidate has voted for itself, so it was right to deny others in this term. */
    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isVote() && refusedTerms.containsKey(from.id)) {
        refusedTerms.get(from.id).remove(rpc.term);
      }
    }

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isVote()) {
        unanswered.merge(new ServerTerm(to.id, rpc.term), 1, Integer::sum);
      } else {
        lastHeartbeatNanos.put(to.id, facts.nanos());
      }
    }

    /** The message might come from a leader. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      lastHeartbeatNanos.put(to.id, facts.nanos());
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      if (!rpc.isVote()) {
        return;
      }
      ServerTerm vote = new ServerTerm(receiver.id, rpc.term);
      boolean isOnlyRequest = unanswered.merge(vote, -1, Integer::sum) == 0;
      if (rpc.isGranted()) {
        granted.add(vote);
        refusedTerms.remove(receiver.id);
      } else if (isOnlyRequest
          && !granted.contains(vote)
          && isUpToDate(rpc, receiver)
          && hasNoReasonToDeny(rpc, receiver)) {
        Set<Integer> terms = refusedTerms.computeIfAbsent(receiver.id, _ -> new HashSet<>());
        if (terms.add(rpc.term) && terms.size() == TERM_THRESHOLD) {
          reportSuspicion(receiver, ViolationKind.VOTE_DENIED_WITHOUT_REASON)
              .because(
                  "this has happened in %d terms; the latest candidate is S%d in term %d, whose"
                      + " log is at least as up to date",
                  TERM_THRESHOLD, rpc.from, rpc.term);
        }
      }
    }

    private static boolean isUpToDate(RaftExchange rpc, ServerFacts voter) {
      int term = voter.log.term(voter.maxLogLength());
      return voter.isLogLengthBounded()
          && (voter.maxLogLength() == 0
              || (rpc.lastIndex >= voter.maxLogLength()
                  && rpc.lastTerm >= (term < 0 ? voter.maxLeaderTerm() : term)));
    }

    private boolean hasNoReasonToDeny(RaftExchange rpc, ServerFacts voter) {
      long heard = lastHeartbeatNanos.getOrDefault(voter.id, -LEADER_LEASE_NANOS);
      return rpc.hasReadableResult()
          && rpc.replyTerm() == rpc.term
          && !voter.campaignTerms().contains(rpc.term)
          && facts.nanos() - heard > LEADER_LEASE_NANOS;
    }
  }

  /**
   * A leader starts an election, although election timeouts apply only to followers and candidates
   * (§5.2). {@link LeaderSuspicions.SilentLeader} explains elections that followers start.
   */
  static final class LeaderCampaigns extends Monitor implements Listener.RequestSent {

    /** Shorter than any election timeout, so the server cannot have stepped down and timed out. */
    private static final long RECENT_NANOS = 120_000_000;

    private final Map<Integer, Long> lastSentAsLeader = new HashMap<>();

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isFromLeader()) {
        lastSentAsLeader.put(from.id, facts.nanos());
      } else if (from.isNewElection(rpc)
          && from.leadership().term == rpc.term - 1
          && from.maxTerm() < rpc.term
          && facts.nanos() - lastSentAsLeader.getOrDefault(from.id, 0L) < RECENT_NANOS) {
        reportSuspicion(from, ViolationKind.LEADER_STARTED_ELECTION, from.leadership().term);
      }
    }
  }

  /**
   * A leader stays in its term despite replies from a server in a later one. It must step down
   * (§5.1), or that server will never accept a leader again.
   */
  static final class LaterTermIgnored extends Monitor implements Listener.ReplyReceived {

    private static final int REPLY_THRESHOLD = 10;
    private static final long TIMEOUT_NANOS = 1_500_000_000;

    /** Streaks of such replies, by the leader's term. */
    private final Streaks<Integer> laterTermReplies = new Streaks<>();

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
      ServerFacts follower = facts.server(rpc.to);
      if (!rpc.isFromLeader() || follower.maxTerm() <= rpc.term) {
        laterTermReplies.end(rpc.link());
        return;
      }
      Streak<Integer> streak = laterTermReplies.add(rpc.link(), rpc.term, facts.nanos());
      if (streak.count() > REPLY_THRESHOLD && facts.nanos() - streak.sinceNanos() > TIMEOUT_NANOS) {
        reportSuspicion(sender, ViolationKind.LEADER_DID_NOT_STEP_DOWN, rpc.term, rpc.to)
            .because(
                "S%d has moved on to term %d and has since replied to the leader %d times",
                rpc.to, follower.maxTerm(), streak.count() - 1)
            .since(streak.sinceNanos())
            .lastsWhile(() -> sender.maxTerm() == rpc.term);
        laterTermReplies.end(rpc.link());
      }
    }
  }
}
