package labkit.monitors.clients;

import java.util.List;
import java.util.Optional;
import labkit.events.RecordedEvent;
import labkit.monitors.facts.ClusterFacts;
import labkit.monitors.facts.FactsUpdater;
import labkit.monitors.facts.Monitor;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** The monitors (invariant checks) that see the requests to all of Lab 5's groups. */
public final class ShardMonitors {

  private final StoredConfigs configs = new StoredConfigs();
  private final ShardMoves moves;
  private final MoveEvents migrationEvents = new MoveEvents();
  private final FactsUpdater updater;

  public ShardMonitors() {
    CustomShardRequests customRequests = new CustomShardRequests();
    moves = new ShardMoves(configs, customRequests);
    // The first two must be up to date by the time the other monitors consult them.
    List<Monitor> all =
        List.of(
            configs,
            customRequests,
            new ControllerRules.MovesAsStored(configs),
            new ControllerRules.StoredBeforeMoves(configs, customRequests),
            new EarlyAnswers(),
            new ShardAnswers(),
            moves,
            new MovedData(configs, customRequests));

    updater = new FactsUpdater(all, (_, thrown) -> ExceptionUtils.rethrow(thrown));
  }

  public ClusterFacts facts() {
    return updater.facts;
  }

  public void onEvent(RecordedEvent recorded) {
    updater.updateAcrossGroups(recorded);
    migrationEvents.record(recorded, facts().clientRequest().orElse(null));
  }

  /** The shard migration events, including those that the event log has already dropped. */
  public List<RecordedEvent> migrationEvents() {
    return migrationEvents.all();
  }

  /** Why no group serves the key's shard; empty if one does, or if that is unknown. */
  public Optional<String> whyUnserved(String key) {
    return moves.whyUnserved(key);
  }

  /** The group that owns the key's shard, as far as the moves so far show. */
  public int groupOf(String key) {
    return moves.groupOf(key);
  }

  /** Whether a group's ID may differ from the number in its servers' names, which the kit uses. */
  public boolean hasRenamedServers() {
    return configs.hasRenamedServers();
  }

  /** Says which group the servers with this number last were, if it has since had others. */
  public Optional<String> describeReplacement(int number) {
    return configs.describeReplacement(number);
  }
}
