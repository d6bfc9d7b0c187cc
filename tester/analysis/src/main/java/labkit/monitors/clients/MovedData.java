package labkit.monitors.clients;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.timeline.ShardStep;

/**
 * A group keeps no data of shards that it has given away. This explains only that groups use too
 * much space, or still have a shard: how and when they delete is theirs to decide.
 */
final class MovedData extends Monitor {

  /** A controller deletes at once; the other requests of a change may come first. */
  private static final long SOON = 1_000_000_000;

  private record Place(int group, int shard) {}

  private static final class GivenAway {
    private final int num;
    private final int bytes;
    private int newGroup = -1;
    private long movedNanos;
    private boolean isDeleteSent;

    private GivenAway(int num, int bytes) {
      this.num = num;
      this.bytes = bytes;
    }
  }

  private final StoredConfigs configs;
  private final UnreadRequests unread;

  private final Map<Place, GivenAway> given = new HashMap<>();
  private final Map<Integer, Integer> snapshots = new HashMap<>();

  /** By server: the last entry that it has executed. */
  private final Map<Integer, Integer> applied = new HashMap<>();

  /**
   * What a snapshot should have: what the one before the first delete had, less the data that were
   * deleted since.
   *
   * @param index the entry of the last delete, or a later one
   */
  private record Expected(int bytes, int index) {}

  /** By server. */
  private final Map<Integer, Expected> expected = new HashMap<>();

  MovedData(StoredConfigs configs, UnreadRequests unread) {
    this.configs = configs;
    this.unread = unread;
  }

  @Override
  public void event(Event event) {
    if (unread.areThere()) {
      return; // any of them may delete data, or bring others
    }
    switch (event) {
      case Event.Sent _ -> facts.request().flatMap(request -> request.step).ifPresent(this::asked);
      case Event.Answered _ ->
          facts
              .request()
              .filter(request -> ShardStep.isDone(request.replyFields()))
              .ifPresent(request -> request.step.ifPresent(step -> done(step, request)));
      case Event.Applied(int server, int index, Object _) -> applied.put(server, index);
      case Event.Saved saved when saved.hasNewSnapshot() -> save(saved);
      default -> {}
    }
    if (facts.hasTimePassed()) {
      given.forEach((place, data) -> checkDeleted(place, data, SOON));
    }
  }

  private void asked(ShardStep step) {
    Place place = new Place(step.group(), step.shard());
    GivenAway data = given.get(place);
    if (data != null && step.kind() == ShardStep.Kind.DELETE) {
      data.isDeleteSent = true;
    } else if (data != null && configs.isPublished(data.num)) {
      checkDeleted(place, data, 0); // a test looks whether the data are still there
    }
  }

  private void done(ShardStep step, ClientExchange request) {
    Place place = new Place(step.group(), step.shard());
    switch (step.kind()) {
      case FREEZE ->
          given.merge(
              place,
              new GivenAway(step.num(), request.reply().size()),
              (before, now) -> now.num > before.num ? now : before);
      case INSTALL -> {
        given.remove(place);
        given.forEach((old, data) -> {
          if (old.shard == step.shard() && data.num == step.num() && data.newGroup < 0) {
            data.newGroup = step.group();
            data.movedNanos = facts.nanos();
          }
        });
      }
      case DELETE -> {
        GivenAway data = given.remove(place);
        int index = applied.getOrDefault(request.server, 0);
        if (data != null) {
          snapshots.forEach((server, bytes) -> {
            if (ServerId.groupOf(server) == step.group()) {
              Expected before = expected.getOrDefault(server, new Expected(bytes, 0));
              expected.put(server, new Expected(before.bytes - data.bytes, index));
            }
          });
        }
      }
    }
  }

  private void checkDeleted(Place place, GivenAway data, long patience) {
    if (data.newGroup >= 0 && !data.isDeleteSent && facts.nanos() - data.movedNanos > patience) {
      data.isDeleteSent = true; // say it once
      suspicious(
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

  private void save(Event.Saved saved) {
    int server = saved.server();
    Expected rest = expected.get(server);
    int end = saved.snapshotCall() >= 0 ? saved.snapshotCall() : applied.getOrDefault(server, 0);
    if (rest != null && end < rest.index) {
      return; // the snapshot was made before the delete
    }
    expected.remove(server);
    int before = snapshots.getOrDefault(server, 0);
    snapshots.put(server, saved.snapshotBytes());
    // Half of the deleted data may have been replaced by new ones.
    if (rest != null && saved.snapshotBytes() > (before + rest.bytes) / 2) {
      suspicious(Evidence.of(ViolationKind.DELETED_SHARD_RETAINED, ServerId.groupOf(server)))
          .because(
              "S%d's snapshot was %d bytes before the delete and is %d bytes now",
              server, before, saved.snapshotBytes())
          .at(server)
          .harms(Harm.SPACE);
    }
  }
}
