package labkit.monitors;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.monitors.Streaks.Streak;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about entries that reach a server late or never. */
final class ReplicationSuspicions {

  private ReplicationSuspicions() {}

  /**
   * A suspicion: a leader does nothing for a while in many operations, before it sends a new entry
   * or before it applies one that a majority has. It probably waits for its next heartbeat or for
   * the next round of a loop.
   *
   * <p>Does not catch a leader that is slow only now and then. Judges nothing if there are several
   * groups: there a request may wait until its shard has moved.
   */
  static final class DelayedEntries extends Monitor {

    private static final long LONG_NANOS = 8_000_000;
    private static final int SEVERAL = 60;

    private final Map<Integer, Steps> leaders = new HashMap<>();

    /** The steps of a leader's last operations. */
    private static final class Steps {

      /** The last entry that it has sent to anybody. */
      private int sent;

      /** When each request came that it has not answered, and after which it has sent no entry. */
      private final TreeMap<Long, Long> asked = new TreeMap<>();

      /** By index: since when a majority has the entry. */
      private final TreeMap<Integer, Long> replicated = new TreeMap<>();

      private final Delays sending = new Delays();
      private final Delays applying = new Delays();
    }

    /** How long a step took in the last operations. */
    private static final class Delays {
      private int count;
      private int countOfLong;
      private long sumNanos;

      /** Returns the average in milliseconds if it took long in many operations; mostly 0. */
      private long add(long nanos) {
        count++;
        if (nanos >= LONG_NANOS) {
          countOfLong++;
          sumNanos += nanos;
        }
        if (count < SEVERAL) {
          return 0;
        }
        long average = countOfLong * 3 >= count ? sumNanos / countOfLong / 1_000_000 : 0;
        count = 0;
        countOfLong = 0;
        sumNanos = 0;
        return average;
      }
    }

    @Override
    public boolean needsOnlyGroup() {
      return true;
    }

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Delivered(long rpc, int server)
            when leaders.containsKey(server)
                && facts.request().filter(ClientExchange::isDeliveredInTime).isPresent() ->
            leaders.get(server).asked.put(rpc, facts.nanos());
        case Event.Answered answered when leaders.containsKey(answered.server()) ->
            leaders.get(answered.server()).asked.remove(answered.rpc());
        case Event.Crashed(int server) -> leaders.remove(server);
        default -> {}
      }
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isAppend() || rpc.end() < 0) {
        return;
      }
      Steps steps = leaders.computeIfAbsent(from.id, _ -> new Steps());
      if (rpc.end() <= steps.sent) {
        return;
      }
      steps.sent = rpc.end();
      if (!steps.asked.isEmpty()) {
        // Not the first one, which may wait for something else.
        long delay = steps.sending.add(facts.nanos() - steps.asked.lastEntry().getValue());
        steps.asked.clear();
        if (delay > 0) {
          suspicious(from, ViolationKind.SLOW_REPLICATION, delay)
              .because(
                  "this affects at least a third of %d operations; check whether it waits for"
                      + " the next heartbeat",
                  SEVERAL)
              .harms(Harm.TIME);
        }
      }
    }

    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {
      Steps steps = leaders.get(at.id);
      int index = at.leads.replicated;
      if (steps != null
          && rpc.term == at.leads.term
          && index > at.applied
          && at.leads.isOwnEntryReplicated()) {
        steps.replicated.putIfAbsent(index, facts.nanos());
      }
    }

    @Override
    public void applied(ServerFacts server, int index, LogCommand command) {
      Steps steps = leaders.get(server.id);
      if (steps == null) {
        return;
      }
      Long since = steps.replicated.get(index);
      steps.replicated.headMap(index, true).clear();
      if (since == null) {
        return;
      }
      long delay = steps.applying.add(facts.nanos() - since);
      if (delay > 0) {
        suspicious(server, ViolationKind.SLOW_APPLIER, delay)
            .because(
                "this affects at least a third of %d operations; check that advancing"
                    + " commitIndex wakes the applier",
                SEVERAL)
            .harms(Harm.TIME);
      }
    }
  }

  /**
   * A suspicion: a follower accepts what a leader sends, but for a second that never reaches the
   * entries that are committed. Heartbeats must bring what the follower lacks (§5.3), or the
   * follower has dropped entries that it had acknowledged.
   *
   * <p>Does not catch a follower that gets a little more each time.
   */
  static final class LeftBehind extends Monitor {

    private static final long LONG_NANOS = 1_000_000_000;
    private static final int SEVERAL = 5;

    /** A message of a leader that ends with this entry. */
    private record Message(int term, int end) {}

    private final Streaks<Message> behind = new Streaks<>();

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isLeaders()) {
        behind.endIf(rpc.link(), last -> rpc.end() < 0 || rpc.end() > last.same().end);
      }
    }

    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {
      ServerFacts follower = facts.peer(rpc.to);
      if (!rpc.isAppend()
          || !rpc.isTaken()
          || rpc.end() < 0
          || Math.max(rpc.end(), follower.applied) >= rpc.commit
          || !facts.areIndicesKnown) {
        behind.end(rpc.link());
        return;
      }
      Streak<Message> now = behind.add(rpc.link(), new Message(rpc.term, rpc.end()), facts.nanos());
      if (now.count() > SEVERAL && facts.nanos() - now.sinceNanos() > LONG_NANOS) {
        suspicious(diagnose(rpc, follower).at(at.id))
            .because("S%d has committed entry %d", at.id, rpc.commit)
            .since(now.sinceNanos());
        behind.end(rpc.link());
      }
    }

    private static Evidence diagnose(RaftExchange rpc, ServerFacts follower) {
      return follower.hasStoppedAfterOldMessage()
          ? stopped(follower)
          : Evidence.of(ViolationKind.FOLLOWER_LEFT_BEHIND, rpc.from, rpc.to, rpc.end());
    }
  }

  private static Evidence stopped(ServerFacts server) {
    return Evidence.of(ViolationKind.STALLED_AFTER_TRUNCATION, server, server.applied)
        .at(server.id);
  }

  /**
   * A suspicion: a server knows that an entry is committed and has not applied it a second later.
   *
   * <p>Does not catch a server that was not told of the commit, or that sends no more messages.
   */
  static final class CommittedNotApplied extends Monitor {

    private static final long LONG_NANOS = 1_000_000_000;

    /** For each server: the commit indices that it knows, and since when. */
    private final Map<Integer, TreeMap<Integer, Long>> known = new HashMap<>();

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isAppend()) {
        knows(from, rpc.commit);
      }
      look(from);
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      if (rpc.isAppend() && rpc.isTaken() && rpc.end() >= 0) {
        knows(by, Math.min(rpc.commit, rpc.end()));
      }
      look(by);
    }

    private void knows(ServerFacts server, int index) {
      // A restarted server continues after its snapshot, and no event tells the snapshot's last
      // index.
      boolean isCovered = server.applied == 0 && index <= server.reachedEver();
      if (index > server.applied && !isCovered && facts.areIndicesKnown) {
        TreeMap<Integer, Long> itsOwn = known.computeIfAbsent(server.id, _ -> new TreeMap<>());
        if (itsOwn.isEmpty() || itsOwn.lastKey() < index) {
          itsOwn.put(index, facts.nanos());
        }
      }
    }

    private void look(ServerFacts server) {
      TreeMap<Integer, Long> itsOwn = known.get(server.id);
      if (itsOwn == null) {
        return;
      }
      itsOwn.headMap(server.applied, true).clear();
      Map.Entry<Integer, Long> first = itsOwn.firstEntry();
      if (first != null && server.isUp && facts.nanos() - first.getValue() > LONG_NANOS) {
        Evidence evidence =
            server.hasStoppedAfterOldMessage()
                ? stopped(server)
                : about(server, ViolationKind.COMMITTED_NOT_APPLIED, first.getKey());
        suspicious(evidence)
            .because(
                "%.1f s later, it has applied entries only through index %d",
                (facts.nanos() - first.getValue()) / 1e9, server.applied)
            .since(first.getValue());
        itsOwn.clear();
      }
    }

    @Override
    public void event(Event event) {
      if (event instanceof Event.Started(int server)) {
        known.remove(server);
      }
    }
  }
}
