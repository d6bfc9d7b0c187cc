package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ServerId;
import labkit.timeline.RaftMessage;

/** Which servers run, and which of them lead their groups. */
final class RunningServers {

  /** A leader sends something at least so often. */
  private static final long SILENCE_OF_LEADER = 2_000_000_000;

  private record Leader(int server, long nanos) {}

  private final Set<Integer> running = new HashSet<>();
  private final Set<Integer> gone = new HashSet<>();
  private final Map<String, RaftMessage.Kind> kinds = new HashMap<>();

  /** By group: the last server that has sent entries or a heartbeat. */
  private final Map<Integer, Leader> leaders = new TreeMap<>();

  void take(Event event, long nanos) {
    switch (event) {
      case Event.Started(int server) -> running.add(server);
      case Event.Crashed(int server) -> running.remove(server);
      case Event.Ended(int server) -> running.remove(server);
      case Event.GroupAdded(int group, int _) -> gone.remove(group);
      case Event.GroupRemoved(int group) -> {
        gone.add(group);
        leaders.remove(group);
      }
      case Event.Sent sent
          when sent.from().kind() == Caller.Kind.SERVER
              && kinds.computeIfAbsent(sent.method(), RaftMessage::kind)
                  == RaftMessage.Kind.APPEND_ENTRIES ->
          leaders.put(
              ServerId.groupOf(sent.from().number()), new Leader(sent.from().number(), nanos));
      default -> {}
    }
  }

  /** The server that leads a group; empty if none does. */
  Optional<Integer> leaderOf(int group, long nanos) {
    return Optional.ofNullable(leaders.get(group))
        .filter(leader -> running.contains(leader.server))
        .filter(leader -> nanos - leader.nanos < SILENCE_OF_LEADER)
        .map(Leader::server);
  }

  boolean isLeader(int server, long nanos) {
    return leaderOf(ServerId.groupOf(server), nanos).equals(Optional.of(server));
  }

  /** The groups that have a leader, beside group 0. */
  List<Integer> ledGroups(long nanos) {
    return leaders.keySet().stream()
        .filter(group -> group > 0 && leaderOf(group, nanos).isPresent())
        .toList();
  }

  boolean areSeveralGroups() {
    return !gone.isEmpty() || running.stream().anyMatch(server -> ServerId.groupOf(server) > 0);
  }

  /** Why a server cannot be reached: {@code is down}. */
  String whyUnreachable(int server) {
    if (server < 0) {
      return "does not exist";
    }
    if (gone.contains(ServerId.groupOf(server))) {
      return "has left permanently";
    }
    return running.contains(server) ? "is unreachable" : "is down";
  }

  /** The first server of a group that runs; empty if none does. */
  Optional<Integer> firstOf(int group) {
    return running.stream()
        .filter(server -> ServerId.groupOf(server) == group)
        .min(Integer::compare);
  }
}
