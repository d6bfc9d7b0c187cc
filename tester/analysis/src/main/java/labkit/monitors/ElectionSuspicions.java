package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Heuristics on when elections begin. A suspicion is behavior that a correct run rarely shows. */
final class ElectionSuspicions {

  private ElectionSuspicions() {}

  /**
   * Election timeouts must be randomized, and much longer than the heartbeat interval (§5.2).
   *
   * <p>On any network, reports an election that starts right after a restart or right after the
   * server's previous election. If a majority is connected by a reliable network, also reports
   * elections that start right after a heartbeat, start simultaneously, or keep failing.
   */
  static final class EndlessElections extends Monitor {

    private static final int FAILED_ELECTIONS_TO_REPORT = 16;
    private static final int TIES_TO_REPORT = 4;
    private static final int EARLY_ELECTIONS_TO_REPORT = 5;
    private static final long MAX_LEADERLESS_NANOS = 5_000_000_000L;
    private static final long TIE_WINDOW_NANOS = 10_000_000;
    private static final long MIN_ELECTION_TIMEOUT_NANOS = 60_000_000;

    private final Map<Integer, Long> lastHeartbeatNanos = new HashMap<>();
    private final Map<Integer, LastElection> lastElections = new HashMap<>();

    /** {@code backToBackCount} is how many in a row started too soon after the one before. */
    private record LastElection(long startNanos, int backToBackCount) {}

    /** By term and candidate, when a candidate on the majority side first asked for votes. */
    private final Map<Integer, Map<Integer, Long>> startNanosByTerm = new HashMap<>();

    private final Set<Integer> termsWithoutLeader = new HashSet<>();
    private long leaderlessSinceNanos;

    private boolean isElectionForcedByScript;

    private int electionsRightAfterHeartbeat;
    private int consecutiveTies;

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.PartitionChanged _,
            Event.NetworkModeChanged _,
            Event.Started _,
            Event.Crashed _ ->
            restartLeaderlessPeriod();
        case Event.ScriptLine line -> isElectionForcedByScript = line.forcesElection();
        default -> {}
      }
    }

    private void restartLeaderlessPeriod() {
      termsWithoutLeader.clear();
      leaderlessSinceNanos = facts.nowNanos();
    }

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isFromLeader()) {
        restartLeaderlessPeriod();
        if (rpc.term >= to.maxTermSent()) {
          lastHeartbeatNanos.put(to.id, facts.nowNanos());
        }
      }
    }

    /** An unrecognized RPC might come from a leader. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      restartLeaderlessPeriod();
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (isElectionForcedByScript) {
        return;
      }
      if (from.isNewElection(rpc)) {
        checkAfterRestart(from);
        checkBackToBack(from);
      }
      if (!rpc.isRequestVote() || facts.isCutOff(from.id)) {
        return;
      }
      Map<Integer, Long> startTimes =
          startNanosByTerm.computeIfAbsent(rpc.term, _ -> new HashMap<>());
      if (startTimes.putIfAbsent(from.id, facts.nowNanos()) != null) {
        return;
      }
      termsWithoutLeader.add(rpc.term);
      countTies(rpc.term, startTimes);
      if (facts.isNetworkModeOn(Event.NetworkMode.UNRELIABLE)
          || facts.isNetworkModeOn(Event.NetworkMode.LONG_REORDERING)) {
        return;
      }
      checkAfterHeartbeat(rpc, from);
      if (consecutiveTies >= TIES_TO_REPORT) {
        reportSuspicion(ViolationKind.SIMULTANEOUS_ELECTIONS)
            .involving(from.id)
            .because(
                "%d times in a row, two started within 10 ms of each other; randomize the"
                    + " election timeout to avoid split votes",
                consecutiveTies);
      } else if (termsWithoutLeader.size() >= FAILED_ELECTIONS_TO_REPORT
          && facts.nowNanos() - leaderlessSinceNanos > MAX_LEADERLESS_NANOS) {
        reportSuspicion(ViolationKind.ENDLESS_ELECTIONS)
            .involving(from.id)
            .because(
                "%d elections since %.3f s, although a majority of the servers can communicate",
                termsWithoutLeader.size(), leaderlessSinceNanos / 1e9)
            .since(leaderlessSinceNanos);
      }
    }

    /** A tie is two candidates starting the same term at almost the same time. */
    private void countTies(int term, Map<Integer, Long> startTimes) {
      if (startTimes.size() > 1) {
        long first = startTimes.values().stream().mapToLong(Long::longValue).min().orElseThrow();
        consecutiveTies = facts.nowNanos() - first < TIE_WINDOW_NANOS ? consecutiveTies + 1 : 0;
      } else if (startNanosByTerm.getOrDefault(term - 1, Map.of()).size() == 1) {
        consecutiveTies = 0; // the previous term had only one candidate
      }
    }

    private void checkAfterRestart(ServerFacts from) {
      long sinceStart = facts.nowNanos() - from.startedNanos();
      if (from.hasRestarted()
          && from.campaignTerms().isEmpty() // this is its first election since the restart
          && sinceStart < MIN_ELECTION_TIMEOUT_NANOS
          && facts.serverCount() > 1) {
        reportSuspicion(from, ViolationKind.ELECTION_RIGHT_AFTER_RESTART)
            .because(
                "only %d ms had passed; it must first wait a full election timeout to hear"
                    + " from a leader",
                sinceStart / 1_000_000);
      }
    }

    private void checkBackToBack(ServerFacts from) {
      LastElection before =
          lastElections.getOrDefault(from.id, new LastElection(-MIN_ELECTION_TIMEOUT_NANOS, 0));
      long pauseNanos = facts.nowNanos() - before.startNanos;
      int count = pauseNanos < MIN_ELECTION_TIMEOUT_NANOS ? before.backToBackCount + 1 : 0;
      lastElections.put(from.id, new LastElection(facts.nowNanos(), count));
      if (count == EARLY_ELECTIONS_TO_REPORT) {
        reportSuspicion(from, ViolationKind.ELECTIONS_WITHOUT_PAUSE)
            .because(
                "it started one %d ms after the previous one, and has done so %d times in a row",
                pauseNanos / 1_000_000, count);
      }
    }

    private void checkAfterHeartbeat(RaftExchange rpc, ServerFacts from) {
      Long heartbeatNanos = lastHeartbeatNanos.get(from.id);
      long pauseNanos = heartbeatNanos == null ? Long.MAX_VALUE : facts.nowNanos() - heartbeatNanos;
      // A server that itself led the previous term is exempt.
      if (pauseNanos >= MIN_ELECTION_TIMEOUT_NANOS || from.leadership().term >= rpc.term - 1) {
        return;
      }
      electionsRightAfterHeartbeat++;
      if (electionsRightAfterHeartbeat >= EARLY_ELECTIONS_TO_REPORT) {
        reportSuspicion(ViolationKind.ELECTION_RIGHT_AFTER_HEARTBEAT)
            .involving(from.id)
            .because(
                "S%d started one %d ms after a heartbeat, and this has happened %d times;"
                    + " check the election timeout and when it is reset",
                from.id, pauseNanos / 1_000_000, electionsRightAfterHeartbeat);
      }
    }
  }

  /**
   * A server hears from no leader and grants no vote, yet never starts an election (§5.2).
   *
   * <p>Misses a server that resets its timer on messages from a stale leader.
   */
  static final class ElectionDue extends Monitor {

    private static final long MAX_QUIET_NANOS = 3_000_000_000L;

    /**
     * When each running server last had reason to reset its election timer, in unpaused time: a
     * clock that skips periods in which the real machine was suspended.
     */
    private final Map<Integer, Long> quietSinceNanos = new HashMap<>();

    /** The highest term that each server has received in a request or reported in getState(). */
    private final Map<Integer, Integer> knownTerms = new HashMap<>();

    private final Set<Integer> leaders = new HashSet<>();
    private boolean hasAnyServerLed;
    private boolean hasSeenLeaderRpc;

    /** False until Raft shows itself, and so always false in labs that hold no elections. */
    private boolean hasRaft;

    @Override
    public void onEvent(Event event) {
      if (hasRaft && facts.isPeriodicCheckDue()) {
        facts.servers().forEach(server -> checkTimer(server.id));
      }
      switch (event) {
        case Event.Started(int server) -> resetTimer(server);
        case Event.Crashed(int server) -> {
          quietSinceNanos.remove(server);
          leaders.remove(server);
        }
        case Event.StateObserved(int server, int term, boolean isLeader) -> {
          hasRaft = true;
          if (term > knownTerms.getOrDefault(server, 0)) { // the server started an election
            knownTerms.put(server, term);
            resetTimer(server);
          }
          hasAnyServerLed |= isLeader;
          boolean hasRoleChanged = isLeader ? leaders.add(server) : leaders.remove(server);
          if (hasRoleChanged) {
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

    /** An unrecognized RPC might come from a leader. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      resetTimer(to.id);
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts voter) {
      if (rpc.isVoteGranted()) {
        resetTimer(voter.id);
      }
    }

    private void resetTimer(int server) {
      if (facts.server(server).isUp() || quietSinceNanos.containsKey(server)) {
        quietSinceNanos.put(server, facts.unpausedNanos());
      }
    }

    private void checkTimer(int server) {
      Long since = quietSinceNanos.get(server);
      // If a server has led but no leader's RPC was seen, heartbeats have an unknown format.
      boolean canCheck = facts.serverCount() > 1 && (hasSeenLeaderRpc || !hasAnyServerLed);
      if (since != null
          && canCheck
          && !leaders.contains(server)
          && facts.unpausedNanos() - since > MAX_QUIET_NANOS) {
        reportSuspicion(facts.server(server), ViolationKind.NO_ELECTION)
            .because(
                "it has neither heard from a leader nor granted a vote for %d s",
                MAX_QUIET_NANOS / 1_000_000_000)
            .since(facts.unpausedToTestNanos(since));
        resetTimer(server);
      }
    }
  }
}
