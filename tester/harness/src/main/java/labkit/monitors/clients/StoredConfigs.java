package labkit.monitors.clients;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import labkit.events.KvOperation;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.messages.MessageFields;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Monitor;

/**
 * Tracks the configurations that Lab 5's controllers store in group 0, a key/value server, by
 * searching values for the JSON of a {@code ShardConfig}. A controller typically writes a new
 * configuration under one key, moves the shards, and then publishes it under the key that clerks
 * read.
 *
 * <p>A published configuration must never be replaced by an older one, or clerks would return to
 * groups that gave their shards away. An unpublished configuration may be withdrawn.
 */
final class StoredConfigs extends Monitor {

  /** Matches {@code "num":2,"shards":[1,1,2]}, even if the quotes are escaped. */
  private static final Pattern CONFIG =
      Pattern.compile(
          "\\\\*\"num\\\\*\":(\\d{1,9}),\\\\*\"shards\\\\*\":\\[(\\d{1,9}(?:,\\d{1,9})*)]");

  /** Matches {@code [101,["server-1-}: a group ID, then the number in its servers' names. */
  private static final Pattern GROUP =
      Pattern.compile("\\[(\\d{1,9}),\\[\\\\*\"server-(\\d{1,9})-");

  /**
   * A configuration.
   *
   * @param groups each shard's group, as the number in that group's server names
   * @param numbersById that number for each group ID. The two differ if a test reuses servers.
   */
  record Config(int num, List<Integer> groups, Map<Integer, Integer> numbersById) {

    static final int UNKNOWN = -1;

    int groupOf(int shard) {
      return 0 <= shard && shard < groups.size() ? groups.get(shard) : UNKNOWN;
    }
  }

  /** A value in the store, which may contain several configurations. */
  private record Value(long version, int newestNum, int oldestNum) {}

  private final Map<String, Value> valuesByKey = new HashMap<>();
  private final Set<Config> stored = new HashSet<>();

  /** Clerks read the same few values thousands of times. */
  private final Map<String, List<Config>> configsByValue = new HashMap<>();

  /** By configuration number, the time of its last successful Put, which typically publishes it. */
  private final Map<Integer, Long> lastPutNanos = new HashMap<>();

  private final Set<Integer> attemptedNums = new HashSet<>();
  private boolean hasReadConfig;
  private boolean hasUnrecognizedValues;

  /** Whether it is certain that no controller has tried to store this configuration. */
  boolean wasNeverPut(int num) {
    return hasReadConfig && !hasUnrecognizedValues && !attemptedNums.contains(num);
  }

  /**
   * Whether one key has reached this configuration while another still has an older one. The first
   * key must have been overwritten, since a solution may use one key per configuration.
   */
  boolean isChangeUnfinished(int num) {
    return valuesByKey.values().stream()
            .anyMatch(value -> value.newestNum >= num && value.version > 1)
        && valuesByKey.values().stream().anyMatch(value -> value.newestNum < num);
  }

  boolean hasAnyKeyReached(int num) {
    return valuesByKey.values().stream().anyMatch(value -> value.newestNum >= num);
  }

  /**
   * Whether there are several keys, and all have reached this configuration. A single key proves
   * nothing, because its value might also say that the change has only begun.
   */
  boolean isPublished(int num) {
    return valuesByKey.size() > 1
        && valuesByKey.values().stream().allMatch(value -> value.newestNum >= num);
  }

  /** When this configuration was last put successfully, or 0 if never. */
  long lastPutNanos(int num) {
    return lastPutNanos.getOrDefault(num, 0L);
  }

  Optional<Config> newestIfPublished() {
    return newest(_ -> true).filter(config -> isPublished(config.num));
  }

  /** Whether any group's ID has differed from the number in its servers' names. */
  boolean hasRenamedServers() {
    return stored.stream()
        .flatMap(config -> config.numbersById.entrySet().stream())
        .anyMatch(group -> !group.getKey().equals(group.getValue()));
  }

  /** Says which group the servers with this number last were, if it has since had others. */
  Optional<String> describeReplacement(int number) {
    Config former = newest(config -> config.numbersById.containsValue(number)).orElse(null);
    if (former == null) {
      return Optional.empty();
    }
    return former.numbersById.entrySet().stream()
        .filter(group -> group.getValue() == number)
        .map(Map.Entry::getKey)
        .findFirst()
        .flatMap(id ->
            newest(config -> config.num > former.num && config.numbersById.containsKey(id))
                .map(later ->
                    "they were group %d in configuration %d, but in configuration %d, group %1$d is server-%d-*"
                        .formatted(id, former.num, later.num, later.numbersById.get(id))));
  }

  private Optional<Config> newest(Predicate<Config> filter) {
    return stored.stream().filter(filter).max(Comparator.comparingInt(Config::num));
  }

  /** Competing controllers may store several configurations with the same number. */
  List<Config> storedWithNum(int num) {
    return stored.stream().filter(config -> config.num == num).toList();
  }

  @Override
  public void onClientRequestSent(ClientExchange request) {
    KvOperation put = request.operation;
    if (request.group() == 0 && put != null && put.isPut()) {
      List<Config> configs = configsIn(put.value());
      if (configs.isEmpty()) {
        hasUnrecognizedValues = true;
      } else {
        attemptedNums.add(configs.getLast().num);
      }
    }
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    KvOperation operation = request.operation;
    if (request.group() != 0 || operation == null) {
      return;
    }
    MessageFields reply = request.replyFields();
    List<Config> configs =
        configsIn(operation.isPut() ? operation.value() : reply.text("value").orElse(""));
    if (!configs.isEmpty() && !operation.isPut()) {
      onRead(operation.key(), valueOf(configs, reply.number("version")));
    } else if (!configs.isEmpty() && request.isOk()) {
      onWritten(operation, configs);
    }
  }

  private void onRead(String key, Value value) {
    hasReadConfig = true;
    valuesByKey.merge(key, value, (before, now) -> now.version > before.version ? now : before);
  }

  private static Value valueOf(List<Config> configs, long version) {
    return new Value(version, configs.getLast().num, configs.getFirst().num);
  }

  private void onWritten(KvOperation put, List<Config> configs) {
    Config config = configs.getLast();
    stored.add(config);
    lastPutNanos.put(config.num, facts.nowNanos());
    long version = put.version() + 1;
    Value before = valuesByKey.get(put.key());
    if (before != null && version <= before.version) {
      return; // this version of the key, or a later one, is already known
    }
    if (before != null
        && config.num < before.newestNum
        && valuesByKey.values().stream().allMatch(it -> it.oldestNum >= before.newestNum)) {
      // No key had anything older, so the replaced configuration was published.
      reportViolation(ViolationKind.CONFIG_ROLLED_BACK, before.newestNum, config.num)
          .because("both are stored under the key %s", OperationText.quoted(put.key()))
          .involving(0); // the server that stores the configurations
    }
    valuesByKey.put(put.key(), valueOf(configs, version));
  }

  /** The configurations in a value, oldest first. Number 0 is a placeholder, and is skipped. */
  private List<Config> configsIn(String value) {
    return configsByValue.computeIfAbsent(value, StoredConfigs::parseAll);
  }

  private static List<Config> parseAll(String value) {
    return CONFIG
        .matcher(value)
        .results()
        .map(found -> parse(found, numbersById(value, found.end())))
        .filter(config -> config.num > 0)
        .sorted(Comparator.comparingInt(Config::num))
        .toList();
  }

  private static Config parse(MatchResult found, Map<Integer, Integer> numbersById) {
    List<Integer> groups =
        Arrays.stream(found.group(2).split(","))
            .map(Integer::valueOf)
            .map(id -> numbersById.getOrDefault(id, id))
            .toList();
    return new Config(Integer.parseInt(found.group(1)), groups, numbersById);
  }

  /** Reads the groups' servers, which the value lists after {@code start}. */
  private static Map<Integer, Integer> numbersById(String value, int start) {
    int end = value.indexOf('}', start);
    Map<Integer, Integer> numberByGroupId = new HashMap<>();
    GROUP
        .matcher(value)
        .region(start, end < 0 ? value.length() : end)
        .results()
        .forEach(group ->
            numberByGroupId.put(Integer.valueOf(group.group(1)), Integer.valueOf(group.group(2))));
    return numberByGroupId;
  }
}
