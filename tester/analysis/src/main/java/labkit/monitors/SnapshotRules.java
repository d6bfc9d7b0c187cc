package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.monitors.clients.AppliedOperations;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.SavedState;
import labkit.monitors.facts.ServerFacts;

/** What the snapshot of a server must cover and contain. */
final class SnapshotRules {

  private SnapshotRules() {}

  /**
   * Once a server has saved a snapshot, it saves one with each later state (§7: the log that the
   * snapshot covers is gone). A server that starts without a snapshot begins with the first entry.
   *
   * <p>Suspicions: the log is shortened before the snapshot is saved, or a snapshot is said to end
   * before the last entry that the service had executed. These judge only servers of which it is
   * certain what each snapshot covers: not those whose services take snapshots beside their work.
   * Does not catch an older snapshot that replaces a newer one.
   */
  static final class SnapshotsKept extends Monitor {

    /** By server: the state that it saved last. */
    private final Map<Integer, State> states = new HashMap<>();

    /**
     * A saved state.
     *
     * @param end the last entry that the snapshot covered which was saved by then
     * @param lacksEntries whether it probably lacks entries that the state before it had, without a
     *     new snapshot
     */
    private record State(int end, boolean lacksEntries) {}

    /** By server: after which entries it has saved snapshots. */
    private final Map<Integer, Set<Integer>> taken = new HashMap<>();

    /** The servers that have saved a snapshot of which that is not certain. */
    private final Set<Integer> uncertain = new HashSet<>();

    private final AppliedOperations operations;

    SnapshotsKept(AppliedOperations operations) {
      this.operations = operations;
    }

    @Override
    public void event(Event event) {
      if (event instanceof Event.Saved saved && saved.server() >= 0) {
        saved(facts.peer(saved.server()), saved);
      }
    }

    private void saved(ServerFacts server, Event.Saved saved) {
      int before = server.savedBefore.snapshotBytes();
      if (before > 0 && saved.snapshotBytes() == 0) {
        wrong(server, ViolationKind.SNAPSHOT_ERASED)
            .because("this erases the %d-byte snapshot it had persisted earlier", before);
      }
      State last = states.getOrDefault(server.id, new State(0, false));
      int lostBytes = server.savedBefore.stateBytes() - saved.stateBytes();
      if (saved.isNewSnapshot() && last.lacksEntries && lostBytes == 0) {
        suspicious(server, ViolationKind.SNAPSHOT_NOT_ATOMIC)
            .because(
                "a crash between the two saves would lose those entries; persist both atomically")
            .harms(Harm.DATA_IN_CRASH)
            .lastsWhile(() -> true);
      }
      // A new snapshot may have the same bytes as the last one; then only the log is shorter.
      if (saved.isNewSnapshot() || (saved.snapshotBytes() > 0 && lostBytes > 0)) {
        int end = server.snapshot.index();
        if (end < 0) {
          uncertain.add(saved.server());
        }
        taken.computeIfAbsent(saved.server(), _ -> new HashSet<>()).add(end);
      }
      // A state also becomes shorter by another vote; and a log without entries has none to lose.
      boolean hadEntries = 0 <= last.end && last.end < Math.max(server.applied, server.log.last());
      boolean lacksEntries =
          !saved.isNewSnapshot() && lostBytes > SavedState.FEW_BYTES && hadEntries;
      states.put(server.id, new State(server.snapshot.index(), lacksEntries));
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      int saved = from.saved.snapshotBytes();
      if (rpc.isSnapshot() && rpc.bytes < saved) {
        suspicious(from, ViolationKind.PARTIAL_SNAPSHOT_SENT)
            .because(
                "it sends %,d of %,d bytes as if they were the whole snapshot", rpc.bytes, saved)
            .harms(Harm.DATA);
      }
      if (!rpc.isSnapshot() || uncertain.contains(from.id)) {
        return;
      }
      Set<Integer> ends = taken.getOrDefault(from.id, Set.of());
      int newest = ends.stream().mapToInt(end -> end).max().orElse(Integer.MAX_VALUE);
      if (rpc.last > newest) {
        suspicious(from, ViolationKind.LAST_INCLUDED_INDEX_TOO_HIGH, rpc.last, newest)
            .because("S%d will never receive the entries in between", rpc.to)
            .harms(Harm.DATA);
      }
      if (!ends.contains(rpc.last) && ends.contains(rpc.last + 1)) {
        suspicious(from, ViolationKind.LAST_INCLUDED_INDEX_TOO_LOW, rpc.last + 1, rpc.last)
            .harms(Harm.DATA);
      }
    }

    @Override
    public void applied(ServerFacts server, int index, LogCommand command) {
      if (server.applied == 0
          && index != 1
          && !server.hasFoundSnapshot()
          && !operations.storeNothingUpTo(index - 1)) { // else an empty snapshot is right
        wrong(server, ViolationKind.STARTED_WITHOUT_SNAPSHOT, index);
      }
    }
  }

  /**
   * A snapshot contains what the service has stored (§7). If it is empty, whoever begins with it
   * lacks all that, though Raft has done its part.
   *
   * <p>Raft saves a snapshot before the service takes the next command, so it is judged then. Does
   * not catch a snapshot that Raft saves later, on a thread of its own.
   */
  static final class EmptySnapshots extends Monitor {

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
        wrong(server, ViolationKind.EMPTY_SNAPSHOT, end)
            .because(
                "Puts were executed before that index; check that the service's snapshot()"
                    + " returns its state")
            .lastsWhile(server.snapshot::isEmpty);
      }
    }
  }
}
