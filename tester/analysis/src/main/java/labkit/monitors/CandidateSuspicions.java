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

/**
 * Heuristic checks on how candidates ask for votes. Each class's comment describes the suspicious
 * behavior that it reports, which a correct run rarely shows.
 */
final class CandidateSuspicions {

  private CandidateSuspicions() {}

  private static boolean knowsNoLeaderSince(ServerFacts server, int term) {
    return server.maxTermFromLeaders() < term && server.leadership().term < term;
  }

  /**
   * A candidate asks one server for its vote and then stalls, or twice in a row starts its next
   * election before it has asked everyone. It must send RequestVote in parallel (§5.2).
   *
   * <p>Misses a candidate that asks sequentially but quickly.
   */
  static final class VotesInParallel extends Monitor {

    private static final int INCOMPLETE_ELECTIONS_TO_REPORT = 2;

    /** Longer than a reachable server takes to reply. */
    private static final long MAX_STALL_NANOS = 300_000_000;

    /**
     * A candidate's latest election. The streak counts the elections in a row, just before this
     * one, that skipped a server.
     */
    private record Campaign(int term, Set<Integer> asked, int incompleteStreak, long sinceNanos) {}

    private final Map<Integer, Campaign> campaigns = new HashMap<>();

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isRequestVote()) {
        return;
      }
      Campaign last = campaigns.getOrDefault(from.id, new Campaign(-1, Set.of(), 0, 0));
      if (rpc.term > last.term) {
        onElectionStarted(from, rpc, last);
      } else if (rpc.term == last.term) {
        last.asked.add(rpc.to);
      }
    }

    @Override
    public void onEvent(Event event) {
      if (facts.isPeriodicCheckDue()) {
        new TreeMap<>(campaigns).forEach(this::checkProgress);
      }
    }

    private void checkProgress(int id, Campaign campaign) {
      ServerFacts candidate = facts.server(id);
      boolean isStillCampaigning =
          candidate.isUp()
              && candidate.maxTermSent() == campaign.term
              && candidate.maxTermFromLeaders() < campaign.term
              && candidate.voters(campaign.term).size() < facts.majority();
      if (isStillCampaigning
          && campaign.asked.size() == 1
          && facts.serverCount() > 2
          && facts.nowNanos() - campaign.sinceNanos > MAX_STALL_NANOS) {
        reportSuspicion(candidate, ViolationKind.ASKED_ONE_VOTER, names(campaign.asked))
            .because(
                "%.1f s have passed since it became a candidate in term %d; send the requests to all peers in parallel",
                MAX_STALL_NANOS / 1e9, campaign.term)
            .since(campaign.sinceNanos)
            .lastsWhile(() -> knowsNoLeaderSince(candidate, campaign.term));
        campaigns.remove(id);
      }
    }

    private static String names(Set<Integer> servers) {
      return servers.stream().map(id -> "S" + id).collect(Collectors.joining(", "));
    }

    /** An unrecognized RPC might be a RequestVote. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      campaigns.remove(from.id);
    }

    private void onElectionStarted(ServerFacts candidate, RaftExchange rpc, Campaign last) {
      boolean skippedServer =
          rpc.term == last.term + 1 && last.asked.size() < facts.serverCount() - 1;
      int incompleteStreak = skippedServer ? last.incompleteStreak + 1 : 0;
      campaigns.put(
          candidate.id,
          new Campaign(
              rpc.term, new HashSet<>(Set.of(rpc.to)), incompleteStreak, facts.nowNanos()));
      if (incompleteStreak == INCOMPLETE_ELECTIONS_TO_REPORT) {
        reportSuspicion(candidate, ViolationKind.SKIPPED_VOTERS)
            .because(
                "in term %d it asked only %s before starting its next election",
                last.term, names(last.asked));
      }
    }
  }

  /**
   * A candidate wins a majority, counting its own vote, but starts another election instead of
   * leading (§5.2). Once is tolerated, because the last vote can race with the election timeout.
   */
  static final class WonElections extends Monitor {

    private static final int UNUSED_WINS_TO_REPORT = 2;

    /** Longer than a candidate takes to count a vote. */
    private static final long GRACE_NANOS = 100_000_000;

    /** A win not yet followed by leading, after {@code priorStreak} such wins in a row. */
    private record Win(int term, long atNanos, int priorStreak) {}

    private final Map<Integer, Win> unusedWins = new HashMap<>();

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts candidate) {
      Win last = unusedWins.get(candidate.id);
      if (rpc.isVoteGrantedInTerm()
          && rpc.term == candidate.maxTermSent()
          && rpc.term > candidate.leadership().term
          && (last == null || last.term < rpc.term)
          && candidate.voters(rpc.term).size() >= facts.majority()) {
        int priorStreak = last != null && last.term == rpc.term - 1 ? last.priorStreak + 1 : 0;
        unusedWins.put(candidate.id, new Win(rpc.term, facts.nowNanos(), priorStreak));
      }
    }

    /** A later term legitimately cancels a win. */
    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      Win last = unusedWins.get(to.id);
      if (last != null && rpc.term > last.term) {
        unusedWins.remove(to.id);
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      Win last = unusedWins.get(from.id);
      if (last == null || rpc.isFromLeader()) {
        unusedWins.remove(from.id);
      } else if (from.isNewElection(rpc)
          && rpc.term == last.term + 1
          && last.priorStreak + 1 == UNUSED_WINS_TO_REPORT
          && facts.nowNanos() - last.atNanos > GRACE_NANOS) {
        reportSuspicion(from, ViolationKind.WON_WITHOUT_LEADING, last.term)
            .because(
                "it has %s, out of %d servers, yet it starts another election",
                VoteRules.describeVotes(from, last.term), facts.serverCount())
            .since(last.atNanos)
            .lastsWhile(() -> knowsNoLeaderSince(from, last.term));
      }
    }

    /** An unrecognized RPC might be a heartbeat. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      unusedWins.remove(from.id);
    }

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.StateObserved(int server, int _, boolean isLeader) when isLeader ->
            unusedWins.remove(server);
        case Event.Crashed(int server) -> unusedWins.remove(server);
        default -> {}
      }
    }
  }

  /** A server's term keeps rising according to {@code getState()}, but it sends no RPCs (§5.2). */
  static final class SilentCandidates extends Monitor {

    private static final int SILENT_ELECTIONS_TO_REPORT = 3;

    private record SilentElections(int count, long sinceNanos) {}

    private final Map<Integer, SilentElections> silentElections = new HashMap<>();
    private final Map<Integer, Integer> lastObservedTerms = new HashMap<>();

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
            silentElections.remove(sent.from().number());
        case Event.Delivered(long _, int server) -> silentElections.remove(server);
        case Event.Crashed(int server) -> silentElections.remove(server);
        case Event.StateObserved(int server, int term, boolean _) when server >= 0 -> {
          if (term > lastObservedTerms.getOrDefault(server, 0)) {
            onTermIncreased(facts.server(server), term);
          }
          lastObservedTerms.put(server, term);
        }
        default -> {}
      }
    }

    private void onTermIncreased(ServerFacts server, int term) {
      SilentElections before =
          silentElections.getOrDefault(server.id, new SilentElections(0, facts.nowNanos()));
      SilentElections now = new SilentElections(before.count + 1, before.sinceNanos);
      silentElections.put(server.id, now);
      if (now.count == SILENT_ELECTIONS_TO_REPORT && facts.serverCount() > 1) {
        reportSuspicion(server, ViolationKind.SILENT_CANDIDATE)
            .because("its term has risen to %d, but it has sent no RPCs", term)
            .since(now.sinceNanos)
            .lastsWhile(() -> silentElections.containsKey(server.id));
      }
    }
  }

  /**
   * A candidate asks again for votes that were denied in the same term. Each election needs a new
   * term (§5.2). Retries after a missing reply are not counted.
   */
  static final class TermsOfCampaigns extends Monitor {

    private static final int REPEATS_TO_REPORT = 3;

    private record Denial(int candidate, int term, int voter) {}

    /** How often the candidate has asked again since each denial. */
    private final Map<Denial, Integer> repeatCounts = new HashMap<>();

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts candidate) {
      if (rpc.isRequestVote()
          && rpc.hasReadableResult()
          && !rpc.isVoteGranted()
          && rpc.replyTerm() <= rpc.term) {
        repeatCounts.putIfAbsent(new Denial(candidate.id, rpc.term, rpc.to), 0);
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      Denial denial = new Denial(from.id, rpc.term, rpc.to);
      if (rpc.isRequestVote()
          && repeatCounts.containsKey(denial)
          && repeatCounts.merge(denial, 1, Integer::sum) == REPEATS_TO_REPORT) {
        reportSuspicion(from, ViolationKind.ELECTION_WITHOUT_NEW_TERM, rpc.term)
            .because(
                "S%d had already denied its vote and was asked %d more times",
                rpc.to, REPEATS_TO_REPORT);
      }
    }
  }
}
