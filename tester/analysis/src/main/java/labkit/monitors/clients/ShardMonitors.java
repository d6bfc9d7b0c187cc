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

  /** If two monitors report the same event, the one listed first is shown first. */
  private final List<Monitor> all;

  public ShardMonitors(ClusterFacts facts) {
    this.facts = facts;
    StoredConfigs configs = new StoredConfigs();
    CustomShardRequests customRequests = new CustomShardRequests();
    moves = new ShardMoves(configs, customRequests);
    all =
        List.of(
            configs, // before the monitors that use it
            customRequests, // the same
            new ControllerRules.MovesAsStored(configs),
            new ControllerRules.StoredBeforeMoves(configs, customRequests),
            new EarlyAnswers(),
            new ShardAnswers(),
            moves,
            new MovedData(configs, customRequests));
    all.forEach(monitor -> monitor.facts = facts);
  }

  public void take(RecordedEvent entry) {
    facts.advance(entry);
    all.forEach(monitor -> monitor.onEvent(entry.event()));
    events.record(entry, facts.request());
  }

  /** The shard migration events, however old. */
  public List<RecordedEvent> moves() {
    return events.all();
  }

  /** Creates the tracker that explains timeouts, which needs to know where the shards are. */
  public WaitingCalls waitingCalls() {
    return new WaitingCalls(moves);
  }
}
