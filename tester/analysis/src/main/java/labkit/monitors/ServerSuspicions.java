package labkit.monitors;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.events.Counted;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.SavedState;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about a single server's threads and its state after a restart. */
final class ServerSuspicions {

  private ServerSuspicions() {}

  /**
   * Explains an index-out-of-bounds exception that killed one of Raft's threads, by working out why
   * the server looked for an entry outside its log.
   *
   * <p>Stays silent if no cause is known, if the service threw, or if the list may not be the log.
   */
  static final class FailedLookups extends Monitor
      implements Listener.RequestDelivered, Listener.AnyEvent {

    private static final Pattern RANGE =
        Pattern.compile("fromIndex\\((\\d+)\\) > toIndex\\((\\d+)\\)");
    private static final Pattern INDEX =
        Pattern.compile("(?:Index|index|fromIndex|Index:|toIndex) ?=? ?(-?\\d+)");
    private static final Pattern SIZE = Pattern.compile("(?:length|Size:?) (\\d+)");
    private static final int UNKNOWN = -1;
    private static final Pattern SERVICE_FRAME = Pattern.compile(" at (Kv|KV|Rsm|RSM)\\w*\\.java");

    /** By server, the last AppendEntries that it received since its start. */
    private final Map<Integer, RaftExchange> lastAppend = new HashMap<>();

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isAppend()) {
        lastAppend.put(to.id, rpc);
      }
    }

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.Started(int server) -> lastAppend.remove(server);
        case Event.Threw(int server, String exception)
            when !SERVICE_FRAME.matcher(exception).find() ->
            diagnose(facts.server(server), exception);
        default -> {}
      }
    }

    private void diagnose(ServerFacts server, String exception) {
      Matcher index = INDEX.matcher(exception);
      if (RANGE.matcher(exception).find()) {
        diagnoseReversedRange(server, exception);
      } else if (exception.contains("Index") && index.find()) {
        Matcher size = SIZE.matcher(exception);
        int position = clamped(index.group(1));
        int length = size.find() ? clamped(size.group(1)) : UNKNOWN;
        if (isPerServerList(position, length) || exception.contains("StringIndexOutOfBounds")) {
          return;
        }
        if (position < 0) {
          diagnoseNegativeIndex(server, position, exception);
        } else if (!exception.contains("ArrayIndexOutOfBounds")) { // a log is not an array
          diagnoseIndexPastEnd(server, position, length, exception);
        }
      }
    }

    /** The exception's message comes from the solution, so the number may overflow an int. */
    private static int clamped(String digits) {
      return (int) Double.parseDouble(digits);
    }

    /**
     * Whether the list might have one element per server, like nextIndex. Such a list is typically
     * misindexed with the server count, or with a votedFor of -1.
     */
    private boolean isPerServerList(int position, int length) {
      return length == facts.size() && (position == length || position == SavedState.NOBODY);
    }

    private void diagnoseNegativeIndex(ServerFacts server, int position, String exception) {
      int installed = server.installedIndex();
      int saved = server.snapshotIndex();
      boolean isInstalled = installed > 0 && installed >= Math.max(saved, server.lastApplied());
      int covered = isInstalled ? installed : saved;
      if (covered <= 0) {
        return;
      }
      // This is entry 1's position, or the one before it if the log has a sentinel.
      boolean startsOver =
          server.lastApplied() == 0 && server.isRestarted() && position <= 1 - covered;
      ViolationKind kind = ViolationKind.READ_COMPACTED_ENTRY;
      String reason = "it has applied entries through index %d".formatted(server.lastApplied());
      if (isInstalled && 0 <= saved && saved < covered) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_UNPERSISTED;
      } else if (isInstalled && server.isInstalledSinceStart()) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_AFTER_INSTALL;
      } else if (startsOver) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_AFTER_RESTART;
        reason = "it resumes at entry 1 instead of entry %d".formatted(covered + 1);
      } else if (server.isLeader()
          && server.leadership().followersWith(covered) + 1 < facts.size()) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_FOR_FOLLOWER;
      } else if (server.lastApplied() == 0 && server.isRestarted()) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_AFTER_RESTART;
      }
      reportSuspicion(server, kind, covered).because("%s; %s", reason, exception);
    }

    private void diagnoseIndexPastEnd(
        ServerFacts server, int position, int length, String exception) {
      RaftExchange last = lastAppend.get(server.id);
      int covered = server.snapshotIndex();
      if (last == null || covered < 0) {
        return;
      }
      int end = Math.max(last.end(), server.log.last());
      int entries = end - covered;
      // The log may start with a sentinel for the snapshot's last entry.
      boolean mayEndThere =
          length == UNKNOWN ? position >= entries : length == entries || length == entries + 1;
      int maxLength = length == UNKNOWN ? position : length;
      if (last.leaderCommit > end && mayEndThere) {
        reportSuspicion(server, ViolationKind.COMMIT_INDEX_BEYOND_LOG, last.leaderCommit, end)
            .because("%s", exception);
      } else if (last.isAccepted()
          && server.log.last() >= last.end()
          && maxLength < server.log.last() - covered) {
        reportSuspicion(server, ViolationKind.LOG_SHORTER_THAN_ACKNOWLEDGED, server.log.last())
            .because("%s", exception);
      }
    }

    private void diagnoseReversedRange(ServerFacts server, String exception) {
      RaftExchange last = lastAppend.get(server.id);
      if (last != null && Math.min(last.leaderCommit, last.end()) < server.lastApplied()) {
        reportSuspicion(server, ViolationKind.COMMIT_INDEX_DECREASED, server.lastApplied())
            .because(
                "the RPC had leaderCommit %d and ended at index %d; %s",
                last.leaderCommit, last.end(), exception);
      }
    }
  }

  /**
   * A restart changes a server's state: its log grows without any new entries, or it does not
   * resume after its snapshot.
   *
   * <p>A crashed leader's log is not checked, because it may have persisted entries that it never
   * sent.
   */
  static final class KeptOverRestarts extends Monitor
      implements Listener.RequestSent,
          Listener.RequestDelivered,
          Listener.ReplySent,
          Listener.Applied,
          Listener.AnyEvent {

    /**
     * @param last an upper bound on its last log index
     * @param snapshot its snapshot's last index, or negative if that is uncertain
     */
    private record StateAtCrash(int last, boolean hasLed, int snapshot, int leaderRpcCount) {}

    private final Map<Integer, StateAtCrash> crashed = new HashMap<>();
    private final Map<Integer, Integer> maxLogLength = new HashMap<>();

    /** By server, the last InstallSnapshot that it acknowledged and had to install. */
    private final Map<Integer, RaftExchange> installed = new HashMap<>();

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isFromLeader()) {
        maxLogLength.merge(to.id, rpc.end(), Math::max);
      }
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      boolean isEmpty = facts.server(rpc.from).isSnapshotEmpty(); // an empty one cannot be lost
      if (rpc.isSnapshot() && rpc.isAccepted() && rpc.hasNewEntries() && !isEmpty) {
        installed.put(receiver.id, rpc);
      }
    }

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.Crashed(int id) && id >= 0) {
        ServerFacts server = facts.server(id);
        boolean hasLed = server.leadership().term >= 0; // it may have unsent entries
        RaftExchange snapshot = installed.remove(id);
        int saved = server.snapshotIndex();
        if (snapshot != null && saved >= 0 && snapshot.lastIndex > saved) {
          reportSuspicion(
                  server, ViolationKind.INSTALLED_SNAPSHOT_LOST, snapshot.lastIndex, snapshot.from)
              .because(
                  "it replied to S%d before persisting that snapshot; its persisted snapshot"
                      + " ends at index %d",
                  snapshot.from, saved)
              .harms(Harm.DATA_OVER_RESTART);
        }
        int covered = server.snapshotIndexBound();
        int last =
            covered < 0 ? Integer.MAX_VALUE : Math.max(covered, maxLogLength.getOrDefault(id, 0));
        crashed.put(id, new StateAtCrash(last, hasLed, saved, server.leaderRpcCount()));
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isAppend()) {
        maxLogLength.merge(from.id, rpc.end(), Math::max);
        return;
      }
      if (!rpc.isVote() || rpc.lastIndex < 0) {
        return;
      }
      StateAtCrash before = crashed.get(from.id);
      if (before != null
          && !before.hasLed
          && before.leaderRpcCount == from.leaderRpcCount()
          && rpc.lastIndex > before.last) {
        reportSuspicion(
                from,
                ViolationKind.LOG_GREW_IN_RESTART,
                Counted.entries(before.last),
                rpc.lastIndex)
            .because("no leader has sent it entries since its restart")
            .harms(Harm.DATA_OVER_RESTART);
      }
      maxLogLength.put(from.id, rpc.lastIndex);
    }

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      StateAtCrash before = crashed.remove(server.id);
      if (before != null
          && server.lastApplied() == 0
          && before.snapshot > 0
          && index <= before.snapshot) {
        reportSuspicion(server, ViolationKind.REAPPLIED_SNAPSHOTTED_ENTRY, before.snapshot, index)
            .harms(Harm.DATA_OVER_RESTART);
      }
    }
  }

  /**
   * A server does not reply to a peer's request. A Raft handler has no reason to wait, so it is
   * probably blocked on a lock or another thread.
   */
  static final class PromptHandlers extends Monitor
      implements Listener.RequestDelivered, Listener.ReplySent, Listener.AnyEvent {

    /** Shorter than {@link LeaderSuspicions.SilentLeader}'s, so that the cause comes first. */
    private static final long TIMEOUT_NANOS = 900_000_000;

    private final Map<RaftExchange, Long> unanswered = new LinkedHashMap<>();

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      unanswered.put(rpc, facts.steadyNanos());
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      unanswered.remove(rpc);
    }

    @Override
    public void onEvent(Event event) {
      if (!facts.isTick()) {
        return;
      }
      unanswered
          .keySet()
          .removeIf(rpc ->
              !facts.server(rpc.to).isUp()
                  || facts.server(rpc.to).starts() != rpc.receiverStarts());
      if (!unanswered.isEmpty()) {
        Map.Entry<RaftExchange, Long> oldest = unanswered.entrySet().iterator().next();
        RaftExchange rpc = oldest.getKey();
        if (facts.steadyNanos() - oldest.getValue() > TIMEOUT_NANOS) {
          long waiting = unanswered.keySet().stream().filter(other -> other.to == rpc.to).count();
          reportSuspicion(facts.server(rpc.to), ViolationKind.HANDLER_BLOCKED)
              .because(
                  "its %s handler, called by S%d in term %d, has been blocked for %.1f s (%d unanswered so far)",
                  rpc.kind.paperName, rpc.from, rpc.term, TIMEOUT_NANOS / 1e9, waiting)
              .since(facts.nanosAt(oldest.getValue()));
          unanswered.keySet().removeIf(other -> other.to == rpc.to);
        }
      }
    }
  }

  /**
   * A periodic task, such as sending heartbeats, has thrown, so its executor silently canceled it.
   * Only the JDK's executors are watched.
   */
  static final class RepeatedTasks extends Monitor implements Listener.AnyEvent {

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.PeriodicTaskFailed(int id, String exception)) {
        ServerFacts server = facts.server(id);
        int starts = server.starts();
        reportSuspicion(server, ViolationKind.PERIODIC_TASK_DIED, exception)
            .lastsWhile(() -> server.starts() == starts);
      }
    }
  }
}
