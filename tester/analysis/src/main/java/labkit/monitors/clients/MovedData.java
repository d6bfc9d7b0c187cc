package labkit.monitors.clients;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.Monitor;
import labkit.timeline.ShardStep;

/**
 * A group should not keep data for shards that it has given away. How and when to delete it is up
 * to the solution, so this only explains failures about space or leftover shards.
 */
final class MovedData extends Monitor implements Listener.AnyEvent {

  /** Allows time for a configuration change's other requests to go first. */
  private static final long DELETE_TIMEOUT_NANOS = 1_000_000_000;

  private record Place(int group, int shard) {}

  private static final class FrozenShard {
    private final int num;
    private final int bytes;
    private int newGroup = -1;
    private long movedNanos;
    private boolean isDeleteSent;

    private FrozenShard(int num, int bytes) {
      this.num = num;
      this.bytes = bytes;
    }
  }

  private final StoredConfigs configs;
  private final CustomShardRequests customRequests;
  private final Map<Place, FrozenShard> frozenShards = new HashMap<>();
  private final Map<Integer, Integer> snapshotBytes = new HashMap<>();
  private final Map<Integer, Integer> lastApplied = new HashMap<>();

  /**
   * The expected snapshot size: the size before the first delete, minus the deleted data.
   *
   * @param index the log index of the last delete, or a later one
   */
  private record Expected(int bytes, int index) {}

  private final Map<Integer, Expected> expected = new HashMap<>();

  MovedData(StoredConfigs configs, CustomShardRequests customRequests) {
    this.configs = configs;
    this.customRequests = customRequests;
  }

  @Override
  public void onEvent(Event event) {
    if (customRequests.hasAny()) {
      return; // a custom request might delete or add data
    }
    switch (event) {
      case Event.Sent _ ->
          facts.request().flatMap(request -> request.step).ifPresent(this::onStepRequested);
      case Event.Answered _ ->
          facts
              .request()
              .filter(request -> ShardStep.isDone(request.replyFields()))
              .ifPresent(request -> request.step.ifPresent(step -> onStepDone(step, request)));
      case Event.Applied(int server, int index, Object _) -> lastApplied.put(server, index);
      case Event.Saved saved when saved.hasNewSnapshot() -> checkSnapshot(saved);
      default -> {}
    }
    if (facts.isTick()) {
      frozenShards.forEach((place, data) -> checkDeleted(place, data, DELETE_TIMEOUT_NANOS));
    }
  }

  private void onStepRequested(ShardStep step) {
    Place place = new Place(step.group(), step.shard());
    FrozenShard data = frozenShards.get(place);
    if (data != null && step.kind() == ShardStep.Kind.DELETE) {
      data.isDeleteSent = true;
    } else if (data != null && configs.isPublished(data.num)) {
      checkDeleted(place, data, 0); // a test is probing for leftover data
    }
  }

  private void onStepDone(ShardStep step, ClientExchange request) {
    Place place = new Place(step.group(), step.shard());
    switch (step.kind()) {
      case FREEZE ->
          frozenShards.merge(
              place,
              new FrozenShard(step.num(), request.reply().size()),
              (before, now) -> now.num > before.num ? now : before);
      case INSTALL -> {
        frozenShards.remove(place);
        frozenShards.forEach((old, data) -> {
          if (old.shard == step.shard() && data.num == step.num() && data.newGroup < 0) {
            data.newGroup = step.group();
            data.movedNanos = facts.nanos();
          }
        });
      }
      case DELETE -> {
        FrozenShard data = frozenShards.remove(place);
        int index = lastApplied.getOrDefault(request.server, 0);
        if (data != null) {
          snapshotBytes.forEach((server, bytes) -> {
            if (ServerId.groupOf(server) == step.group()) {
              Expected before = expected.getOrDefault(server, new Expected(bytes, 0));
              expected.put(server, new Expected(before.bytes - data.bytes, index));
            }
          });
        }
      }
    }
  }

  private void checkDeleted(Place place, FrozenShard data, long timeoutNanos) {
    if (data.newGroup >= 0
        && !data.isDeleteSent
        && facts.nanos() - data.movedNanos > timeoutNanos) {
      data.isDeleteSent = true; // report it only once
      reportSuspicion(
              Evidence.of(
                  ViolationKind.SHARD_NEVER_DELETED, place.group, place.shard, data.newGroup))
          .because(
              configs.isPublished(data.num)
                  ? "configuration %d is already published, so no controller will do it later"
                  : "",
              data.num)
          .at(ServerId.of(place.group, 0))
          .inShard(place.shard)
          .harms(Harm.SPACE)
          .since(data.movedNanos);
    }
  }

  private void checkSnapshot(Event.Saved saved) {
    int server = saved.server();
    Expected target = expected.get(server);
    int end =
        saved.snapshotIndex() >= 0 ? saved.snapshotIndex() : lastApplied.getOrDefault(server, 0);
    if (target != null && end < target.index) {
      return; // the snapshot was made before the delete
    }
    expected.remove(server);
    int before = snapshotBytes.getOrDefault(server, 0);
    snapshotBytes.put(server, saved.snapshotBytes());
    // Tolerate new data that replaces up to half of what was deleted.
    if (target != null && saved.snapshotBytes() > (before + target.bytes) / 2) {
      reportSuspicion(Evidence.of(ViolationKind.DELETED_SHARD_RETAINED, ServerId.groupOf(server)))
          .because(
              "S%d's snapshot was %d bytes before the delete and is %d bytes now",
              server, before, saved.snapshotBytes())
          .at(server)
          .harms(Harm.SPACE);
    }
  }
}
