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
import labkit.index.Call;
import labkit.script.Grammar;
import labkit.timeline.Timeline;

/** Maps a test's servers, groups, clients and keys to the few names a playground script allows. */
final class ScriptNames {

  static final int MAX_SERVERS = 9;
  private static final int MAX_GROUPS = 4;

  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9_-]+");

  private final List<Integer> groups;

  /** By client, the time of its last activity, after which its name can be reused. */
  private final Map<Integer, Long> lastActiveNanos = new HashMap<>();

  private final Map<Integer, Integer> scriptNumberByClient = new HashMap<>();
  private final Set<Integer> retiredNumbers = new HashSet<>();
  private final Map<String, String> substituteKeys = new HashMap<>();

  ScriptNames(Timeline timeline) {
    groups =
        timeline.servers().stream()
            .map(ServerId::groupOf)
            .filter(group -> group > 0)
            .distinct()
            .limit(MAX_GROUPS)
            .toList();
    for (Call call : timeline.calls()) {
      lastActiveNanos.merge(call.called.client(), call.endNanos(), Math::max);
    }
  }

  /** The number of shard groups; 0 unless the lab is sharded. */
  int groupCount() {
    return groups.size();
  }

  /** Returns a name such as {@code G1}, or empty if the script has no room for the group. */
  Optional<String> group(int number) {
    int position = groups.indexOf(number);
    return position < 0 ? Optional.empty() : Optional.of("G" + (position + 1));
  }

  /** Returns a name such as {@code S2}, or {@code S102} in group 1. */
  Optional<String> server(int id) {
    if (groups.isEmpty()) {
      return Optional.of("S" + id);
    }
    int position = groups.indexOf(ServerId.groupOf(id));
    return position < 0
        ? Optional.empty()
        : Optional.of("S" + ServerId.of(position + 1, ServerId.numberOf(id)));
  }

  /** The client's name, such as {@code C0}, assigned on first use; empty if none is free. */
  Optional<String> assignClient(int client, long atNanos) {
    if (client >= 0 && !scriptNumberByClient.containsKey(client)) {
      findFreeNumber(atNanos)
          .ifPresent(free -> {
            scriptNumberByClient.values().remove(free);
            scriptNumberByClient.put(client, free);
          });
    }
    return Optional.ofNullable(scriptNumberByClient.get(client)).map(number -> "C" + number);
  }

  private Optional<Integer> findFreeNumber(long nanos) {
    if (scriptNumberByClient.size() < Grammar.MAX_CLIENTS) {
      return Optional.of(scriptNumberByClient.size());
    }
    return scriptNumberByClient.entrySet().stream()
        .filter(entry -> lastActiveNanos.getOrDefault(entry.getKey(), Long.MAX_VALUE) < nanos)
        .filter(entry -> !retiredNumbers.contains(entry.getValue()))
        .min(Comparator.comparing(entry -> lastActiveNanos.get(entry.getKey())))
        .map(Map.Entry::getValue);
  }

  /** Keeps a disconnected client's name from being given to another client. */
  void retireName(int client) {
    Optional.ofNullable(scriptNumberByClient.get(client)).ifPresent(retiredNumbers::add);
  }

  /** Returns the key itself, or a substitute if it is not a single word. */
  String key(String key) {
    return WORD.matcher(key).matches()
        ? key
        : substituteKeys.computeIfAbsent(key, _ -> "key" + (substituteKeys.size() + 1));
  }

  /** Returns a list such as {@code S0 S2}, omitting servers that have no name. */
  String servers(List<Integer> ids) {
    return ids.stream().flatMap(id -> server(id).stream()).collect(Collectors.joining(" "));
  }
}
