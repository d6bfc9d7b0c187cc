package labkit.monitors;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.monitors.clients.AppliedOperations;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.SavedState;
import labkit.monitors.facts.ServerFacts;
import org.jspecify.annotations.Nullable;

/** Invariants on what a server's snapshot must cover and contain. */
final class SnapshotRules {

  private SnapshotRules() {}

  /**
   * Once a server has persisted a snapshot, every later save includes a snapshot, because the
   * covered entries are gone (§7). A server that starts without a snapshot begins at entry 1.
   *
   * <p>It is also suspicious to trim the log before persisting the snapshot, or to send the wrong
   * lastIncludedIndex. These checks need to know what each snapshot covers, so they skip services
   * that take snapshots in the background. They miss an older snapshot replacing a newer one.
   */
  static final class SnapshotsKept extends Monitor {

    private final Map<Integer, SavedLog> lastSavedLogs = new HashMap<>();

    /** {@code earlyTrim} is the latest save, if it shrank the log without changing the snapshot. */
    private record SavedLog(int snapshotIndex, Optional<Save> earlyTrim) {}

    /** Equal for two saves of the same Raft state in one call to snapshot() or InstallSnapshot. */
    private record Save(
        int stateBytes, String statePrefix, int snapshotIndex, @Nullable RaftExchange install) {}

    /** By server, the size of every snapshot that it has persisted, by its last index or -1. */
    private final Map<Integer, Map<Integer, Integer>> snapshotSizes = new HashMap<>();

    private final AppliedOperations operations;
    private boolean areIndexesObserved;

    SnapshotsKept(AppliedOperations operations) {
      this.operations = operations;
    }

    @Override
    public void onEvent(Event event) {
      areIndexesObserved |=
          event instanceof ContractEvent.SnapshotCalled || event instanceof Event.SnapshotTaken;
    }

    @Override
    public void onSaved(ServerFacts server, Event.Saved saved) {
      int previousSnapshotBytes = server.previousSavedState().snapshotBytes();
      if (previousSnapshotBytes > 0 && saved.snapshotBytes() == 0) {
        reportViolation(server, ViolationKind.SNAPSHOT_ERASED)
            .because(
                "this erases the %d-byte snapshot it had persisted earlier", previousSnapshotBytes);
      }
      SavedLog last = lastSavedLogs.getOrDefault(server.id, new SavedLog(0, Optional.empty()));
      int shrinkBytes = server.previousSavedState().stateBytes() - saved.stateBytes();
      // A new snapshot may equal the old one, so the trim is early only if this save completes it.
      if (saved.isNewSnapshot() && last.earlyTrim.equals(Optional.of(saveOf(server, saved)))) {
        reportSuspicion(server, ViolationKind.SNAPSHOT_NOT_ATOMIC)
            .because(
                "a crash between the two saves would lose those entries; persist both atomically")
            .harms(Harm.DATA_IN_CRASH)
            .lastsWhile(() -> true); // violations that last until a failure are blamed first
      }
      if (saved.snapshotBytes() > 0) {
        snapshotSizes
            .computeIfAbsent(server.id, _ -> new HashMap<>())
            .merge(server.savedSnapshotIndex(), saved.snapshotBytes(), Math::min);
      }
      // A changed vote can also shrink the state, and an empty log has nothing to lose.
      boolean hadEntries =
          0 <= last.snapshotIndex
              && last.snapshotIndex < Math.max(server.lastApplied(), server.log.lastIndex());
      boolean wasTrimmedEarly =
          !saved.isNewSnapshot() && shrinkBytes > SavedState.TERM_AND_VOTE_BYTES && hadEntries;
      Optional<Save> trim = wasTrimmedEarly ? Optional.of(saveOf(server, saved)) : Optional.empty();
      lastSavedLogs.put(server.id, new SavedLog(server.savedSnapshotIndex(), trim));
    }

    private static Save saveOf(ServerFacts server, Event.Saved saved) {
      String prefix = saved.statePrefix().text();
      return new Save(
          saved.stateBytes(), prefix, saved.snapshotIndex(), server.lastInstallSnapshot());
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isSnapshot()) {
        return;
      }
      // The request may have been built before the server saved its latest snapshot.
      Map<Integer, Integer> sizes = snapshotSizes.getOrDefault(from.id, Map.of());
      int snapshotBytes =
          sizes.entrySet().stream()
              .filter(it -> it.getKey() < 0 || it.getKey() >= rpc.lastIndex)
              .mapToInt(Map.Entry::getValue)
              .reduce(from.savedState().snapshotBytes(), Math::min);
      if (rpc.bytes < snapshotBytes) {
        reportSuspicion(from, ViolationKind.PARTIAL_SNAPSHOT_SENT)
            .because(
                "it sends %,d of %,d bytes as if they were the whole snapshot",
                rpc.bytes, snapshotBytes)
            .harms(Harm.DATA);
      }
      Set<Integer> indexes = sizes.keySet();
      if (indexes.isEmpty() || Collections.min(indexes) < 0) {
        return;
      }
      int newest = Collections.max(indexes);
      String basis =
          areIndexesObserved ? "" : "; the index is inferred, so check what Rsm gave snapshot()";
      if (rpc.lastIndex > newest) {
        reportSuspicion(from, ViolationKind.LAST_INCLUDED_INDEX_TOO_HIGH, rpc.lastIndex, newest)
            .because("S%d would miss the entries in between%s", rpc.to, basis)
            .harms(Harm.DATA);
      }
      if (!indexes.contains(rpc.lastIndex) && indexes.contains(rpc.lastIndex + 1)) {
        reportSuspicion(
                from, ViolationKind.LAST_INCLUDED_INDEX_TOO_LOW, rpc.lastIndex + 1, rpc.lastIndex)
            .because("S%d would get an entry twice%s", rpc.to, basis)
            .harms(Harm.DATA);
      }
    }

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      if (server.lastApplied() == 0
          && index != 1
          && !server.hasRestoredSnapshot()
          && !operations.isStoreEmptyAt(index - 1)) { // otherwise an empty snapshot is correct
        reportViolation(server, ViolationKind.STARTED_WITHOUT_SNAPSHOT, index);
      }
    }
  }

  /**
   * A snapshot contains the service's data (§7). Otherwise even a correct Raft loses data.
   *
   * <p>Checked when the service applies its next command, so this misses a snapshot that Raft
   * persists later on another thread. Not checked in Lab 5, where a group that has given away all
   * its shards may really be empty.
   */
  static final class EmptySnapshots extends Monitor implements Monitor.SingleGroup {

    private final AppliedOperations operations;
    private final Map<Integer, Integer> emptySnapshotIndexes = new HashMap<>(); // by server

    EmptySnapshots(AppliedOperations operations) {
      this.operations = operations;
    }

    @Override
    public void onSaved(ServerFacts server, Event.Saved saved) {
      if (saved.snapshotBytes() > 0) {
        emptySnapshotIndexes.remove(server.id);
      } else if (saved.snapshotIndex() >= 0) {
        emptySnapshotIndexes.put(server.id, saved.snapshotIndex());
      }
    }

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      Integer snapshotIndex = emptySnapshotIndexes.remove(server.id);
      if (snapshotIndex != null && operations.hasStoredDataAt(snapshotIndex)) {
        reportViolation(server, ViolationKind.EMPTY_SNAPSHOT, snapshotIndex)
            .because(
                "Puts were executed before that index; check that the service's snapshot()"
                    + " returns its state")
            .lastsWhile(server::isSnapshotEmpty);
      }
    }
  }
}
