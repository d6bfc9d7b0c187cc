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
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.SavedState;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about a single server: its threads, and what it has after a restart. */
final class ServerSuspicions {

  private ServerSuspicions() {}

  /**
   * A suspicion: an exception has ended a thread that looked for an entry that is not in the log.
   * The exception says only that a list has no such index; this monitor says why the server looked
   * there.
   *
   * <p>Says nothing if no reason is known, if the exception was thrown by the service, or if it may
   * be about something else than the log, such as a list with an element for each server.
   */
  static final class FailedLookups extends Monitor {

    private static final Pattern RANGE =
        Pattern.compile("fromIndex\\((\\d+)\\) > toIndex\\((\\d+)\\)");
    private static final Pattern INDEX =
        Pattern.compile("(?:Index|index|fromIndex|Index:|toIndex) ?=? ?(-?\\d+)");
    private static final Pattern SIZE = Pattern.compile("(?:length|Size:?) (\\d+)");
    private static final int UNKNOWN = -1;
    private static final Pattern OF_SERVICE = Pattern.compile(" at (Kv|KV|Rsm|RSM)\\w*\\.java");

    /** By server: the last AppendEntries that has arrived since its start. */
    private final Map<Integer, RaftExchange> told = new HashMap<>();

    @Override
    public void delivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isAppend()) {
        told.put(to.id, rpc);
      }
    }

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Started(int server) -> told.remove(server);
        case Event.Threw(int server, String exception) when !OF_SERVICE.matcher(exception).find() ->
            look(facts.peer(server), exception);
        default -> {}
      }
    }

    private void look(ServerFacts server, String exception) {
      Matcher index = INDEX.matcher(exception);
      if (RANGE.matcher(exception).find()) {
        looksBack(server, exception);
      } else if (exception.contains("Index") && index.find()) {
        Matcher size = SIZE.matcher(exception);
        int at = clamped(index.group(1));
        int length = size.find() ? clamped(size.group(1)) : UNKNOWN;
        if (isOfServers(at, length) || exception.contains("StringIndexOutOfBounds")) {
          return;
        }
        if (at < 0) {
          looksBefore(server, at, exception);
        } else if (!exception.contains("ArrayIndexOutOfBounds")) { // a log grows, an array does not
          looksBeyond(server, at, length, exception);
        }
      }
    }

    /** The solution writes the message, so the number can have any length. */
    private static int clamped(String digits) {
      return (int) Double.parseDouble(digits);
    }

    /**
     * Whether it may be a list with an element for each server, such as nextIndex. Its usual wrong
     * indices are the number of servers, and votedFor if that is nobody.
     */
    private boolean isOfServers(int at, int length) {
      return length == facts.size() && (at == length || at == SavedState.NOBODY);
    }

    private void looksBefore(ServerFacts server, int at, String exception) {
      int installed = server.installed();
      int saved = server.snapshot.index();
      boolean isInstalled = installed > 0 && installed >= Math.max(saved, server.applied);
      int covered = isInstalled ? installed : saved;
      if (covered <= 0) {
        return;
      }
      // Entry 1 is at this index, or before it if the log has an element for the snapshot's last
      // one.
      boolean beginsAgain = server.applied == 0 && server.isRestarted() && at <= 1 - covered;
      ViolationKind kind = ViolationKind.READ_COMPACTED_ENTRY;
      String because = "it has applied entries through index %d".formatted(server.applied);
      if (isInstalled && 0 <= saved && saved < covered) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_UNPERSISTED;
      } else if (isInstalled && server.isInstalledNow()) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_AFTER_INSTALL;
      } else if (beginsAgain) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_AFTER_RESTART;
        because = "it starts over at entry 1 but must resume at entry %d".formatted(covered + 1);
      } else if (server.isLeader() && server.leads.followersWith(covered) + 1 < facts.size()) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_FOR_FOLLOWER;
      } else if (server.applied == 0 && server.isRestarted()) {
        kind = ViolationKind.READ_COMPACTED_ENTRY_AFTER_RESTART;
      }
      suspicious(server, kind, covered).because("%s; %s", because, exception);
    }

    private void looksBeyond(ServerFacts server, int at, int length, String exception) {
      RaftExchange last = told.get(server.id);
      int covered = server.snapshot.index();
      if (last == null || covered < 0) {
        return;
      }
      int end = Math.max(last.end(), server.log.last());
      int entries = end - covered;
      // The log may have an element for the last entry that the snapshot covers.
      boolean mayEndThere =
          length == UNKNOWN ? at >= entries : length == entries || length == entries + 1;
      int most = length == UNKNOWN ? at : length;
      if (last.commit > end && mayEndThere) {
        suspicious(server, ViolationKind.COMMIT_INDEX_BEYOND_LOG, last.commit, end)
            .because("%s", exception);
      } else if (last.isTaken()
          && server.log.last() >= last.end()
          && most < server.log.last() - covered) {
        suspicious(server, ViolationKind.LOG_SHORTER_THAN_ACKNOWLEDGED, server.log.last())
            .because("%s", exception);
      }
    }

    private void looksBack(ServerFacts server, String exception) {
      RaftExchange last = told.get(server.id);
      if (last != null && Math.min(last.commit, last.end()) < server.applied) {
        suspicious(server, ViolationKind.COMMIT_INDEX_DECREASED, server.applied)
            .because(
                "the RPC had leaderCommit %d and ended at index %d; %s",
                last.commit, last.end(), exception);
      }
    }
  }

  /**
   * A suspicion: what a server has after a restart differs from what it had before: its log is
   * longer though nobody has sent it entries, or it does not go on after its last snapshot.
   *
   * <p>Does not judge the log of a server that was the leader when it crashed: it may have saved
   * entries that it has not sent.
   */
  static final class KeptOverRestarts extends Monitor {

    /**
     * What a server had when it crashed.
     *
     * @param last the last entry that it can have had
     * @param snapshot the last entry that its snapshot covered; unknown if that is not certain
     */
    private record Before(int last, boolean hasLed, int snapshot, int leadersMessages) {}

    /** By server, until it has shown what it has. */
    private final Map<Integer, Before> crashed = new HashMap<>();

    private final Map<Integer, Integer> longest = new HashMap<>();

    /** By server: the last snapshot of a leader that it has acknowledged and had to install. */
    private final Map<Integer, RaftExchange> installed = new HashMap<>();

    @Override
    public void delivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isLeaders()) {
        longest.merge(to.id, rpc.end(), Math::max);
      }
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      boolean isEmpty = facts.peer(rpc.from).snapshot.isEmpty(); // and then nothing can be lost
      if (rpc.isSnapshot() && rpc.isTaken() && rpc.bringsNew && !isEmpty) {
        installed.put(by.id, rpc);
      }
    }

    @Override
    public void event(Event event) {
      if (event instanceof Event.Crashed(int id) && id >= 0) {
        ServerFacts server = facts.peer(id);
        boolean hasLed = server.leads.term >= 0; // it may have entries that it has sent to nobody
        RaftExchange snapshot = installed.remove(id);
        int saved = server.snapshot.index();
        if (snapshot != null && saved >= 0 && snapshot.last > saved) {
          suspicious(server, ViolationKind.INSTALLED_SNAPSHOT_LOST, snapshot.last, snapshot.from)
              .because(
                  "it replied to S%d before persisting that snapshot; its persisted snapshot"
                      + " ends at index %d",
                  snapshot.from, saved)
              .harms(Harm.DATA_OVER_RESTART);
        }
        int covered = server.snapshot.mostCovered();
        int last = covered < 0 ? Integer.MAX_VALUE : Math.max(covered, longest.getOrDefault(id, 0));
        crashed.put(id, new Before(last, hasLed, saved, server.leadersMessages));
      }
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isAppend()) {
        longest.merge(from.id, rpc.end(), Math::max);
        return;
      }
      if (!rpc.isVote() || rpc.last < 0) {
        return;
      }
      Before before = crashed.get(from.id);
      if (before != null
          && !before.hasLed
          && before.leadersMessages == from.leadersMessages
          && rpc.last > before.last) {
        suspicious(from, ViolationKind.LOG_GREW_IN_RESTART, Counted.entries(before.last), rpc.last)
            .because("no leader has sent it entries since its restart")
            .harms(Harm.DATA_OVER_RESTART);
      }
      longest.put(from.id, rpc.last);
    }

    @Override
    public void applied(ServerFacts server, int index, LogCommand command) {
      Before before = crashed.remove(server.id);
      if (before != null
          && server.applied == 0
          && before.snapshot > 0
          && index <= before.snapshot) {
        suspicious(server, ViolationKind.REAPPLIED_SNAPSHOTTED_ENTRY, before.snapshot, index)
            .harms(Harm.DATA_OVER_RESTART);
      }
    }
  }

  /**
   * A suspicion: a server has received a request from another server and does not answer. A Raft
   * handler has no reason to wait, so it is probably blocked by a lock or by another thread.
   *
   * <p>Does not catch slow handlers that return in time.
   */
  static final class PromptHandlers extends Monitor {

    /** Shorter than in {@link LeaderSuspicions.SilentLeader}, of which it may be the cause. */
    private static final long LONG_NANOS = 900_000_000;

    private final Map<RaftExchange, Long> open = new LinkedHashMap<>();

    @Override
    public void delivered(RaftExchange rpc, ServerFacts to) {
      open.put(rpc, facts.steadyNanos());
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      open.remove(rpc);
    }

    @Override
    public void event(Event event) {
      if (!facts.hasTimePassed()) {
        return;
      }
      open.keySet()
          .removeIf(
              rpc -> !facts.peer(rpc.to).isUp || facts.peer(rpc.to).starts != rpc.receiverStarts);
      if (!open.isEmpty()) {
        Map.Entry<RaftExchange, Long> oldest = open.entrySet().iterator().next();
        RaftExchange rpc = oldest.getKey();
        if (facts.steadyNanos() - oldest.getValue() > LONG_NANOS) {
          long waiting = open.keySet().stream().filter(other -> other.to == rpc.to).count();
          suspicious(facts.peer(rpc.to), ViolationKind.HANDLER_BLOCKED)
              .because(
                  "its %s handler, called by S%d in term %d, has been blocked for %.1f s; RPCs"
                      + " waiting: %d",
                  rpc.kind.paperName, rpc.from, rpc.term, LONG_NANOS / 1e9, waiting)
              .since(facts.nanosAt(oldest.getValue()));
          open.keySet().removeIf(other -> other.to == rpc.to);
        }
      }
    }
  }

  /**
   * A suspicion: a periodic task of a server, such as its heartbeats, has thrown an exception. The
   * executor silently stops such a task.
   *
   * <p>Does not catch tasks of executors that the kit does not know.
   */
  static final class RepeatedTasks extends Monitor {

    @Override
    public void event(Event event) {
      if (event instanceof Event.TaskEnded(int id, String exception)) {
        ServerFacts server = facts.peer(id);
        int starts = server.starts;
        suspicious(server, ViolationKind.PERIODIC_TASK_DIED, exception)
            .lastsWhile(() -> server.starts == starts);
      }
    }
  }
}
