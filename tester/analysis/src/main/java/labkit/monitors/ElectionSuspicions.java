package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about when elections begin. */
final class ElectionSuspicions {

  private ElectionSuspicions() {}

  /**
   * Elections keep failing although a majority is connected by a reliable network. Election
   * timeouts must be randomized, and much longer than the heartbeat interval (§5.2).
   */
  static final class EndlessElections extends Monitor
      implements Listener.RequestSent,
          Listener.CustomRpc,
          Listener.RequestDelivered,
          Listener.AnyEvent {

    private static final int TERM_THRESHOLD = 16;
    private static final int TIE_THRESHOLD = 4;
    private static final int TOO_SOON_THRESHOLD = 5;
    private static final long TIMEOUT_NANOS = 5_000_000_000L;
    private static final long TIE_NANOS = 10_000_000;
    private static final long TOO_SOON_NANOS = 60_000_000;

    private static final Pattern FORCED = Pattern.compile("(try )?(campaign|elect) .*");

    private final Map<Integer, Long> lastHeartbeatNanos = new HashMap<>();
    private final Map<Integer, Campaigns> campaigns = new HashMap<>();

    private record Campaigns(long lastNanos, int tooSoon) {}

    /** By term and candidate, when it first asked for votes. */
    private final Map<Integer, Map<Integer, Long>> candidates = new HashMap<>();

    /** The servers on the majority side of the partition, or empty if there is no partition. */
    private Set<Integer> majoritySide = Set.of();

    private final Set<Integer> terms = new HashSet<>();
    private long sinceNanos;

    /** Whether a script is forcing an election, regardless of timeouts. */
    private boolean isForced;

    private int tooSoon;
    private int ties;

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.PartitionChanged(List<List<Integer>> sides) -> {
          majoritySide = new HashSet<>(List.of(-1));
          sides.stream()
              .filter(side -> side.size() >= facts.majority())
              .forEach(majoritySide::addAll);
          reset();
        }
        case Event.NetworkModeChanged _, Event.Started _, Event.Crashed _ -> reset();
        case Event.ScriptLine(int _, String text) -> isForced = FORCED.matcher(text).matches();
        default -> {}
      }
    }

    private void reset() {
      terms.clear();
      sinceNanos = facts.nanos();
    }

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isFromLeader()) {
        reset();
        if (rpc.term >= to.maxTerm()) {
          lastHeartbeatNanos.put(to.id, facts.nanos());
        }
      }
    }

    /** The message might come from a leader. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      reset();
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (isForced) {
        return;
      }
      if (from.isNewElection(rpc)) {
        checkAfterRestart(from);
        checkBackToBack(from);
      }
      boolean isInMajority = majoritySide.isEmpty() || majoritySide.contains(from.id);
      if (!rpc.isVote() || !isInMajority) {
        return;
      }
      Map<Integer, Long> startTimes = candidates.computeIfAbsent(rpc.term, _ -> new HashMap<>());
      if (startTimes.putIfAbsent(from.id, facts.nanos()) != null) {
        return;
      }
      terms.add(rpc.term);
      countTies(rpc.term, startTimes);
      if (facts.isOn(Event.NetworkMode.UNRELIABLE)
          || facts.isOn(Event.NetworkMode.LONG_REORDERING)) {
        return;
      }
      checkAfterHeartbeat(rpc, from);
      if (ties >= TIE_THRESHOLD) {
        reportSuspicion(evidenceAt(from, ViolationKind.SIMULTANEOUS_ELECTIONS))
            .because(
                "%d times in a row, two started within 10 ms of each other; randomize the"
                    + " election timeout to avoid split votes",
                ties);
      } else if (terms.size() >= TERM_THRESHOLD && facts.nanos() - sinceNanos > TIMEOUT_NANOS) {
        reportSuspicion(evidenceAt(from, ViolationKind.ENDLESS_ELECTIONS))
            .because(
                "%d elections since %.3f s, although a majority of the servers can communicate",
                terms.size(), sinceNanos / 1e9)
            .since(sinceNanos);
      }
    }

    private void countTies(int term, Map<Integer, Long> startTimes) {
      if (startTimes.size() > 1) {
        long first = startTimes.values().stream().mapToLong(Long::longValue).min().orElseThrow();
        ties = facts.nanos() - first < TIE_NANOS ? ties + 1 : 0;
      } else if (candidates.getOrDefault(term - 1, Map.of()).size() == 1) {
        ties = 0;
      }
    }

    private void checkAfterRestart(ServerFacts from) {
      long sinceStart = facts.nanos() - from.startedNanos();
      if (from.isRestarted()
          && from.campaignTerms().isEmpty()
          && sinceStart < TOO_SOON_NANOS
          && facts.size() > 1) {
        reportSuspicion(from, ViolationKind.ELECTION_RIGHT_AFTER_RESTART)
            .because(
                "only %d ms had passed; it must first wait a full election timeout to hear"
                    + " from a leader",
                sinceStart / 1_000_000);
      }
    }

    private void checkBackToBack(ServerFacts from) {
      Campaigns before = campaigns.getOrDefault(from.id, new Campaigns(-TOO_SOON_NANOS, 0));
      long pauseNanos = facts.nanos() - before.lastNanos;
      int count = pauseNanos < TOO_SOON_NANOS ? before.tooSoon + 1 : 0;
      campaigns.put(from.id, new Campaigns(facts.nanos(), count));
      if (count == TOO_SOON_THRESHOLD) {
        reportSuspicion(from, ViolationKind.ELECTIONS_WITHOUT_PAUSE)
            .because(
                "it started one %d ms after the previous one, and has done so %d times in a row",
                pauseNanos / 1_000_000, count);
      }
    }

    private void checkAfterHeartbeat(RaftExchange rpc, ServerFacts from) {
      Long heard = lastHeartbeatNanos.get(from.id);
      if (heard == null
          || facts.nanos() - heard >= TOO_SOON_NANOS
          || from.leadership().term >= rpc.term - 1) {
        return;
      }
      tooSoon++;
      if (tooSoon >= TOO_SOON_THRESHOLD) {
        reportSuspicion(evidenceAt(from, ViolationKind.ELECTION_RIGHT_AFTER_HEARTBEAT))
            .because(
                "S%d started one %d ms after a heartbeat, and this has happened %d times;"
                    + " check the election timeout and when it is reset",
                from.id, (facts.nanos() - heard) / 1_000_000, tooSoon);
      }
    }
  }

  /**
   * A server hears from no leader and grants no vote, yet never starts an election (§5.2).
   *
   * <p>Misses a server that resets its timer on messages from a stale leader.
   */
  static final class ElectionDue extends Monitor
      implements Listener.CustomRpc,
          Listener.RequestDelivered,
          Listener.ReplySent,
          Listener.AnyEvent {

    private static final long TIMEOUT_NANOS = 3_000_000_000L;

    /** For each running server, when its election timer was last reset. */
    private final Map<Integer, Long> quietSince = new HashMap<>();

    /** The latest term that each server has received or started. */
    private final Map<Integer, Integer> knownTerms = new HashMap<>();

    private final Set<Integer> leaders = new HashSet<>();
    private boolean hasAnyLed;
    private boolean hasSeenLeaderRpc;

    /** False in labs without Raft, which hold no elections. */
    private boolean hasRaft;

    @Override
    public void onEvent(Event event) {
      if (hasRaft && facts.isTick()) {
        facts.servers().forEach(server -> checkTimer(server.id));
      }
      switch (event) {
        case Event.Started(int server) -> resetTimer(server);
        case Event.Crashed(int server) -> {
          quietSince.remove(server);
          leaders.remove(server);
        }
        case Event.StateObserved(int server, int term, boolean isLeader) -> {
          hasRaft = true;
          if (term > knownTerms.getOrDefault(server, 0)) { // so it started an election
            knownTerms.put(server, term);
            resetTimer(server);
          }
          hasAnyLed |= isLeader;
          if (isLeader ? leaders.add(server) : leaders.remove(server)) {
            resetTimer(server);
          }
        }
        case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
            resetTimer(sent.from().number());
        default -> {}
      }
    }

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      hasRaft = true;
      knownTerms.merge(to.id, rpc.term, Math::max);
      if (rpc.isFromLeader()) {
        hasSeenLeaderRpc = true;
        resetTimer(to.id);
      }
    }

    /** The message might come from a leader. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      resetTimer(to.id);
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      if (rpc.isGranted()) {
        resetTimer(receiver.id);
      }
    }

    private void resetTimer(int server) {
      if (facts.server(server).isUp() || quietSince.containsKey(server)) {
        quietSince.put(server, facts.steadyNanos());
      }
    }

    private void checkTimer(int server) {
      Long since = quietSince.get(server);
      boolean canCheck = facts.size() > 1 && (hasSeenLeaderRpc || !hasAnyLed);
      if (since != null
          && canCheck
          && !leaders.contains(server)
          && facts.steadyNanos() - since > TIMEOUT_NANOS) {
        reportSuspicion(facts.server(server), ViolationKind.NO_ELECTION)
            .because(
                "it has neither heard from a leader nor granted a vote for %d s",
                TIMEOUT_NANOS / 1_000_000_000)
            .since(facts.nanosAt(since));
        resetTimer(server);
      }
    }
  }
}
