package labkit.monitors;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.monitors.Streaks.Streak;
import labkit.monitors.facts.Evidence;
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

  /** Blames a server that stopped applying where an AppendEntries may have truncated its log. */
  private static Evidence blameTruncation(ServerFacts server, Evidence fallback) {
    int applied = server.lastApplied();
    return server.shortAppendEventNumber() >= 0
            && server.shortAppendLastIndex() == applied
            && server.log.lastIndex() > applied
        ? Evidence.of(ViolationKind.STALLED_AFTER_TRUNCATION, server, applied).involving(server.id)
        : fallback;
  }

  /**
   * A leader often pauses before it sends a new entry or applies a replicated one. It is probably
   * waiting for its next heartbeat or polling in a loop.
   *
   * <p>Not checked in Lab 5, where a request may be waiting for its shard to move.
   */
  static final class DelayedEntries extends Monitor implements Monitor.SingleGroup {

    private static final long MIN_SLOW_NANOS = 8_000_000;
    private static final int SAMPLE_SIZE = 60;

    private final Map<Integer, LeaderTimings> leaders = new HashMap<>();

    private final class LeaderTimings {

      private int lastSentIndex;

      /** By RPC, the arrival time of each client request that has not yet led to an entry. */
      private final TreeMap<Long, Long> requestNanos = new TreeMap<>();

      /** By index, when the entry reached a majority. */
      private final TreeMap<Integer, Long> replicatedNanos = new TreeMap<>();

      private final Delays sendDelays =
          new Delays(
              ViolationKind.SLOW_REPLICATION, "whether the leader waits for the next heartbeat");
      private final Delays applyDelays =
          new Delays(ViolationKind.SLOW_APPLIER, "that advancing commitIndex wakes the applier");
    }

    private final class Delays {
      private final ViolationKind kind;
      private final String whatToCheck;
      private final List<Long> sample = new ArrayList<>();

      private Delays(ViolationKind kind, String whatToCheck) {
        this.kind = kind;
        this.whatToCheck = whatToCheck;
      }

      /** Adds a delay that ends now. Reports a full sample if at least a third of it is slow. */
      private void add(ServerFacts leader, long startNanos) {
        sample.add(facts.nowNanos() - startNanos);
        if (sample.size() < SAMPLE_SIZE) {
          return;
        }
        sample.removeIf(nanos -> nanos < MIN_SLOW_NANOS);
        if (sample.size() * 3 >= SAMPLE_SIZE) {
          long meanNanos = sample.stream().reduce(0L, Long::sum) / sample.size();
          reportSuspicion(leader, kind, meanNanos / 1_000_000)
              .because(
                  "this delay affects at least a third of the last %d operations; check %s",
                  SAMPLE_SIZE, whatToCheck)
              .harms(Harm.TIME);
        }
        sample.clear();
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
        timings.sendDelays.add(from, timings.requestNanos.lastEntry().getValue());
        timings.requestNanos.clear();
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
      if (replicatedAtNanos != null) {
        timings.applyDelays.add(server, replicatedAtNanos);
      }
    }
  }

  /**
   * For over a second, a follower accepts requests that end before the leader's commit index.
   * Either heartbeats omit the missing entries (§5.3), or the follower dropped acknowledged ones.
   *
   * <p>Does not detect a follower that is catching up slowly.
   */
  static final class LeftBehind extends Monitor {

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
        Evidence unsent =
            Evidence.of(
                ViolationKind.FOLLOWER_LEFT_BEHIND, rpc.from, rpc.to, rpc.lastCoveredIndex());
        reportSuspicion(blameTruncation(follower, unsent).involving(sender.id))
            .because("the leader's commitIndex has already reached %d", rpc.leaderCommit)
            .since(streak.sinceNanos());
        laggingReplies.end(rpc.link());
      }
    }
  }

  /**
   * A server learned that an entry is committed, but has not applied it a second later. Does not
   * detect a server that never learns of the commit or stops sending messages.
   */
  static final class CommittedNotApplied extends Monitor {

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
            evidenceAbout(server, ViolationKind.COMMITTED_NOT_APPLIED, first.getKey());
        reportSuspicion(blameTruncation(server, evidence))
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
