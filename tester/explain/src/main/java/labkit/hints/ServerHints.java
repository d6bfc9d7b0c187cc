package labkit.hints;

import java.util.HashMap;
import java.util.Map;
import labkit.events.BadIndex;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.Plurals;
import labkit.events.ViolationKind;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.SavedState;
import labkit.monitors.facts.ServerFacts;

/**
 * Hints about an exception in a server, and about its state after a restart. They are reported as
 * suspicions: behavior that a correct run rarely shows.
 */
final class ServerHints {

  private ServerHints() {}

  /**
   * Explains an index-out-of-bounds exception that killed one of Raft's threads, by working out why
   * the server looked for an entry outside its log.
   *
   * <p>Reports nothing if no cause is known, if the exception came from the service rather than
   * Raft, or if the indexed list may not be the log. A "position" is an index into that list, which
   * differs from the log index after compaction.
   */
  static final class FailedLookups extends Monitor {

    @Override
    public void onEvent(Event event) {
      if (!(event instanceof Event.Threw threw) || !threw.isInRaft()) {
        return;
      }
      ServerFacts server = facts.server(threw.server());
      switch (threw.badIndex().orElse(null)) {
        case BadIndex.ReversedRange _ -> diagnoseReversedRange(server, threw.exception());
        case BadIndex.OutOfBounds it when isPerServerList(it.position(), it.length()) -> {}
        case BadIndex.OutOfBounds it when it.position() < 0 ->
            diagnoseNegativeIndex(server, it.position(), threw.exception());
        case BadIndex.OutOfBounds it when !it.isInArray() -> // a log is not an array
            diagnoseIndexPastEnd(server, it.position(), it.length(), threw.exception());
        case null, default -> {}
      }
    }

    /**
     * Whether the list might have one element per server, like nextIndex. Such a list is typically
     * misindexed with the server count, or with a votedFor of -1.
     */
    private boolean isPerServerList(int position, int length) {
      return length == facts.serverCount() && (position == length || position == SavedState.NOBODY);
    }

    private void diagnoseNegativeIndex(ServerFacts server, int position, String exception) {
      int installedIndex = server.installedSnapshotIndex();
      int savedIndex = server.savedSnapshotIndex();
      boolean isInstalledNewest =
          installedIndex > 0 && installedIndex >= Math.max(savedIndex, server.lastApplied());
      int snapshotIndex = isInstalledNewest ? installedIndex : savedIndex;
      if (snapshotIndex <= 0) {
        return;
      }
      // After compaction, entry 1 maps to position -snapshotIndex, or one higher with a sentinel.
      boolean resumesAtFirstEntry =
          server.lastApplied() == 0 && server.hasRestarted() && position <= 1 - snapshotIndex;
      ViolationKind kind = ViolationKind.READ_COMPACTED_ENTRY;
      String reason = "it has applied entries through index %d".formatted(server.lastApplied());
      if (isInstalledNewest && 0 <= savedIndex && savedIndex < snapshotIndex) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_UNPERSISTED;
      } else if (isInstalledNewest && server.hasReceivedSnapshotSinceStart()) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_AFTER_INSTALL;
      } else if (resumesAtFirstEntry) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_AFTER_RESTART;
        reason = "it resumes at entry 1 instead of entry %d".formatted(snapshotIndex + 1);
      } else if (server.isLeader()
          && server.leadership().countFollowersWith(snapshotIndex) + 1 < facts.serverCount()) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_FOR_FOLLOWER;
      } else if (server.lastApplied() == 0 && server.hasRestarted()) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_AFTER_RESTART;
      }
      reportSuspicion(server, kind, snapshotIndex).because("%s; %s", reason, exception);
    }

    private void diagnoseIndexPastEnd(
        ServerFacts server, int position, int length, String exception) {
      RaftExchange append = server.lastAppend();
      int snapshotIndex = server.savedSnapshotIndex();
      if (append == null || snapshotIndex < 0) {
        return;
      }
      int lastLogIndex = Math.max(append.lastCoveredIndex(), server.log.lastIndex());
      int entryCount = lastLogIndex - snapshotIndex;
      // The log may start with a sentinel for the snapshot's last entry.
      boolean mayEndAtLastLogIndex =
          length == BadIndex.UNKNOWN_LENGTH
              ? position >= entryCount
              : length == entryCount || length == entryCount + 1;
      int maxLength = length == BadIndex.UNKNOWN_LENGTH ? position : length;
      if (append.leaderCommit > lastLogIndex && mayEndAtLastLogIndex) {
        reportSuspicion(
                server, ViolationKind.COMMIT_INDEX_BEYOND_LOG, append.leaderCommit, lastLogIndex)
            .because("%s", exception);
      } else if (append.isAccepted()
          && server.log.lastIndex() >= append.lastCoveredIndex()
          && maxLength < server.log.lastIndex() - snapshotIndex) {
        reportSuspicion(server, ViolationKind.LOG_SHORTER_THAN_ACKNOWLEDGED, server.log.lastIndex())
            .because("%s", exception);
      }
    }

    private void diagnoseReversedRange(ServerFacts server, String exception) {
      RaftExchange append = server.lastAppend();
      if (append != null
          && !append.isRejected()
          && Math.min(append.leaderCommit, append.lastCoveredIndex()) < server.lastApplied()) {
        reportSuspicion(server, ViolationKind.COMMIT_INDEX_DECREASED, server.lastApplied())
            .because(
                "the RPC had leaderCommit %d and ended at index %d; %s",
                append.leaderCommit, append.lastCoveredIndex(), exception);
      }
    }
  }

  /**
   * A restart changes a server's state: its log grows without any new entries, it loses a snapshot
   * that it acknowledged, or it does not resume after its snapshot. A crashed leader's log is not
   * checked, because it may have persisted entries that it never sent.
   */
  static final class KeptOverRestarts extends Monitor {

    /**
     * What was known about a server when it crashed.
     *
     * @param maxLastIndex an upper bound on its last log index
     * @param snapshotIndex its snapshot's last index, or negative if that is uncertain
     * @param leaderRpcCount how many requests it had received from leaders
     */
    private record StateAtCrash(
        int maxLastIndex, boolean hasLed, int snapshotIndex, int leaderRpcCount) {}

    private final Map<Integer, StateAtCrash> stateAtCrash = new HashMap<>();

    /** By server, the highest index that its log may hold, judging by its RPCs. */
    private final Map<Integer, Integer> highestIndex = new HashMap<>();

    /** By server, the last InstallSnapshot that it acknowledged and had to install. */
    private final Map<Integer, RaftExchange> lastInstalled = new HashMap<>();

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isFromLeader()) {
        highestIndex.merge(to.id, rpc.lastCoveredIndex(), Math::max);
      }
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      boolean isSnapshotEmpty = facts.server(rpc.from).isSnapshotEmpty(); // so nothing can be lost
      if (rpc.isSnapshot() && rpc.isAccepted() && rpc.hasNewEntries() && !isSnapshotEmpty) {
        lastInstalled.put(receiver.id, rpc);
      }
    }

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.Crashed(int id) && id >= 0) {
        ServerFacts server = facts.server(id);
        boolean hasLed = server.leadership().term >= 0;
        RaftExchange snapshot = lastInstalled.remove(id);
        int savedIndex = server.savedSnapshotIndex();
        if (snapshot != null && savedIndex >= 0 && snapshot.lastIndex > savedIndex) {
          reportSuspicion(
                  server, ViolationKind.INSTALLED_SNAPSHOT_LOST, snapshot.lastIndex, snapshot.from)
              .because(
                  "it replied to S%d before persisting that snapshot; its persisted snapshot"
                      + " ends at index %d",
                  snapshot.from, savedIndex)
              .harms(Harm.DATA_OVER_RESTART);
        }
        int snapshotBound = server.savedSnapshotIndexBound();
        int maxLastIndex =
            snapshotBound < 0
                ? Integer.MAX_VALUE
                : Math.max(snapshotBound, highestIndex.getOrDefault(id, 0));
        stateAtCrash.put(
            id, new StateAtCrash(maxLastIndex, hasLed, savedIndex, server.leaderRpcsReceived()));
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isAppend()) {
        highestIndex.merge(from.id, rpc.lastCoveredIndex(), Math::max);
        return;
      }
      if (!rpc.isRequestVote() || rpc.lastIndex < 0) {
        return;
      }
      StateAtCrash atCrash = stateAtCrash.get(from.id);
      // Having led, even in an earlier incarnation, it may have entries that it never sent.
      if (atCrash != null
          && !atCrash.hasLed
          && from.isLogLengthBounded()
          && rpc.lastIndex > highestIndex.getOrDefault(from.id, 0)
          && atCrash.leaderRpcCount == from.leaderRpcsReceived()
          && rpc.lastIndex > atCrash.maxLastIndex) {
        reportSuspicion(
                from,
                ViolationKind.LOG_GREW_IN_RESTART,
                Plurals.entries(atCrash.maxLastIndex),
                rpc.lastIndex)
            .because(
                "no leader has sent it entries since the restart, so check whether it restores entries that it had deleted")
            .harms(Harm.DATA_OVER_RESTART);
      }
      highestIndex.put(from.id, rpc.lastIndex);
    }

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      StateAtCrash atCrash = stateAtCrash.remove(server.id);
      if (atCrash != null
          && server.lastApplied() == 0
          && atCrash.snapshotIndex > 0
          && index <= atCrash.snapshotIndex) {
        reportSuspicion(
                server, ViolationKind.REAPPLIED_SNAPSHOTTED_ENTRY, atCrash.snapshotIndex, index)
            .harms(Harm.DATA_OVER_RESTART);
      }
    }
  }

  /**
   * A periodic task, such as sending heartbeats, has thrown, so its executor silently canceled it.
   * Only the JDK's executors are watched.
   */
  static final class RepeatedTasks extends Monitor {

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.PeriodicTaskFailed(int id, _, String exception)) {
        ServerFacts server = facts.server(id);
        int incarnation = server.incarnation();
        reportSuspicion(server, ViolationKind.PERIODIC_TASK_DIED, exception)
            .lastsWhile(() -> server.incarnation() == incarnation);
      }
    }
  }
}
