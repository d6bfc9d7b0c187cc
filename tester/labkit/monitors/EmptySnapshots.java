package labkit.monitors;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Event;
import labkit.monitors.clients.AppliedOperations;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/**
 * A snapshot contains what the service has stored (§7). If it is empty, whoever begins with it
 * lacks all that, though Raft has done its part.
 *
 * <p>Raft saves a snapshot before the service takes the next command, so it is judged then. Does
 * not catch a snapshot that Raft saves later, on a thread of its own.
 */
final class EmptySnapshots extends Monitor {

  private final AppliedOperations operations;

  /** By server: the last entry that the empty snapshot covers which it has saved last. */
  private final Map<Integer, Integer> ends = new HashMap<>();

  EmptySnapshots(AppliedOperations operations) {
    this.operations = operations;
  }

  /** A group that has given its shards to others may have nothing. */
  @Override
  public boolean needsOnlyGroup() {
    return true;
  }

  @Override
  public void event(Event event) {
    if (event instanceof Event.Saved saved) {
      if (saved.snapshotBytes() > 0) {
        ends.remove(saved.server());
      } else if (saved.snapshotCall() >= 0) {
        ends.put(saved.server(), saved.snapshotCall());
      }
    }
  }

  @Override
  public void applied(ServerFacts server, int index, LogCommand command) {
    Integer end = ends.remove(server.id);
    if (end != null && operations.isStoredUpTo(end)) {
      wrong(
          about(server, "has an empty snapshot up to entry %d", end)
              .because(
                  "0 bytes, though Puts up to there were executed: does snapshot() of the service"
                      + " return its state?")
              .lastsWhile(server.snapshot::isEmpty));
    }
  }
}
