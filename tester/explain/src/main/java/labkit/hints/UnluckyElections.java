package labkit.hints;

import java.util.Collection;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;
import org.jspecify.annotations.Nullable;

/**
 * A correct Raft can miss a deadline by chance, if its election timeouts are so long that only a
 * few elections fit and each of them fails (§5.2). Saying so spares a search for a bug.
 *
 * <p>Chance is blamed only if it explains every failed election: by a split vote, a lost or late
 * message, or a candidate whose log is behind a rival's. It is not blamed for a long series, or if
 * the timeouts do not look random.
 */
final class UnluckyElections extends Monitor {

  private static final int MIN_ELECTIONS = 3;

  /** More failures in a row than this are too unlikely to be chance. */
  private static final int MAX_ELECTIONS = 12;

  /** Counted from the first election. With the timeout before it, that nears the 5 s deadline. */
  private static final long MIN_LEADERLESS_NANOS = 3_000_000_000L;

  private static final long MIN_TIMEOUT_SPREAD_NANOS = 20_000_000;

  /** A leader that was elected this recently may have come too late for the test's deadline. */
  private static final long RECOVERY_NANOS = 1_000_000_000;

  private static final class Election {
    /** Each candidate's first vote request. */
    final Map<Integer, RaftExchange> candidates = new HashMap<>();

    int unansweredRequests;
    boolean hasLostMessage;
  }

  /** A time in which no leader is heard, and the test does not change the cluster. */
  private static final class Period {
    long startNanos; // of its first election
    final NavigableMap<Integer, Election> electionsByTerm = new TreeMap<>();
    final Map<Integer, Long> lastCampaignNanos = new HashMap<>();
    final LongSummaryStatistics timeoutNanos = new LongSummaryStatistics();
    long explainsUntilNanos = Long.MAX_VALUE;
    @Nullable Evidence report;
  }

  private Period period = new Period();

  /** An exception in a server is never bad luck. */
  private boolean hasServerThrown;

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.PartitionChanged _, Event.Started _, Event.Crashed _ -> endPeriod(0);
      case Event.Lost(long _, Caller from, Event.Loss why)
          when from.kind() == Caller.Kind.SERVER
              && (why == Event.Loss.REQUEST_LOST || why == Event.Loss.REPLY_LOST)
              && facts.isNetworkModeOn(Event.NetworkMode.UNRELIABLE)
              && !period.electionsByTerm.isEmpty() ->
          period.electionsByTerm.lastEntry().getValue().hasLostMessage = true;
      case Event.Threw _ -> hasServerThrown = true;
      case Event.StateObserved(int server, int term, boolean isLeader) when isLeader ->
          onLeaderSeen(server, term);
      default -> {}
    }
  }

  @Override
  public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
    if (rpc.isFromLeader()) {
      onLeaderSeen(rpc.from, rpc.term);
    }
  }

  private void onLeaderSeen(int leader, int term) {
    if (!facts.isCutOff(leader) && period.electionsByTerm.floorKey(term) != null) {
      endPeriod(RECOVERY_NANOS);
    }
  }

  private void endPeriod(long graceNanos) {
    period.explainsUntilNanos = Math.min(period.explainsUntilNanos, facts.nowNanos() + graceNanos);
    period = new Period();
  }

  @Override
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {
    if (!rpc.isRequestVote() || !canTakePart(rpc.from) || !canTakePart(rpc.to)) {
      return;
    }
    if (period.electionsByTerm.isEmpty()) {
      period.startNanos = facts.nowNanos();
    }
    Election election = period.electionsByTerm.computeIfAbsent(rpc.term, _ -> new Election());
    election.unansweredRequests++;
    if (election.candidates.putIfAbsent(from.id, rpc) == null) {
      Long previous = period.lastCampaignNanos.put(from.id, facts.nowNanos());
      if (previous != null) {
        period.timeoutNanos.accept(facts.nowNanos() - previous);
      }
      review(period.electionsByTerm.headMap(rpc.term).values());
    }
  }

  private boolean canTakePart(int server) {
    return facts.server(server).isUp() && !facts.isCutOff(server);
  }

  @Override
  public void onReplyReceived(RaftExchange rpc, ServerFacts candidate) {
    Election election = period.electionsByTerm.get(rpc.term);
    if (rpc.isRequestVote() && election != null && rpc.term == candidate.maxTermSent()) {
      election.unansweredRequests--;
    }
  }

  private void review(Collection<Election> failed) {
    Period current = period;
    long lost = failed.stream().filter(this::lacksMessage).count();
    long split = failed.stream().filter(it -> !lacksMessage(it) && isSplit(it)).count();
    if (failed.size() > MAX_ELECTIONS
        || !failed.stream().allMatch(it -> lacksMessage(it) || isSplit(it) || isBehind(it))) {
      current.explainsUntilNanos = Math.min(current.explainsUntilNanos, facts.nowNanos());
      return;
    }
    LongSummaryStatistics timeouts = current.timeoutNanos;
    if (lost + split < MIN_ELECTIONS
        || facts.nowNanos() - current.startNanos < MIN_LEADERLESS_NANOS
        || timeouts.getCount() == 0
        || timeouts.getMax() - timeouts.getMin() < MIN_TIMEOUT_SPREAD_NANOS) {
      return;
    }
    if (current.report == null) {
      current.report =
          reportSuspicion(ViolationKind.UNLUCKY_ELECTIONS)
              .since(current.startNanos)
              .lastsWhile(() -> facts.nowNanos() < current.explainsUntilNanos)
              .withdrawnIf(() -> hasServerThrown);
    }
    current.report.because(
        "%d in a row failed (%d with a lost or late message, %d with a split vote), about %.1f s"
            + " apart; a correct Raft can fail this way",
        failed.size(), lost, split, timeouts.getAverage() / 1e9);
  }

  private boolean lacksMessage(Election election) {
    return election.hasLostMessage
        || (election.unansweredRequests > 0
            && facts.isNetworkModeOn(Event.NetworkMode.LONG_REORDERING));
  }

  private static boolean isSplit(Election election) {
    return election.candidates.size() > 1;
  }

  private boolean isBehind(Election election) {
    RaftExchange request = election.candidates.values().iterator().next();
    return period.electionsByTerm.values().stream()
        .flatMap(other -> other.candidates.values().stream())
        .anyMatch(rival -> request.isCandidateBehind(rival.lastIndex, rival.lastTerm));
  }
}
