package labkit.cluster.requirements;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import labkit.events.Plurals;
import org.jspecify.annotations.Nullable;

/**
 * A group of servers, and whether the deadlines apply to it. They apply to a majority that is
 * <em>calm</em>: its servers reach each other and no other server, no message between them is lost
 * or late, and the simulator holds up none of them.
 */
final class Group extends GroupProgress {

  private final int size;
  private final Testbed testbed;
  private final Traffic traffic;
  private final Map<Integer, Server> servers = new TreeMap<>();

  /** Empty unless there is a majority that reaches only itself. */
  private List<Server> majority = List.of();

  private long majoritySinceNanos;

  /** Since then, the majority has only lost servers. */
  private long lastJoinNanos;

  Group(int size, Testbed testbed, Traffic traffic) {
    this.size = size;
    this.testbed = testbed;
    this.traffic = traffic;
  }

  /** Null unless the server is running. */
  @Nullable Server server(int id) {
    Server server = servers.get(id);
    return server != null && server.isRunning ? server : null;
  }

  List<Server> running() {
    return servers.values().stream().filter(it -> it.isRunning).toList();
  }

  void onStarted(int id, long nanos) {
    servers.put(id, new Server(id, nanos));
  }

  void onRestoredSnapshot(Server server, int bytes) {
    server.snapshotBytes = bytes;
    onStartFromSnapshot(server);
    server.snapshotIndex = server.applied;
  }

  void onLinksChanged(long nanos) {
    List<Server> running = running();
    List<Server> found =
        running.stream()
            .map(server -> sideOf(server, running))
            .filter(side -> isMajority(side.size()))
            .filter(side -> side.stream().allMatch(it -> reachesExactly(it, side, running)))
            .findFirst()
            .orElse(List.of());
    if (!found.equals(majority)) {
      if (!majority.containsAll(found)) {
        lastJoinNanos = nanos;
      }
      majority = found;
      majoritySinceNanos = nanos;
    }
  }

  private List<Server> sideOf(Server server, List<Server> running) {
    return running.stream().filter(other -> isLinked(server, other)).toList();
  }

  private boolean reachesExactly(Server server, List<Server> side, List<Server> running) {
    return running.stream()
        .allMatch(other ->
            isLinked(server, other) == side.contains(other)
                && isLinked(other, server) == side.contains(other));
  }

  boolean isLinked(Server from, Server to) {
    return from.id == to.id || testbed.isLinked(from.number(), to.number());
  }

  List<Server> majority() {
    return majority;
  }

  boolean isMajority(int servers) {
    return servers > size / 2;
  }

  /** Whether no server is down or cut off. */
  boolean isWhole() {
    return majority.size() == size;
  }

  /** Whether there is a majority, and no running server is cut off from it. */
  boolean isUndivided() {
    return !majority.isEmpty() && majority.size() == running().size();
  }

  long longestStallNanos() {
    return testbed.longestStallNanos();
  }

  long lastDisturbedNanos(Server server) {
    return Math.max(server.excusedUntilNanos, testbed.lastDisturbedNanos(server.number()));
  }

  /** When the majority became calm. This keeps advancing for as long as it is not. */
  long calmSinceNanos() {
    return Math.max(majoritySinceNanos, unbrokenSinceNanos());
  }

  /** Like {@link #calmSinceNanos}, but the departure of another server does not count. */
  long unbrokenSinceNanos() {
    long since = lastJoinNanos;
    for (Server server : majority) {
      since = Math.max(since, lastDisturbedNanos(server));
      for (Server other : majority) {
        since = Math.max(since, traffic.lastTroubleNanos(server.id, other.id));
      }
    }
    return since;
  }

  int highestTerm() {
    int term = 0;
    for (Server server : majority) {
      term = Math.max(term, server.state.term());
    }
    return term;
  }

  /** The leader of the majority's highest term, if it is one of them. */
  @Nullable Server leader() {
    int term = highestTerm();
    for (Server server : majority) {
      if (server.state.isLeader() && server.state.term() == term) {
        return server;
      }
    }
    return null;
  }

  /** Such as {@code S0 and S2 have been connected}. */
  String describeCalm() {
    return Plurals.list(majority) + " have been connected, without faults,";
  }
}
