package labkit.monitors.clients;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.messages.ShardStep;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Monitor;

/**
 * A Lab 5 group should not keep data for shards that it has given away. How and when to delete the
 * data is up to the solution, so this only explains failures about space or leftover shards. A
 * shard moves in three steps: freeze at the old group, install at the new group, and delete.
 */
final class MovedData extends Monitor {

  /** How long a delete may take to be sent, since the controller may move other shards first. */
  private static final long DELETE_TIMEOUT_NANOS = 1_000_000_000;

  private record GroupShard(int group, int shard) {}

  private static final class FrozenShard {
    private final int configNum;
    private final int bytes; // the size of the freeze reply, which carries the data
    private int newGroup = -1; // until another group has installed the shard
    private long installedNanos;
    private boolean isDeleteSentOrReported;

    private FrozenShard(int configNum, int bytes) {
      this.configNum = configNum;
      this.bytes = bytes;
    }
  }

  private final StoredConfigs configs;
  private final CustomShardRequests customRequests;
  private final Map<GroupShard, FrozenShard> frozenShards = new HashMap<>();
  private final Map<GroupShard, Integer> deletedNums = new HashMap<>();
  private final Map<Integer, Integer> snapshotBytesByServer = new HashMap<>();
  private final Map<Integer, Integer> lastApplied = new HashMap<>();

  /**
   * A server's expected snapshot size: the size before the first delete, minus the deleted data.
   *
   * @param index the log index of the last delete, or a later index
   */
  private record ExpectedSnapshot(int bytes, int index) {}

  private final Map<Integer, ExpectedSnapshot> expectedSnapshots = new HashMap<>();

  MovedData(StoredConfigs configs, CustomShardRequests customRequests) {
    this.configs = configs;
    this.customRequests = customRequests;
  }

  @Override
  public void onEvent(Event event) {
    if (customRequests.hasAny()) {
      return; // the solution's own RPCs might delete or add data
    }
    switch (event) {
      case Event.Applied(int server, int index, Object _) -> lastApplied.put(server, index);
      case Event.GroupAdded(int group, int _) -> // it may reuse an earlier group's number
          Stream.of(snapshotBytesByServer, lastApplied, expectedSnapshots)
              .forEach(it -> it.keySet().removeIf(server -> ServerId.groupOf(server) == group));
      case Event.Saved saved when saved.hasNewSnapshot() -> checkSnapshot(saved);
      default -> {}
    }
    if (facts.isPeriodicCheckDue()) {
      frozenShards.forEach((place, frozen) -> checkDeleted(place, frozen, DELETE_TIMEOUT_NANOS));
    }
  }

  @Override
  public void onClientRequestSent(ClientExchange request) {
    ShardStep step = request.shardStep;
    if (step == null || customRequests.hasAny()) {
      return;
    }
    GroupShard place = new GroupShard(step.group(), step.shard());
    FrozenShard frozen = frozenShards.get(place);
    if (frozen != null && step.kind() == ShardStep.Kind.DELETE) {
      frozen.isDeleteSentOrReported = true;
    } else if (frozen != null && configs.isPublished(frozen.configNum)) {
      // The change is over, so this step comes from a test that is probing for leftover data.
      checkDeleted(place, frozen, 0);
    }
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    ShardStep step = request.confirmedStep();
    if (step == null) {
      return;
    }
    GroupShard place = new GroupShard(step.group(), step.shard());
    if (step.configNum() <= deletedNums.getOrDefault(place, -1)) {
      return; // it repeats a move that is over
    }
    switch (step.kind()) {
      case FREEZE ->
          frozenShards.merge(
              place,
              new FrozenShard(step.configNum(), request.reply().size()),
              (before, now) -> now.configNum > before.configNum ? now : before);
      case INSTALL -> {
        frozenShards.remove(place);
        frozenShards.forEach((oldPlace, frozen) -> {
          if (oldPlace.shard == step.shard()
              && frozen.configNum == step.configNum()
              && frozen.newGroup < 0) {
            frozen.newGroup = step.group();
            frozen.installedNanos = facts.nowNanos();
          }
        });
      }
      case DELETE -> {
        deletedNums.put(place, step.configNum());
        FrozenShard frozen = frozenShards.remove(place);
        int index = lastApplied.getOrDefault(request.server, 0);
        if (frozen != null) {
          snapshotBytesByServer.forEach((server, bytes) -> {
            if (ServerId.groupOf(server) == step.group()) {
              ExpectedSnapshot before =
                  expectedSnapshots.getOrDefault(server, new ExpectedSnapshot(bytes, 0));
              expectedSnapshots.put(
                  server, new ExpectedSnapshot(before.bytes - frozen.bytes, index));
            }
          });
        }
      }
    }
  }

  private void checkDeleted(GroupShard place, FrozenShard frozen, long timeoutNanos) {
    if (frozen.newGroup >= 0
        && !frozen.isDeleteSentOrReported
        && facts.nowNanos() - frozen.installedNanos > timeoutNanos) {
      frozen.isDeleteSentOrReported = true;
      reportSuspicion(ViolationKind.SHARD_NEVER_DELETED, place.group, place.shard, frozen.newGroup)
          .because(
              configs.isPublished(frozen.configNum)
                  ? "configuration %d is already published, so no controller will do it later"
                  : "",
              frozen.configNum)
          .involving(ServerId.of(place.group, 0)) // stands for the whole group
          .inShard(place.shard)
          .harms(Harm.SPACE)
          .since(frozen.installedNanos);
    }
  }

  private void checkSnapshot(Event.Saved saved) {
    int server = saved.server();
    ExpectedSnapshot expected = expectedSnapshots.get(server);
    int snapshotIndex =
        saved.snapshotIndex() >= 0 ? saved.snapshotIndex() : lastApplied.getOrDefault(server, 0);
    if (expected != null && snapshotIndex < expected.index) {
      return; // the snapshot was made before the delete
    }
    expectedSnapshots.remove(server);
    int before = snapshotBytesByServer.getOrDefault(server, 0);
    snapshotBytesByServer.put(server, saved.snapshotBytes());
    // Tolerate new data that replaces up to half of what was deleted.
    if (expected != null && saved.snapshotBytes() > (before + expected.bytes) / 2) {
      reportSuspicion(ViolationKind.DELETED_SHARD_RETAINED, ServerId.groupOf(server))
          .because(
              "S%d's snapshot was %d bytes before the delete and is %d bytes now",
              server, before, saved.snapshotBytes())
          .involving(server)
          .harms(Harm.SPACE);
    }
  }
}
