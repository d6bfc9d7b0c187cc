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
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about how candidates ask for votes. */
final class CandidateSuspicions {

  private CandidateSuspicions() {}

  /**
   * A candidate asks one server for its vote and then stalls, or starts its next election before it
   * has asked everyone. It must send RequestVote in parallel (§5.2).
   *
   * <p>Misses a candidate that asks sequentially but quickly.
   */
  static final class VotesInParallel extends Monitor
      implements Listener.RequestSent, Listener.CustomRpc, Listener.AnyEvent {

    private static final int UNFINISHED_THRESHOLD = 2;

    /** Longer than a reachable server takes to reply. */
    private static final long TIMEOUT_NANOS = 300_000_000;

    /** {@code unfinished} counts the consecutive earlier elections that skipped a server. */
    private record Campaign(int term, Set<Integer> asked, int unfinished, long sinceNanos) {}

    private final Map<Integer, Campaign> campaigns = new HashMap<>();

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isVote()) {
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
      if (facts.isTick()) {
        new TreeMap<>(campaigns).forEach(this::checkProgress);
      }
    }

    private void checkProgress(int id, Campaign campaign) {
      ServerFacts candidate = facts.server(id);
      boolean isCandidate =
          candidate.isUp()
              && candidate.maxTerm() == campaign.term
              && candidate.maxLeaderTerm() < campaign.term
              && candidate.voters(campaign.term).size() < facts.majority();
      if (isCandidate
          && campaign.asked.size() == 1
          && facts.size() > 2
          && facts.nanos() - campaign.sinceNanos > TIMEOUT_NANOS) {
        reportSuspicion(candidate, ViolationKind.ASKED_ONE_VOTER, names(campaign.asked))
            .because(
                "%.1f s have passed since it became a candidate in term %d; send the requests to all peers in parallel",
                TIMEOUT_NANOS / 1e9, campaign.term)
            .since(campaign.sinceNanos)
            .lastsWhile(() ->
                candidate.maxLeaderTerm() < campaign.term
                    && candidate.leadership().term < campaign.term);
        campaigns.remove(id);
      }
    }

    private static String names(Set<Integer> servers) {
      return servers.stream().map(id -> "S" + id).collect(Collectors.joining(", "));
    }

    /** The message might be a RequestVote. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      campaigns.remove(from.id);
    }

    private void onElectionStarted(ServerFacts candidate, RaftExchange rpc, Campaign last) {
      boolean isUnfinished = rpc.term == last.term + 1 && last.asked.size() < facts.size() - 1;
      int unfinished = isUnfinished ? last.unfinished + 1 : 0;
      campaigns.put(
          candidate.id,
          new Campaign(rpc.term, new HashSet<>(Set.of(rpc.to)), unfinished, facts.nanos()));
      if (unfinished == UNFINISHED_THRESHOLD) {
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
  static final class WonElections extends Monitor
      implements Listener.RequestSent,
          Listener.CustomRpc,
          Listener.RequestDelivered,
          Listener.ReplyReceived,
          Listener.AnyEvent {

    private static final int WIN_THRESHOLD = 2;

    /** Longer than a candidate takes to count a vote. */
    private static final long GRACE_NANOS = 100_000_000;

    /** A server's latest win, and how many consecutive wins before it were wasted. */
    private record Won(int term, long atNanos, int earlierWins) {}

    private final Map<Integer, Won> elections = new HashMap<>();

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
      Won last = elections.get(sender.id);
      if (rpc.isGrantedInTerm()
          && rpc.term == sender.maxTerm()
          && rpc.term > sender.leadership().term
          && (last == null || last.term < rpc.term)
          && sender.voters(rpc.term).size() >= facts.majority()) {
        int earlierWins = last != null && last.term == rpc.term - 1 ? last.earlierWins + 1 : 0;
        elections.put(sender.id, new Won(rpc.term, facts.nanos(), earlierWins));
      }
    }

    /** A later term legitimately cancels a win. */
    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      Won last = elections.get(to.id);
      if (last != null && rpc.term > last.term) {
        elections.remove(to.id);
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      Won last = elections.get(from.id);
      if (last == null || rpc.isFromLeader()) {
        elections.remove(from.id);
      } else if (from.isNewElection(rpc)
          && rpc.term == last.term + 1
          && last.earlierWins + 1 == WIN_THRESHOLD
          && facts.nanos() - last.atNanos > GRACE_NANOS) {
        reportSuspicion(from, ViolationKind.WON_WITHOUT_LEADING, last.term)
            .because(
                "it has %s, out of %d servers, yet it starts another election",
                VoteRules.LeadersVotes.describeVotes(from.voters(last.term)), facts.size())
            .since(last.atNanos)
            .lastsWhile(
                () -> from.maxLeaderTerm() < last.term && from.leadership().term < last.term);
      }
    }

    /** The message might be a heartbeat. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      elections.remove(from.id);
    }

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.StateObserved(int server, int _, boolean isLeader) when isLeader ->
            elections.remove(server);
        case Event.Crashed(int server) -> elections.remove(server);
        default -> {}
      }
    }
  }

  /** A server's term keeps rising according to {@code getState()}, but it sends no RPCs (§5.2). */
  static final class SilentCandidates extends Monitor implements Listener.AnyEvent {

    private static final int ELECTION_THRESHOLD = 3;

    private record SilentElections(int count, long sinceNanos) {}

    private final Map<Integer, SilentElections> silentElections = new HashMap<>();
    private final Map<Integer, Integer> terms = new HashMap<>();

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
            silentElections.remove(sent.from().number());
        case Event.Delivered(long _, int server) -> silentElections.remove(server);
        case Event.Crashed(int server) -> silentElections.remove(server);
        case Event.StateObserved(int server, int term, boolean _) when server >= 0 -> {
          if (term > terms.getOrDefault(server, 0)) {
            onTermIncreased(facts.server(server), term);
          }
          terms.put(server, term);
        }
        default -> {}
      }
    }

    private void onTermIncreased(ServerFacts server, int term) {
      SilentElections before =
          silentElections.getOrDefault(server.id, new SilentElections(0, facts.nanos()));
      SilentElections now = new SilentElections(before.count + 1, before.sinceNanos);
      silentElections.put(server.id, now);
      if (now.count == ELECTION_THRESHOLD && facts.size() > 1) {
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
  static final class TermsOfCampaigns extends Monitor
      implements Listener.RequestSent, Listener.ReplyReceived {

    private static final int REPEAT_THRESHOLD = 3;

    private record Refusal(int candidate, int term, int voter) {}

    private final Set<Refusal> refusals = new HashSet<>();
    private final Map<Refusal, Integer> askedAgain = new HashMap<>();

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
      if (rpc.isVote()
          && rpc.hasReadableResult()
          && !rpc.isGranted()
          && rpc.replyTerm() <= rpc.term) {
        refusals.add(new Refusal(sender.id, rpc.term, rpc.to));
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      Refusal refusal = new Refusal(from.id, rpc.term, rpc.to);
      if (rpc.isVote()
          && refusals.contains(refusal)
          && askedAgain.merge(refusal, 1, Integer::sum) == REPEAT_THRESHOLD) {
        reportSuspicion(from, ViolationKind.ELECTION_WITHOUT_NEW_TERM, rpc.term)
            .because(
                "S%d had already denied its vote and was asked %d more times",
                rpc.to, REPEAT_THRESHOLD);
      }
    }
  }
}
