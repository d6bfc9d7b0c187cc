package labkit.hints;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.ViolationKind;
import labkit.messages.StandardRequests;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/**
 * Finds a replica whose Rsm has stopped doing something that no client waits for: executing other
 * servers' entries, or taking snapshots.
 */
final class RsmDuties extends Monitor {

  /** How far the Raft state must outgrow the size at which Rsm used to take snapshots. */
  private static final int OVERGROWTH_FACTOR = 4;

  private static final int MIN_ENTRIES_WITHOUT_SNAPSHOT = 50;

  /** What a replica has done since its start. */
  private static final class Replica {
    /** The last entry that it has executed or need not execute; negative until it gets one. */
    int done = -1;

    int firstSkipped;
    int entriesSinceSnapshot;
    boolean hasTakenSnapshot;
  }

  private final RaftProgress raft;
  private final Map<Integer, Replica> replicas = new TreeMap<>();

  /** The entries that some replica has executed. A replica may skip reads, so they are omitted. */
  private final TreeMap<Integer, Integer> executorsByIndex = new TreeMap<>();

  /** By server, the most Raft state with which it has ever called snapshot(). */
  private final Map<Integer, Integer> snapshotThresholds = new HashMap<>();

  private boolean areIndexesKnown = true;

  RsmDuties(RaftProgress raft) {
    this.raft = raft;
  }

  private Replica replica(int server) {
    return replicas.computeIfAbsent(server, _ -> new Replica());
  }

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Started(int server) -> replicas.remove(server);
      case Event.Applied(int server, int index, _) when replica(server).done < 0 ->
          replica(server).done = index - 1;
      case Event.SnapshotApplied(int server, int index) -> {
        replica(server).done = Math.max(replica(server).done, index);
        replica(server).entriesSinceSnapshot = 0;
      }
      case ContractEvent.Executed executed -> onExecuted(executed, replica(executed.server()));
      case ContractEvent.SnapshotCalled(int server, _, _, _) -> {
        replica(server).entriesSinceSnapshot = 0;
        replica(server).hasTakenSnapshot = true;
        snapshotThresholds.merge(server, facts.server(server).savedState().stateBytes(), Math::max);
      }
      default -> {}
    }
  }

  private void onExecuted(ContractEvent.Executed executed, Replica replica) {
    areIndexesKnown &= executed.index() > 0;
    Integer due = executorsByIndex.higherKey(replica.done);
    if (replica.firstSkipped == 0 && due != null && due < executed.index()) {
      replica.firstSkipped = due;
    }
    replica.entriesSinceSnapshot += executed.index() > replica.done ? 1 : 0;
    replica.done = Math.max(replica.done, executed.index());
    if (!executorsByIndex.containsKey(executed.index()) && !isRead(executed)) {
      executorsByIndex.put(executed.index(), executed.server());
    }
  }

  private static boolean isRead(ContractEvent.Executed executed) {
    return executed.request() == null
        || StandardRequests.readStandard(executed.request()).stream()
            .anyMatch(it -> it instanceof KvOperation op && !op.isPut());
  }

  Optional<Holdup> find(long nowNanos) {
    return raft.able(nowNanos).stream()
        .filter(_ -> areIndexesKnown)
        .flatMap(it -> skipped(it, nowNanos).or(() -> uncompacted(it)).stream())
        .findFirst();
  }

  private Optional<Holdup> skipped(ServerFacts server, long nowNanos) {
    Replica replica = replica(server.id);
    Watermark received = raft.server(server.id).applied;
    return Optional.of(replica.firstSkipped)
        .filter(index -> index > 0)
        .or(() ->
            Optional.ofNullable(executorsByIndex.higherKey(replica.done))
                .filter(index -> raft.isOverdue(received.passedAt(index - 1), nowNanos)))
        .map(index ->
            Holdup.inService(
                server.id,
                Evidence.of(ViolationKind.ENTRY_SKIPPED, server, index)
                    .since(Math.min(nowNanos, received.passedAt(index - 1)))
                    .because("S%d called it for that entry", executorsByIndex.get(index))));
  }

  private Optional<Holdup> uncompacted(ServerFacts server) {
    Replica replica = replica(server.id);
    int threshold = snapshotThresholds.getOrDefault(server.id, 0);
    int bytes = server.savedState().stateBytes();
    if (threshold <= 0
        || bytes < OVERGROWTH_FACTOR * threshold
        || replica.entriesSinceSnapshot < MIN_ENTRIES_WITHOUT_SNAPSHOT) {
      return Optional.empty();
    }
    Evidence evidence =
        Evidence.of(
                ViolationKind.SNAPSHOTS_STOPPED,
                server,
                replica.hasTakenSnapshot
                    ? "for " + replica.entriesSinceSnapshot + " entries"
                    : "since its restart")
            .because(
                "its Raft state has %,d bytes, although it used to take a snapshot at %,d or fewer",
                bytes, threshold);
    return Optional.of(Holdup.withoutThreads(evidence.involving(server.id)));
  }
}
