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

/** Suspicions about voters, and about leaders in elections. */
final class VotingSuspicions {

  private VotingSuspicions() {}

  /**
   * A suspicion: a server refuses votes again and again though it has not voted in these terms and
   * the candidates' logs are up-to-date (Figure 2: "grant vote").
   *
   * <p>Does not catch refusals by a server whose log is unknown, or that has just heard from a
   * leader, since it may then ignore RequestVote (§6).
   */
  static final class RefusedVotes extends Monitor {

    private static final int MANY = 3;
    private static final long LEADER_FORGOTTEN_NANOS = 250_000_000;

    private final Set<ServerTerm> granted = new HashSet<>();

    /** How many requests for the vote are not answered yet. */
    private final Map<ServerTerm, Integer> open = new HashMap<>();

    private final Map<Integer, Long> heardLeader = new HashMap<>();
    private final Map<Integer, Set<Integer>> refusedTerms = new HashMap<>();

    /** A candidate has voted for itself, so its refusals in this term were correct. */
    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isVote() && refusedTerms.containsKey(from.id)) {
        refusedTerms.get(from.id).remove(rpc.term);
      }
    }

    @Override
    public void delivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isVote()) {
        open.merge(new ServerTerm(to.id, rpc.term), 1, Integer::sum);
      } else {
        heardLeader.put(to.id, facts.nanos());
      }
    }

    /** It may come from a leader. */
    @Override
    public void unread(ServerFacts from, ServerFacts to) {
      heardLeader.put(to.id, facts.nanos());
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      if (!rpc.isVote()) {
        return;
      }
      ServerTerm vote = new ServerTerm(by.id, rpc.term);
      boolean isAlone = open.merge(vote, -1, Integer::sum) == 0;
      if (rpc.isGranted()) {
        granted.add(vote);
        refusedTerms.remove(by.id);
      } else if (isAlone
          && !granted.contains(vote)
          && isUpToDate(rpc, by)
          && hasNoReason(rpc, by)) {
        Set<Integer> terms = refusedTerms.computeIfAbsent(by.id, _ -> new HashSet<>());
        if (terms.add(rpc.term) && terms.size() == MANY) {
          suspicious(by, ViolationKind.VOTE_DENIED_WITHOUT_REASON)
              .because(
                  "this has happened in %d terms; the latest candidate is S%d in term %d, whose"
                      + " log is at least as up to date",
                  MANY, rpc.from, rpc.term);
        }
      }
    }

    private static boolean isUpToDate(RaftExchange rpc, ServerFacts voter) {
      int term = voter.log.term(voter.longest);
      return voter.isLongestKnown
          && (voter.longest == 0
              || (rpc.last >= voter.longest
                  && rpc.lastTerm >= (term < 0 ? voter.leadersTerm : term)));
    }

    private boolean hasNoReason(RaftExchange rpc, ServerFacts voter) {
      long heard = heardLeader.getOrDefault(voter.id, -LEADER_FORGOTTEN_NANOS);
      return rpc.tellsResult()
          && rpc.replyTerm() == rpc.term
          && !voter.campaigns.contains(rpc.term)
          && facts.nanos() - heard > LEADER_FORGOTTEN_NANOS;
    }
  }

  /**
   * A suspicion: a leader begins an election. Its election timeout is for followers and candidates
   * only (§5.2).
   *
   * <p>Does not catch a server that hears its leader and begins an election all the same. {@link
   * LeaderSuspicions.SilentLeader} tells why others begin one.
   */
  static final class LeaderCampaigns extends Monitor {

    /** Shorter than any election timeout: a server that has led until then has not stepped down. */
    private static final long A_MOMENT = 120_000_000;

    /** By server: when it has sent its last request as a leader. */
    private final Map<Integer, Long> led = new HashMap<>();

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isLeaders()) {
        led.put(from.id, facts.nanos());
      } else if (from.beginsElection(rpc)
          && from.leads.term == rpc.term - 1
          && from.termShown < rpc.term
          && facts.nanos() - led.getOrDefault(from.id, 0L) < A_MOMENT) {
        suspicious(from, ViolationKind.LEADER_STARTED_ELECTION, from.leads.term);
      }
    }
  }

  /**
   * A suspicion: a leader goes on in its term though it sends entries to a server that has shown a
   * later one. It must step down as soon as an answer tells it that term (§5.1); otherwise the
   * server never accepts a leader again.
   *
   * <p>Does not catch a leader that gets no answers.
   */
  static final class LaterTermIgnored extends Monitor {

    private static final int SEVERAL = 10;
    private static final long LONG_NANOS = 1_500_000_000;

    /** The answers of a server in a later term, by the term of the leader that has got them. */
    private final Streaks<Integer> answers = new Streaks<>();

    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {
      ServerFacts follower = facts.peer(rpc.to);
      if (!rpc.isLeaders() || follower.termShown <= rpc.term) {
        answers.end(rpc.link());
        return;
      }
      Streak<Integer> now = answers.add(rpc.link(), rpc.term, facts.nanos());
      if (now.count() > SEVERAL && facts.nanos() - now.sinceNanos() > LONG_NANOS) {
        suspicious(at, ViolationKind.LEADER_DID_NOT_STEP_DOWN, rpc.term, rpc.to)
            .because(
                "S%d has moved on to term %d and has since replied to the leader %d times",
                rpc.to, follower.termShown, now.count() - 1)
            .since(now.sinceNanos())
            .lastsWhile(() -> at.termShown == rpc.term);
        answers.end(rpc.link());
      }
    }
  }
}
