package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about how candidates ask for votes. */
final class CandidateSuspicions {

  private CandidateSuspicions() {}

  /**
   * A suspicion: a candidate asks one server for its vote and then nobody for a while, or begins
   * the next election before it has asked every server (§5.2: it "issues RequestVote RPCs in
   * parallel to each of the other servers").
   *
   * <p>Does not catch a candidate that asks the servers in turn, but in time.
   */
  static final class VotesInParallel extends Monitor {

    private static final int MANY = 2;

    /** Longer than a server that is there needs to answer. */
    private static final long LONG_NANOS = 300_000_000;

    /**
     * An election.
     *
     * @param unfinished how many in a row before it ended before all servers were asked
     * @param sinceNanos when it began
     */
    private record Campaign(int term, Set<Integer> asked, int unfinished, long sinceNanos) {}

    private final Map<Integer, Campaign> campaigns = new HashMap<>();

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isVote()) {
        return;
      }
      Campaign last = campaigns.getOrDefault(from.id, new Campaign(-1, Set.of(), 0, 0));
      if (rpc.term > last.term) {
        begins(from, rpc, last);
      } else if (rpc.term == last.term) {
        last.asked.add(rpc.to);
      }
    }

    @Override
    public void event(Event event) {
      if (facts.hasTimePassed()) {
        new TreeMap<>(campaigns).forEach(this::look);
      }
    }

    private void look(int id, Campaign now) {
      ServerFacts candidate = facts.peer(id);
      boolean isCandidate =
          candidate.isUp
              && candidate.termShown == now.term
              && candidate.leadersTerm < now.term
              && candidate.votesWithItsOwn(now.term).size() < facts.majority();
      if (isCandidate
          && now.asked.size() == 1
          && facts.size() > 2
          && facts.nanos() - now.sinceNanos > LONG_NANOS) {
        suspicious(candidate, ViolationKind.ASKED_ONE_VOTER, names(now.asked))
            .because(
                "%.1f s into its election for term %d; send the requests to all peers in parallel",
                LONG_NANOS / 1e9, now.term)
            .since(now.sinceNanos)
            .lastsWhile(() -> candidate.leadersTerm < now.term && candidate.leads.term < now.term);
        campaigns.remove(id);
      }
    }

    private static String names(Set<Integer> servers) {
      return servers.stream().map(id -> "S" + id).collect(Collectors.joining(", "));
    }

    /** It may ask for a vote. */
    @Override
    public void unread(ServerFacts from, ServerFacts to) {
      campaigns.remove(from.id);
    }

    private void begins(ServerFacts candidate, RaftExchange rpc, Campaign last) {
      boolean isUnfinished = rpc.term == last.term + 1 && last.asked.size() < facts.size() - 1;
      int unfinished = isUnfinished ? last.unfinished + 1 : 0;
      campaigns.put(
          candidate.id,
          new Campaign(rpc.term, new HashSet<>(Set.of(rpc.to)), unfinished, facts.nanos()));
      if (unfinished == MANY) {
        suspicious(candidate, ViolationKind.SKIPPED_VOTERS)
            .because(
                "in term %d it asked only %s before starting its next election",
                last.term, names(last.asked));
      }
    }
  }

  /**
   * A suspicion: a majority votes for a candidate in its term, and it begins the next election
   * instead of leading (§5.2). Its own vote counts, too.
   *
   * <p>Does not catch a candidate to which this happens once: the last vote may have come when its
   * election timeout was over.
   */
  static final class WonElections extends Monitor {

    private static final int SEVERAL = 2;

    /** Longer than a candidate needs to count a vote. */
    private static final long A_WHILE = 100_000_000;

    /** The last election that a server has won, and how many such ones in a row led to nothing. */
    private record Won(int term, long atNanos, int before) {}

    private final Map<Integer, Won> elections = new HashMap<>();

    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {
      Won last = elections.get(at.id);
      if (rpc.isVoteInItsTerm()
          && rpc.term == at.termShown
          && rpc.term > at.leads.term
          && (last == null || last.term < rpc.term)
          && at.votesWithItsOwn(rpc.term).size() >= facts.majority()) {
        int before = last != null && last.term == rpc.term - 1 ? last.before + 1 : 0;
        elections.put(at.id, new Won(rpc.term, facts.nanos(), before));
      }
    }

    /** A later term ends an election that was won. */
    @Override
    public void delivered(RaftExchange rpc, ServerFacts to) {
      Won last = elections.get(to.id);
      if (last != null && rpc.term > last.term) {
        elections.remove(to.id);
      }
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      Won last = elections.get(from.id);
      if (last == null || rpc.isLeaders()) {
        elections.remove(from.id);
      } else if (from.beginsElection(rpc)
          && rpc.term == last.term + 1
          && last.before + 1 == SEVERAL
          && facts.nanos() - last.atNanos > A_WHILE) {
        suspicious(from, ViolationKind.WON_WITHOUT_LEADING, last.term)
            .because(
                "it has %s, out of %d servers, yet it starts another election",
                VoteRules.LeadersVotes.shown(from.votesWithItsOwn(last.term)), facts.size())
            .since(last.atNanos)
            .lastsWhile(() -> from.leadersTerm < last.term && from.leads.term < last.term);
      }
    }

    /** It may be a heartbeat. */
    @Override
    public void unread(ServerFacts from, ServerFacts to) {
      elections.remove(from.id);
    }

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Observed(int server, int _, boolean isLeader) when isLeader ->
            elections.remove(server);
        case Event.Crashed(int server) -> elections.remove(server);
        default -> {}
      }
    }
  }

  /**
   * A suspicion: a server begins one election after the other and sends no message (§5.2: "issues
   * RequestVote RPCs"). Its term shows the elections: {@code getState()} tells it.
   */
  static final class SilentCandidates extends Monitor {

    private static final int SEVERAL = 3;

    /** How often in a row the term of a server has grown by itself. */
    private record Growth(int count, long sinceNanos) {}

    private final Map<Integer, Growth> growths = new HashMap<>();
    private final Map<Integer, Integer> terms = new HashMap<>();

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
            growths.remove(sent.from().number());
        case Event.Delivered(long _, int server) -> growths.remove(server);
        case Event.Crashed(int server) -> growths.remove(server);
        case Event.Observed(int server, int term, boolean _) when server >= 0 -> {
          if (term > terms.getOrDefault(server, 0)) {
            grows(facts.peer(server), term);
          }
          terms.put(server, term);
        }
        default -> {}
      }
    }

    private void grows(ServerFacts server, int term) {
      Growth before = growths.getOrDefault(server.id, new Growth(0, facts.nanos()));
      Growth now = new Growth(before.count + 1, before.sinceNanos);
      growths.put(server.id, now);
      if (now.count == SEVERAL && facts.size() > 1) {
        suspicious(server, ViolationKind.SILENT_CANDIDATE)
            .because("its term has risen to %d, but it has sent no RPCs", term)
            .since(now.sinceNanos)
            .lastsWhile(() -> growths.containsKey(server.id));
      }
    }
  }

  /**
   * A suspicion: a candidate asks again for votes that were refused in the same term. Each election
   * needs a new term, in which nobody has voted yet (§5.2: "a follower increments its current
   * term").
   *
   * <p>Does not count requests that are repeated because no reply has come.
   */
  static final class TermsOfCampaigns extends Monitor {

    private static final int MANY = 3;

    private record Refusal(int candidate, int term, int voter) {}

    private final Set<Refusal> refusals = new HashSet<>();
    private final Map<Refusal, Integer> askedAgain = new HashMap<>();

    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {
      if (rpc.isVote() && rpc.tellsResult() && !rpc.isGranted() && rpc.replyTerm() <= rpc.term) {
        refusals.add(new Refusal(at.id, rpc.term, rpc.to));
      }
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      Refusal refusal = new Refusal(from.id, rpc.term, rpc.to);
      if (rpc.isVote()
          && refusals.contains(refusal)
          && askedAgain.merge(refusal, 1, Integer::sum) == MANY) {
        suspicious(from, ViolationKind.ELECTION_WITHOUT_NEW_TERM, rpc.term)
            .because("S%d had already denied its vote and was asked %d more times", rpc.to, MANY);
      }
    }
  }
}
