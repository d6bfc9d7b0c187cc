package labkit.timeline;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;

/** The states of all servers, updated event by event in order of time. */
public final class ServerStates {

  private final RecordedRpcs rpcs;
  private final List<Integer> all;

  private final Set<Integer> withoutLog;
  private final boolean areLogsVisible;
  private final boolean areLogsReadable;
  private final Map<Integer, ServerStateBuilder> servers = new HashMap<>();

  /** By server: the end of the time whose events the log has dropped. */
  private final Map<Integer, Long> keptFromNanos = new HashMap<>();

  /** The groups that have left for good. */
  private final Set<Integer> left = new HashSet<>();

  /** The ends of the snapshots that the test's services have made, by their sizes. */
  private final Map<Integer, Integer> made = new HashMap<>();

  public ServerStates(Timeline timeline) {
    rpcs = timeline.rpcs();
    all = timeline.servers();
    withoutLog = timeline.groupsWithoutLog();
    areLogsVisible = !UnreadMessages.hideLogs(rpcs);
    areLogsReadable = areLogsVisible && UnreadMessages.areEntriesReadable(rpcs);
    all.forEach(server -> servers.put(server, newServer(server)));
    timeline
        .recording()
        .log()
        .gaps()
        .forEach(gap -> keptFromNanos.put(gap.lane(), gap.keptFromNanos()));
  }

  private ServerStateBuilder newServer(int id) {
    return new ServerStateBuilder(
        id, haveLog(id) ? ServerRole.FOLLOWER : ServerRole.RUNNING, areLogsVisible, made);
  }

  /** The ids of all servers, in order. */
  public List<Integer> all() {
    return all;
  }

  /** The ids of the servers whose groups have not left for good. */
  public List<Integer> remaining() {
    return all.stream().filter(server -> !left.contains(ServerId.groupOf(server))).toList();
  }

  public ServerState of(int server) {
    return server(server).state();
  }

  private ServerStateBuilder server(int id) {
    return Objects.requireNonNull(servers.get(id), "a server that no event mentions");
  }

  private List<Integer> ofGroup(int group) {
    return all.stream().filter(server -> ServerId.groupOf(server) == group).toList();
  }

  /**
   * The entries of a server's log that follow its snapshot, as runs of equal terms. If the end of
   * the snapshot is unknown, this includes only the entries that are certainly in the log. If a run
   * is the same object as in an earlier result, so are all runs before it.
   */
  public List<LogRun> log(int server) {
    return areLogsReadable ? server(server).log() : List.of();
  }

  /** Whether the solution's RPCs reveal what is in its logs. */
  public boolean areLogsReadable() {
    return areLogsReadable;
  }

  /** The last index that each follower has confirmed to this leader, by follower (matchIndex). */
  public Map<Integer, Integer> matches(int server) {
    return Collections.unmodifiableMap(server(server).matches);
  }

  /** Whether the servers of a group replicate a log, so that it can be committed and applied. */
  public boolean haveLog(int server) {
    return !withoutLog.contains(ServerId.groupOf(server));
  }

  public void take(RecordedEvent entry) {
    entry.event().lane().ifPresent(server -> take(server, entry));
    switch (entry.event()) {
      case Event.Parted parted -> part(parted.sides(), ofGroup(parted.group()));
      case Event.GroupAdded(int group, int _) -> {
        left.remove(group);
        ofGroup(group).forEach(server -> servers.put(server, newServer(server)));
      }
      case Event.GroupRemoved(int group) -> left.add(group);
      default -> {}
    }
  }

  private void take(int server, RecordedEvent entry) {
    if (entry.nanos() >= keptFromNanos.getOrDefault(server, Long.MAX_VALUE)) {
      keptFromNanos.remove(server);
      server(server).hasGap();
    }
    server(server).take(entry, rpcs);
  }

  private void part(List<List<Integer>> sides, List<Integer> group) {
    group.forEach(server -> server(server).isCutOff = false);
    for (List<Integer> side : sides) {
      // A single side contains all running servers: if it has no majority, servers have crashed,
      // and nobody is cut off.
      if (sides.size() > 1 && 2 * side.size() <= group.size()) {
        side.forEach(server -> server(server).isCutOff = true);
      }
    }
  }
}
