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

/**
 * The names that servers, groups, clients and keys of a test have in a script, which has ten
 * clients and four groups at most.
 */
final class ScriptNames {

  static final int MOST_SERVERS = 9;
  private static final int MOST_GROUPS = 4;
  private static final int MOST_CLIENTS = 10;
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9_-]+");

  private final List<Integer> groups;

  /** By client: what it does last. A client that does nothing more leaves its name to others. */
  private final Map<Integer, Long> lastNanos = new HashMap<>();

  private final Map<Integer, Integer> clients = new HashMap<>();
  private final Set<Integer> usedUp = new HashSet<>();
  private final Map<String, String> keys = new HashMap<>();

  ScriptNames(Timeline timeline) {
    groups =
        timeline.servers().stream()
            .map(ServerId::groupOf)
            .filter(group -> group > 0)
            .distinct()
            .limit(MOST_GROUPS)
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

  /** How many groups there are besides group 0. */
  int groups() {
    return groups.size();
  }

  /** Such as {@code G1}. */
  Optional<String> group(int number) {
    return Optional.of(groups.indexOf(number)).filter(place -> place >= 0).map(p -> "G" + (p + 1));
  }

  /** Such as {@code S2}, or {@code S102} in group 1. */
  Optional<String> server(int id) {
    int group = ServerId.groupOf(id);
    if (groups.isEmpty()) {
      return Optional.of("S" + id);
    }
    int place = groups.indexOf(group);
    return place < 0
        ? Optional.empty()
        : Optional.of("S" + ServerId.of(place + 1, ServerId.numberOf(id)));
  }

  /** Such as {@code C0}; empty if all names belong to clients that are still at work. */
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
    if (clients.size() < MOST_CLIENTS) {
      return Optional.of(clients.size());
    }
    return clients.entrySet().stream()
        .filter(entry -> lastNanos.getOrDefault(entry.getKey(), Long.MAX_VALUE) < nanos)
        .filter(entry -> !usedUp.contains(entry.getValue()))
        .min(Comparator.comparing(entry -> lastNanos.get(entry.getKey())))
        .map(Map.Entry::getValue);
  }

  /** No other client gets the name of this one, which reaches no server any more. */
  void keep(int client) {
    Optional.ofNullable(clients.get(client)).ifPresent(usedUp::add);
  }

  /** The key, or another one if it is no word. */
  String key(String key) {
    return WORD.matcher(key).matches()
        ? key
        : keys.computeIfAbsent(key, _ -> "key" + (keys.size() + 1));
  }

  /** Such as {@code S0 S2}, without those that have no name. */
  String servers(List<Integer> ids) {
    return ids.stream().flatMap(id -> server(id).stream()).collect(Collectors.joining(" "));
  }
}
