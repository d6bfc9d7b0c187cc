package labkit.report;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.events.ServerId;
import labkit.timeline.Timeline;

/** Maps a test's servers, groups, clients and keys to the limited names that a script has. */
final class ScriptNames {

  static final int MAX_SERVERS = 9;
  private static final int MAX_GROUPS = 4;
  private static final int MAX_CLIENTS = 10;
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9_-]+");

  private final List<Integer> groups;

  /** By client, the time of its last activity, after which its name can be reused. */
  private final Map<Integer, Long> lastNanos = new HashMap<>();

  private final Map<Integer, Integer> clients = new HashMap<>();
  private final Set<Integer> retired = new HashSet<>();
  private final Map<String, String> keys = new HashMap<>();

  ScriptNames(Timeline timeline) {
    groups =
        timeline.servers().stream()
            .map(ServerId::groupOf)
            .filter(group -> group > 0)
            .distinct()
            .limit(MAX_GROUPS)
            .toList();
    timeline
        .operations()
        .values()
        .forEach(call ->
            lastNanos.merge(
                call.called().client(),
                call.returned().map(end -> end.entry().nanos()).orElse(Long.MAX_VALUE),
                Math::max));
  }

  /** Excludes group 0. */
  int groupCount() {
    return groups.size();
  }

  /** Returns a name such as {@code G1}. */
  Optional<String> group(int number) {
    return Optional.of(groups.indexOf(number))
        .filter(position -> position >= 0)
        .map(p -> "G" + (p + 1));
  }

  /** Returns a name such as {@code S2}, or {@code S102} in group 1. */
  Optional<String> server(int id) {
    int group = ServerId.groupOf(id);
    if (groups.isEmpty()) {
      return Optional.of("S" + id);
    }
    int position = groups.indexOf(group);
    return position < 0
        ? Optional.empty()
        : Optional.of("S" + ServerId.of(position + 1, ServerId.numberOf(id)));
  }

  /** Returns a name such as {@code C0}, or empty if active clients hold all the names. */
  Optional<String> client(int number, long nanos) {
    if (number < 0) {
      return Optional.empty();
    }
    if (!clients.containsKey(number)) {
      Optional<Integer> free = freeName(nanos);
      if (free.isEmpty()) {
        return Optional.empty();
      }
      clients.values().remove(free.get());
      clients.put(number, free.get());
    }
    return Optional.of("C" + clients.get(number));
  }

  private Optional<Integer> freeName(long nanos) {
    if (clients.size() < MAX_CLIENTS) {
      return Optional.of(clients.size());
    }
    return clients.entrySet().stream()
        .filter(entry -> lastNanos.getOrDefault(entry.getKey(), Long.MAX_VALUE) < nanos)
        .filter(entry -> !retired.contains(entry.getValue()))
        .min(Comparator.comparing(entry -> lastNanos.get(entry.getKey())))
        .map(Map.Entry::getValue);
  }

  /** Prevents the reuse of a disconnected client's name. */
  void retireName(int client) {
    Optional.ofNullable(clients.get(client)).ifPresent(retired::add);
  }

  /** Returns the key itself, or a substitute if it is not a single word. */
  String key(String key) {
    return WORD.matcher(key).matches()
        ? key
        : keys.computeIfAbsent(key, _ -> "key" + (keys.size() + 1));
  }

  /** Returns a list such as {@code S0 S2}, omitting servers that have no name. */
  String servers(List<Integer> ids) {
    return ids.stream().flatMap(id -> server(id).stream()).collect(Collectors.joining(" "));
  }
}
