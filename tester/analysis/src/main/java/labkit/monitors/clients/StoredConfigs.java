package labkit.monitors.clients;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KvOperation;
import labkit.monitors.facts.Monitor;
import labkit.timeline.MessageFields;

/**
 * The configurations that the controllers of Lab 5 keep in their store. It finds them by the text
 * of a {@code ShardConfig}, whatever else a value contains. One must never replace a newer one that
 * was published: clerks would go back to groups that have given their shards away. A change that
 * has only been stored may be withdrawn.
 */
final class StoredConfigs extends Monitor {

  private static final Pattern CONFIG =
      Pattern.compile(
          "\\\\*\"num\\\\*\":(\\d{1,9}),\\\\*\"shards\\\\*\":\\[(\\d{1,9}(?:,\\d{1,9})*)]");

  /** A group and its first server, behind the shards: the number may be in other servers' names. */
  private static final Pattern GROUP =
      Pattern.compile("\\[(\\d{1,9}),\\[\\\\*\"server-(\\d{1,9})-");

  /** The group of each shard, by the number in the names of its servers. */
  record Config(int num, List<Integer> groups) {

    static final int UNKNOWN = -1;

    /** The group of a shard; {@link #UNKNOWN} if the text does not tell it. */
    int groupOf(int shard) {
      return 0 <= shard && shard < groups.size() ? groups.get(shard) : UNKNOWN;
    }
  }

  /**
   * The value of a key.
   *
   * @param num the number of the newest configuration in it
   * @param oldest that of the oldest one
   */
  private record Value(long version, int num, int oldest) {}

  private final Map<String, Value> newest = new HashMap<>();
  private final Set<Config> stored = new HashSet<>();

  /** By number of the configuration: when it was put last, which publishes it. */
  private final Map<Integer, Long> lastPuts = new HashMap<>();

  /** The numbers of the configurations that controllers have tried to store. */
  private final Set<Integer> sent = new HashSet<>();

  private boolean areRead;
  private boolean areOthersStored;

  /**
   * Whether a controller has tried to store this configuration. If the store has values that are no
   * configurations, nobody knows.
   */
  boolean isMissing(int num) {
    return areRead && !areOthersStored && !sent.contains(num);
  }

  /**
   * Whether the store has this configuration at one key, and an older one at another. If each
   * configuration has a key of its own, old ones say nothing.
   */
  boolean isUnfinished(int num) {
    return newest.values().stream().anyMatch(value -> value.num >= num && value.version > 1)
        && newest.values().stream().anyMatch(value -> value.num < num);
  }

  /** Whether the store has this configuration, or a newer one. */
  boolean hasReached(int num) {
    return newest.values().stream().anyMatch(value -> value.num >= num);
  }

  /**
   * Whether no key has an older configuration. If there is only one key, its value may also say
   * that the change has only begun.
   */
  boolean isPublished(int num) {
    return newest.size() > 1 && newest.values().stream().allMatch(value -> value.num >= num);
  }

  /** When a configuration was put last; 0 if it never was. */
  long publishedNanos(int num) {
    return lastPuts.getOrDefault(num, 0L);
  }

  /** The newest configuration, if no key has an older one. */
  Optional<Config> published() {
    return stored.stream()
        .max(Comparator.comparingInt(Config::num))
        .filter(config -> isPublished(config.num));
  }

  /** The stored configurations with this number: more than one if controllers replace them. */
  List<Config> withNum(int num) {
    return stored.stream().filter(config -> config.num == num).toList();
  }

  @Override
  public void event(Event event) {
    facts
        .request()
        .filter(request -> request.group() == 0)
        .ifPresent(request -> request.operation.ifPresent(it -> take(event, request, it)));
  }

  private void take(Event event, ClientExchange request, KvOperation operation) {
    if (event instanceof Event.Sent && operation.isPut()) {
      Optional<Config> config = newestIn(operation.value());
      config.ifPresent(it -> sent.add(it.num));
      areOthersStored |= config.isEmpty();
    } else if (event instanceof Event.Answered && !operation.isPut()) {
      MessageFields reply = request.replyFields();
      reply
          .text("value")
          .filter(value -> newestIn(value).isPresent())
          .ifPresent(value -> found(operation.key(), valueOf(value, reply.number("version"))));
    } else if (event instanceof Event.Answered && request.isOk()) {
      newestIn(operation.value()).ifPresent(config -> put(operation, config));
    }
  }

  private void found(String key, Value value) {
    areRead = true;
    newest.merge(key, value, (before, now) -> now.version > before.version ? now : before);
  }

  private static Value valueOf(String text, long version) {
    List<Config> configs = configsIn(text);
    return new Value(version, configs.getLast().num, configs.getFirst().num);
  }

  private void put(KvOperation put, Config config) {
    stored.add(config);
    lastPuts.put(config.num, facts.nanos());
    long version = put.version() + 1;
    Value before = newest.get(put.key());
    if (before == null || version > before.version) {
      boolean wasPublished =
          before != null && newest.values().stream().allMatch(it -> it.oldest >= before.num);
      newest.put(put.key(), valueOf(put.value(), version));
      if (before != null && wasPublished && config.num < before.num) {
        wrong(Evidence.of(ViolationKind.CONFIG_ROLLED_BACK, before.num, config.num))
            .because("the key is %s", OperationText.quoted(put.key()))
            .at(0);
      }
    }
  }

  /** The newest configuration in a value of the store. */
  private static Optional<Config> newestIn(String value) {
    return configsIn(value).stream().reduce((_, later) -> later);
  }

  /** All of them, the oldest first. The one with number 0 says that there is none. */
  private static List<Config> configsIn(String value) {
    return CONFIG
        .matcher(value)
        .results()
        .map(found ->
            new Config(
                Integer.parseInt(found.group(1)),
                numbers(found.group(2), namesBehind(value, found.end()))))
        .filter(config -> config.num > 0)
        .sorted(Comparator.comparingInt(Config::num))
        .toList();
  }

  private static List<Integer> numbers(String list, Map<Integer, Integer> names) {
    return Arrays.stream(list.split(","))
        .map(Integer::valueOf)
        .map(group -> names.getOrDefault(group, group))
        .toList();
  }

  /** By the number of a group: the one in the names of its servers. */
  private static Map<Integer, Integer> namesBehind(String value, int start) {
    int end = value.indexOf('}', start);
    Map<Integer, Integer> names = new HashMap<>();
    GROUP
        .matcher(value)
        .region(start, end < 0 ? value.length() : end)
        .results()
        .forEach(
            group -> names.put(Integer.valueOf(group.group(1)), Integer.valueOf(group.group(2))));
    return names;
  }
}
