package labkit.monitors;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.monitors.Streaks.Streak;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * Heuristic checks for entries that reach a server late or never. They report suspicions: behavior
 * that a correct run rarely shows.
 */
final class ReplicationSuspicions {

  private ReplicationSuspicions() {}

  /**
   * A leader often pauses before it sends a new entry or applies a replicated one. It is probably
   * waiting for its next heartbeat or polling in a loop.
   *
   * <p>Not checked in Lab 5, where a request may be waiting for its shard to move.
   */
  static final class DelayedEntries extends Monitor
      implements Listener.RequestSent,
          Listener.ReplyReceived,
          Listener.Applied,
          Listener.AnyEvent,
          Monitor.SingleGroup {

    private static final long MIN_SLOW_NANOS = 8_000_000;
    private static final int SAMPLE_SIZE = 60;

    private final Map<Integer, LeaderTimings> leaders = new HashMap<>();

    private static final class LeaderTimings {

      private int lastSentIndex;

      /** By RPC, the arrival time of each client request that has not yet led to an entry. */
      private final TreeMap<Long, Long> requestNanos = new TreeMap<>();

      /** By index, when the entry reached a majority. */
      private final TreeMap<Integer, Long> replicatedNanos = new TreeMap<>();

      private final Delays sendDelays = new Delays();
      private final Delays applyDelays = new Delays();
    }

    private static final class Delays {
      private int count;
      private int slowCount;
      private long slowSumNanos;

      /**
       * Adds a delay to the sample. If that completes the sample and at least a third of it is
       * slow, returns the mean of the slow delays in ms. Otherwise returns 0.
       */
      private long addAndGetSlowMeanMs(long nanos) {
        count++;
        if (nanos >= MIN_SLOW_NANOS) {
          slowCount++;
          slowSumNanos += nanos;
        }
        if (count < SAMPLE_SIZE) {
          return 0;
        }
        long meanMs = slowCount * 3 >= count ? slowSumNanos / slowCount / 1_000_000 : 0;
        count = 0;
        slowCount = 0;
        slowSumNanos = 0;
        return meanMs;
      }
    }

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.Delivered(long rpc, int server)
            when leaders.containsKey(server) && facts.isClientStillWaiting() ->
            leaders.get(server).requestNanos.put(rpc, facts.nowNanos());
        case Event.Answered answered when leaders.containsKey(answered.server()) ->
            leaders.get(answered.server()).requestNanos.remove(answered.rpc());
        case Event.Crashed(int server) -> leaders.remove(server);
        default -> {}
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isAppend() || rpc.lastCoveredIndex() < 0) {
        return;
      }
      LeaderTimings timings = leaders.computeIfAbsent(from.id, _ -> new LeaderTimings());
      if (rpc.lastCoveredIndex() <= timings.lastSentIndex) {
        return;
      }
      timings.lastSentIndex = rpc.lastCoveredIndex();
      if (!timings.requestNanos.isEmpty()) {
        // Use the latest request, because an earlier one may be waiting for something else.
        long meanDelayMs =
            timings.sendDelays.addAndGetSlowMeanMs(
                facts.nowNanos() - timings.requestNanos.lastEntry().getValue());
        timings.requestNanos.clear();
        if (meanDelayMs > 0) {
          reportSuspicion(from, ViolationKind.SLOW_REPLICATION, meanDelayMs)
              .because(
                  "this delay affects at least a third of the last %d operations; check whether the leader waits for the next heartbeat",
                  SAMPLE_SIZE)
              .harms(Harm.TIME);
        }
      }
    }

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
      LeaderTimings timings = leaders.get(sender.id);
      int index = sender.leadership().majorityIndex();
      if (timings != null
          && rpc.term == sender.leadership().term
          && index > sender.lastApplied()
          && sender.leadership().isCurrentTermReplicated()) {
        timings.replicatedNanos.putIfAbsent(index, facts.nowNanos());
      }
    }

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      LeaderTimings timings = leaders.get(server.id);
      if (timings == null) {
        return;
      }
      Long replicatedAtNanos = timings.replicatedNanos.get(index);
      timings.replicatedNanos.headMap(index, true).clear();
      if (replicatedAtNanos == null) {
        return;
      }
      long meanDelayMs =
          timings.applyDelays.addAndGetSlowMeanMs(facts.nowNanos() - replicatedAtNanos);
      if (meanDelayMs > 0) {
        reportSuspicion(server, ViolationKind.SLOW_APPLIER, meanDelayMs)
            .because(
                "this delay affects at least a third of the last %d operations; check that advancing"
                    + " commitIndex wakes the applier",
                SAMPLE_SIZE)
            .harms(Harm.TIME);
      }
    }
  }

  /**
   * For over a second, a follower accepts requests that end before the leader's commit index.
   * Either heartbeats omit the missing entries (§5.3), or the follower dropped acknowledged ones.
   *
   * <p>Does not detect a follower that is catching up slowly.
   */
  static final class LeftBehind extends Monitor
      implements Listener.RequestSent, Listener.ReplyReceived {

    private static final long MAX_LAG_NANOS = 1_000_000_000;
    private static final int MAX_LAGGING_REPLIES = 5;

    private record RequestEnd(int term, int lastIndex) {}

    private final Streaks<RequestEnd> laggingReplies = new Streaks<>();

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isFromLeader()) {
        laggingReplies.endIf(
            rpc.link(),
            last -> rpc.lastCoveredIndex() < 0 || rpc.lastCoveredIndex() > last.value().lastIndex);
      }
    }

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
      ServerFacts follower = facts.server(rpc.to);
      if (!rpc.isAppend()
          || !rpc.isAccepted()
          || rpc.lastCoveredIndex() < 0
          || Math.max(rpc.lastCoveredIndex(), follower.lastApplied()) >= rpc.leaderCommit
          || !facts.areIndicesOneBased()) {
        laggingReplies.end(rpc.link());
        return;
      }
      Streak<RequestEnd> streak =
          laggingReplies.add(
              rpc.link(), new RequestEnd(rpc.term, rpc.lastCoveredIndex()), facts.nowNanos());
      if (streak.count() > MAX_LAGGING_REPLIES
          && facts.nowNanos() - streak.sinceNanos() > MAX_LAG_NANOS) {
        reportSuspicion(diagnose(rpc, follower).involving(sender.id))
            .because("the leader's commitIndex has already reached %d", rpc.leaderCommit)
            .since(streak.sinceNanos());
        laggingReplies.end(rpc.link());
      }
    }

    /** A "short append" ends before the follower's log does; a buggy follower truncates there. */
    private static Evidence diagnose(RaftExchange rpc, ServerFacts follower) {
      return follower.isStalledAfterShortAppend()
          ? evidenceAbout(follower, ViolationKind.STALLED_AFTER_TRUNCATION, follower.lastApplied())
          : Evidence.of(
              ViolationKind.FOLLOWER_LEFT_BEHIND, rpc.from, rpc.to, rpc.lastCoveredIndex());
    }
  }

  /**
   * A server learned that an entry is committed, but has not applied it a second later. Does not
   * detect a server that never learns of the commit or stops sending messages.
   */
  static final class CommittedNotApplied extends Monitor
      implements Listener.RequestSent, Listener.ReplySent, Listener.AnyEvent {

    private static final long MAX_APPLY_DELAY_NANOS = 1_000_000_000;

    /** By server and commit index, when the server learned that the index was committed. */
    private final Map<Integer, TreeMap<Integer, Long>> commitTimes = new HashMap<>();

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isAppend()) {
        recordCommit(from, rpc.leaderCommit);
      }
      checkApplied(from);
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      if (rpc.isAppend() && rpc.isAccepted() && rpc.lastCoveredIndex() >= 0) {
        recordCommit(receiver, Math.min(rpc.leaderCommit, rpc.lastCoveredIndex()));
      }
      checkApplied(receiver);
    }

    private void recordCommit(ServerFacts server, int index) {
      // A restarted server resumes after its snapshot, whose last index no event reveals.
      boolean mayBeInSnapshot = server.lastApplied() == 0 && index <= server.maxCompactableIndex();
      if (index > server.lastApplied() && !mayBeInSnapshot && facts.areIndicesOneBased()) {
        TreeMap<Integer, Long> unapplied =
            commitTimes.computeIfAbsent(server.id, _ -> new TreeMap<>());
        if (unapplied.isEmpty() || unapplied.lastKey() < index) {
          unapplied.put(index, facts.nowNanos());
        }
      }
    }

    private void checkApplied(ServerFacts server) {
      TreeMap<Integer, Long> unapplied = commitTimes.get(server.id);
      if (unapplied == null) {
        return;
      }
      unapplied.headMap(server.lastApplied(), true).clear();
      Map.Entry<Integer, Long> first = unapplied.firstEntry();
      if (first != null
          && server.isUp()
          && facts.nowNanos() - first.getValue() > MAX_APPLY_DELAY_NANOS) {
        Evidence evidence =
            server.isStalledAfterShortAppend()
                ? evidenceAbout(
                    server, ViolationKind.STALLED_AFTER_TRUNCATION, server.lastApplied())
                : evidenceAbout(server, ViolationKind.COMMITTED_NOT_APPLIED, first.getKey());
        reportSuspicion(evidence)
            .because(
                "it has known for %.1f s, and its last applied index is still %d",
                (facts.nowNanos() - first.getValue()) / 1e9, server.lastApplied())
            .since(first.getValue());
        unapplied.clear();
      }
    }

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.Started(int server)) {
        commitTimes.remove(server);
      }
    }
  }
}
