package labkit.monitors;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.Streaks.Streak;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about how a leader finds the last entry that a follower has in common with it. */
final class BackingUpSuspicions {

  private BackingUpSuspicions() {}

  /**
   * A suspicion: a leader sends entries after the same index again and again though they are
   * refused. It must decrement nextIndex (§5.3: "the leader decrements nextIndex and retries") or
   * send a snapshot. Or one of the two has forgotten the term of the last entry that its snapshot
   * covers, so that they cannot agree on it (§7).
   *
   * <p>Does not catch a leader that decrements nextIndex, but too slowly: see {@link
   * OneEntryAHeartbeat}.
   */
  static final class RefusedAgain extends Monitor {

    private static final int MANY = 21;

    private record Refused(int term, int before) {}

    /** The last request that a follower has accepted, and when the leader learned that. */
    private record Accepted(RaftExchange rpc, long nanos) {}

    private final Streaks<Refused> refusals = new Streaks<>();
    private final Map<Link, Accepted> accepted = new HashMap<>();

    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {

      if (rpc.isLeaders() && rpc.isTaken()) {
        accepted.put(rpc.link(), new Accepted(rpc, facts.nanos()));
      }
      if (!rpc.isAppend()) {
        return;
      }
      if (!rpc.isRefusedInItsTerm()) {
        refusals.end(rpc.link());
        return;
      }
      Streak<Refused> now =
          refusals.add(rpc.link(), new Refused(rpc.term, rpc.before), facts.nanos());
      if (now.count() == MANY) {
        Evidence evidence =
            suspicious(diagnose(rpc).at(rpc.to))
                .because(
                    "S%d has rejected the same prevLogIndex %d times since %.3f s, in term %d",
                    rpc.to, now.count(), now.sinceNanos() / 1e9, rpc.term)
                .since(now.sinceNanos());
        Accepted last = accepted.get(rpc.link());
        if (last != null
            && last.rpc.term == rpc.term) { // what the leader believes goes back to this
          evidence
              .since(last.nanos)
              .because(
                  "%s; the last RPC that S%d accepted was an %s through index %d, at %.3f s",
                  evidence.details(),
                  rpc.to,
                  last.rpc.kind.paperName,
                  last.rpc.end(),
                  last.nanos / 1e9);
        }
      }
    }

    private Evidence diagnose(RaftExchange rpc) {
      if (rpc.before > 0 && rpc.termBefore == 0) {
        return Evidence.of(ViolationKind.PREV_LOG_TERM_FORGOTTEN, rpc.from, rpc.before, rpc.to);
      }
      RaftExchange snapshot = facts.peer(rpc.to).lastSnapshot;
      if (snapshot != null
          && snapshot.from == rpc.from
          && snapshot.last == rpc.before
          && snapshot.lastTerm != rpc.termBefore) {
        return Evidence.of(
            ViolationKind.WRONG_LAST_INCLUDED_TERM,
            rpc.from,
            rpc.to,
            rpc.before,
            snapshot.lastTerm,
            rpc.termBefore);
      }
      if (endsSnapshot(facts.peer(rpc.to), rpc)) {
        return Evidence.of(ViolationKind.REJECTS_AT_SNAPSHOT_END, rpc.to, rpc.before);
      }
      // What is applied is committed, and so is the imaginary entry 0: no leader has another one.
      return facts.areIndicesKnown && rpc.before <= facts.peer(rpc.to).applied
          ? Evidence.of(
              ViolationKind.REJECTS_AT_APPLIED_ENTRY,
              rpc.to,
              rpc.before,
              facts.peer(rpc.to).applied)
          : Evidence.of(ViolationKind.NO_LOG_BACKTRACKING, rpc.from, rpc.to, rpc.before);
    }

    private static boolean endsSnapshot(ServerFacts follower, RaftExchange rpc) {
      RaftExchange snapshot = follower.lastSnapshot;
      return snapshot != null
          && snapshot.isTaken()
          && snapshot.last == rpc.before
          && snapshot.lastTerm == rpc.termBefore;
    }
  }

  /**
   * A suspicion: a follower refuses entries, and the leader decrements nextIndex by one and waits
   * for its next heartbeat before it retries. After a long partition that takes many seconds.
   *
   * <p>Does not catch a leader that retries at once: it needs many RPCs, but little time.
   */
  static final class OneEntryAHeartbeat extends Monitor {

    private static final int MANY = 8;

    /** Longer than a leader needs to retry, and shorter than the interval of heartbeats. */
    private static final long LONG_NANOS = 25_000_000;

    /**
     * How often in a row a leader has gone back by one entry after a pause.
     *
     * @param refused the last request that was refused
     * @param refusedNanos when the leader learned that; -1 if it has retried since
     */
    private record Steps(RaftExchange refused, long refusedNanos, int count, long sinceNanos) {}

    private final Map<Link, Steps> steps = new HashMap<>();

    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {

      if (!rpc.isAppend() || !rpc.isRefusedInItsTerm() || rpc.before <= 0) {
        steps.remove(rpc.link());
        return;
      }
      Steps last = steps.get(rpc.link());
      steps.put(
          rpc.link(),
          last != null && last.refused.term == rpc.term
              ? new Steps(rpc, facts.nanos(), last.count, last.sinceNanos)
              : new Steps(rpc, facts.nanos(), 0, facts.nanos()));
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {

      Steps last = steps.get(rpc.link());
      if (last == null || last.refusedNanos < 0 || !rpc.isLeaders()) {
        return;
      }
      boolean isSlowStep =
          rpc.isAppend()
              && rpc.before == last.refused.before - 1
              && facts.nanos() - last.refusedNanos > LONG_NANOS;
      if (!isSlowStep) {
        steps.remove(rpc.link());
        return;
      }
      steps.put(rpc.link(), new Steps(last.refused, -1, last.count + 1, last.sinceNanos));
      if (last.count + 1 == MANY) {
        suspicious(from, ViolationKind.SLOW_LOG_BACKTRACKING, rpc.to)
            .because(
                "S%d has rejected prevLogIndex %d down to %d since %.3f s, and each retry"
                    + " waited for the next heartbeat",
                rpc.to, rpc.before + MANY, rpc.before + 1, last.sinceNanos / 1e9)
            .since(last.sinceNanos);
      }
    }
  }

  /**
   * A suspicion: a leader sends a snapshot again and again though the follower has acknowledged it.
   * The entries that follow it must come next (§7), so the answer must raise nextIndex (Figure 2).
   *
   * <p>Does not count requests that were sent before the first answer came.
   */
  static final class AcknowledgedSnapshots extends Monitor {

    private static final int SEVERAL = 5;
    private static final long LONG_NANOS = 1_000_000_000;

    /** The last snapshot that a follower has acknowledged, and how often it was sent since. */
    private record Acknowledged(int term, int end, long atNanos, int again) {}

    private final Map<Link, Acknowledged> snapshots = new HashMap<>();

    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {
      Link way = rpc.link();
      Acknowledged last = snapshots.get(way);
      if (rpc.isSnapshot() && rpc.isTaken() && rpc.last > 0) {
        if (last == null || last.term != rpc.term || last.end != rpc.last) {
          snapshots.put(way, new Acknowledged(rpc.term, rpc.last, facts.nanos(), 0));
        }
      } else if (last != null && rpc.isAppend() && (!rpc.isTaken() || rpc.end() > last.end)) {
        // The follower goes on, or says that it lacks what the snapshot covers.
        snapshots.remove(way);
      }
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      Link way = rpc.link();
      Acknowledged last = snapshots.get(way);
      if (last == null || !rpc.isSnapshot() || rpc.term != last.term || rpc.last != last.end) {
        return;
      }
      int again = last.again + 1;
      snapshots.put(way, new Acknowledged(last.term, last.end, last.atNanos, again));
      boolean isMoreToSend = from.log.last() > last.end;
      if (again >= SEVERAL && isMoreToSend && facts.nanos() - last.atNanos > LONG_NANOS) {
        ServerFacts follower = facts.peer(rpc.to);
        suspicious(from, ViolationKind.SNAPSHOT_RESENT, follower, last.end)
            .because(
                "%d times since the reply arrived; entry %d should come next, so check that"
                    + " the reply advances nextIndex",
                again, last.end + 1)
            .since(last.atNanos)
            .lastsWhile(() -> follower.applied <= last.end);
        snapshots.remove(way);
      }
    }

    @Override
    public void event(Event event) {
      if (event instanceof Event.Crashed(int server)) {
        snapshots.keySet().removeIf(way -> way.from() == server || way.to() == server);
      }
    }
  }
}
