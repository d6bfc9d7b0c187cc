package labkit.advice;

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
import labkit.messages.RaftMessage;

/** Tracks which servers are running, and which of them lead their groups. */
final class RunningServers {

  private static final long MAX_LEADER_SILENCE_NANOS = 2_000_000_000;

  private record Leader(int server, long lastSentNanos) {}

  private final Set<Integer> running = new HashSet<>();
  private final Set<Integer> removedGroups = new HashSet<>();
  private final Map<String, RaftMessage.Kind> kindsByMethod = new HashMap<>();

  /** By group, the last server to send an AppendEntries. */
  private final Map<Integer, Leader> leaders = new TreeMap<>();

  void onEvent(Event event, long nowNanos) {
    switch (event) {
      case Event.Started(int server) -> running.add(server);
      case Event.Crashed(int server) -> running.remove(server);
      case Event.Exited(int server) -> running.remove(server);
      case Event.GroupAdded(int group, int _) -> removedGroups.remove(group);
      case Event.GroupRemoved(int group) -> {
        removedGroups.add(group);
        leaders.remove(group);
      }
      case Event.Sent sent
          when sent.from().kind() == Caller.Kind.SERVER
              && kindsByMethod.computeIfAbsent(sent.method(), RaftMessage::kindOf)
                  == RaftMessage.Kind.APPEND_ENTRIES ->
          leaders.put(
              ServerId.groupOf(sent.from().number()), new Leader(sent.from().number(), nowNanos));
      default -> {}
    }
  }

  /** The group's last sender of an AppendEntries, unless it is down or has fallen silent. */
  Optional<Integer> leaderOf(int group, long nowNanos) {
    return Optional.ofNullable(leaders.get(group))
        .filter(leader -> running.contains(leader.server))
        .filter(leader -> nowNanos - leader.lastSentNanos < MAX_LEADER_SILENCE_NANOS)
        .map(Leader::server);
  }

  boolean isLeader(int server, long nowNanos) {
    return leaderOf(ServerId.groupOf(server), nowNanos).equals(Optional.of(server));
  }

  /** The Lab 5 groups that have a leader, except group 0, which stores the configuration. */
  List<Integer> shardGroupsWithLeader(long nowNanos) {
    return leaders.keySet().stream()
        .filter(group -> group > 0 && leaderOf(group, nowNanos).isPresent())
        .toList();
  }

  boolean hasSeveralGroups() {
    return !removedGroups.isEmpty()
        || running.stream().anyMatch(server -> ServerId.groupOf(server) > 0);
  }

  /** Completes a sentence about a server that does not respond, such as {@code is down}. */
  String whyUnreachable(int server) {
    if (server < 0) {
      return "does not exist";
    }
    if (removedGroups.contains(ServerId.groupOf(server))) {
      return "has left permanently";
    }
    return running.contains(server) ? "is unreachable" : "is down";
  }

  Optional<Integer> firstRunning(int group) {
    return running.stream()
        .filter(server -> ServerId.groupOf(server) == group)
        .min(Integer::compare);
  }
}
