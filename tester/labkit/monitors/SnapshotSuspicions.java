package labkit.monitors;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Event;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about the snapshots that a leader sends. */
final class SnapshotSuspicions {

  private SnapshotSuspicions() {}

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
        suspicious(
            about(
                    from,
                    "sends %s the snapshot up to %d again and again, though %1$s has acknowledged it",
                    follower,
                    last.end)
                .because(
                    "%d times since the answer came; entry %d must follow: does the answer raise"
                        + " nextIndex?",
                    again, last.end + 1)
                .since(last.atNanos)
                .lastsWhile(() -> follower.applied <= last.end));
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
