package labkit.monitors.clients;

import java.util.List;
import labkit.events.RecordedEvent;
import labkit.monitors.facts.ClusterFacts;
import labkit.monitors.facts.Monitor;

/** The monitors that see the requests to all groups of Lab 5. */
public final class ShardMonitors {

  private final ClusterFacts facts;
  private final ShardMoves moves;
  private final MoveEvents events = new MoveEvents();

  /** If two can find the same fault, the one with the better explanation comes first. */
  private final List<Monitor> all;

  public ShardMonitors(ClusterFacts facts) {
    this.facts = facts;
    StoredConfigs configs = new StoredConfigs();
    UnreadRequests unread = new UnreadRequests();
    moves = new ShardMoves(configs, unread);
    all =
        List.of(
            configs, // before the monitors that use it
            unread, // the same
            new ControllerRules.MovesAsStored(configs),
            new ControllerRules.StoredBeforeMoves(configs, unread),
            new EarlyAnswers(),
            new ShardAnswers(),
            moves,
            new MovedData(configs, unread));
    all.forEach(monitor -> monitor.facts = facts);
  }

  public void take(RecordedEvent entry) {
    facts.happens(entry);
    all.forEach(monitor -> monitor.event(entry.event()));
    events.take(entry, facts.request());
  }

  /** The events of the moves, however old they are. */
  public List<RecordedEvent> moves() {
    return events.all();
  }

  /** Who waits at the end of a test, which also needs to know about shards. */
  public WaitingCalls waitingCalls() {
    return new WaitingCalls(moves);
  }
}
