package labkit.labs.shardkv;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.clients.RecordedStore;
import labkit.labs.shardkv.ShardCluster.TestController;
import shardkv.ShardConfig;
import shardkv.ShardController;

/**
 * The steps that most Lab 5 tests share: writing and checking keys, and adding and removing groups.
 */
public final class ShardSteps {

  // CALL_RETURNS is 20 s by default.
  public static final int PATIENCE_SECONDS = (int) Requirement.CALL_RETURNS.limit().toSeconds();

  public static final int FIRST_GROUP = 1;
  public static final Duration AFTER_CHANGE = Duration.ofMillis(200);

  private static final int KEYS = 60;
  private static final Duration SILENCE = Duration.ofSeconds(2);
  private static final long POLL_MS = 10;

  private final ShardCluster cluster;
  private final TestController controller;

  /** One clerk that is used across all configuration changes. */
  private final RecordedStore clerk;

  /** The value of each key. Every key is at version 1. */
  private final Map<String, String> values = new TreeMap<>();

  /** Starts group 1, which serves all shards. */
  public ShardSteps(ShardCluster cluster) {
    this.cluster = cluster;
    controller = cluster.makeController();
    List<String> servers = cluster.startGroup(FIRST_GROUP);
    controller.controller().initConfig(ShardConfig.EMPTY.join(FIRST_GROUP, servers));
    clerk = cluster.makeClerk();
  }

  public ShardCluster cluster() {
    return cluster;
  }

  public ShardController controller() {
    return controller.controller();
  }

  public static ShardConfig query(ShardController controller) {
    return CheckFailedError.answered(controller.query(), "a controller's query()");
  }

  public ShardConfig query() {
    return query(controller());
  }

  // ---- keys

  /** Stores a random value at every key. */
  public void putAll(int valueLength) {
    Random random = cluster.cluster().run().random();
    for (int i = 0; i < KEYS; i++) {
      String value =
          random
              .ints(valueLength, 'a', 'z' + 1)
              .mapToObj(Character::toString)
              .collect(Collectors.joining());
      values.put("k" + i, value);
      clerk.put("k" + i, value, 0);
    }
    checkAll();
  }

  public void checkAll() {
    values.keySet().forEach(key -> check(clerk, key));
  }

  /** Checks one key in each shard. Call this only while no shard is moving. */
  public void checkShards() throws InterruptedException, ExecutionException {
    Set<Integer> checked = new HashSet<>();
    for (String key : values.keySet()) {
      if (checked.add(ShardConfig.shardOf(key))) {
        awaitServed(
            key,
            () -> {
              check(clerk, key);
              return true;
            });
      }
    }
  }

  /** Runs a client's read of a key, and fails if no group serves the key. */
  public void awaitServed(String key, Callable<?> read)
      throws InterruptedException, ExecutionException {
    try {
      cluster.cluster().run().fork("reader of " + key, read).get(PATIENCE_SECONDS, SECONDS);
    } catch (TimeoutException _) {
      CheckFailedError.fatal(
          "no group serves shard %d (Get(\"%s\") has been blocked for %d s), although"
              + " no controller is active",
          ShardConfig.shardOf(key), key, PATIENCE_SECONDS);
    }
  }

  public void check(RecordedStore reader, String key) {
    GetReply found = reader.get(key);
    if (found.err() != Err.OK) {
      CheckFailedError.unsafe("Get(%s) returns error = %s", key, found.err());
    }
    if (!found.value().equals(values.get(key)) || found.version() != 1) {
      CheckFailedError.unsafe(
          "Get(%s) returns (%s, %d) != (%s, 1)",
          key, found.value(), found.version(), values.get(key));
    }
  }

  /** The keys in the shards that the given groups serve. */
  public List<String> keysOf(ShardConfig config, Collection<Integer> groups) {
    return values.keySet().stream()
        .filter(key -> groups.contains(config.groupOf(ShardConfig.shardOf(key))))
        .toList();
  }

  /** A key whose value appears in a message, or empty if there is none. */
  public Optional<String> keyIn(String message) {
    return values.entrySet().stream()
        .filter(entry -> message.contains(entry.getValue()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  // ---- groups

  /** Starts a new group and adds it. Returns whether it then serves a shard. */
  public boolean join(int group) throws InterruptedException {
    cluster.startGroup(group);
    return joinStarted(controller(), group);
  }

  /** The same, but fails the test with the course's message {@code otherwise} if it does not. */
  public void mustJoin(int group, String otherwise) throws InterruptedException {
    if (!join(group)) {
      CheckFailedError.fatal(
          "%s: changeConfigTo() returned, but group %d is not in the configuration",
          otherwise, group);
    }
  }

  /** Like {@link #mustJoin}, but removes the group. */
  public void mustLeave(int group, String otherwise) throws InterruptedException {
    if (!leave(group)) {
      CheckFailedError.fatal(
          "%s: changeConfigTo() returned, but group %d is still in the configuration",
          otherwise, group);
    }
  }

  /** Like {@link #mustJoin}, where the course's test has no message of its own. */
  public void expectJoin(int group) throws InterruptedException {
    expectChange(join(group), "group %d is not in the configuration".formatted(group));
  }

  public void expectLeave(int group) throws InterruptedException {
    expectChange(leave(group), "group %d is still in the configuration".formatted(group));
  }

  public void expectChange(boolean hasChanged, String otherwise) {
    if (!hasChanged) {
      CheckFailedError.fatal("changeConfigTo() returned, but %s", otherwise);
    }
  }

  /** Like {@link #join}, for a group that is already running. */
  public static boolean joinStarted(ShardController controller, int group)
      throws InterruptedException {
    controller.changeConfigTo(query(controller).join(group, ShardCluster.serversOf(group)));
    boolean isMember = query(controller).isMember(group);
    if (isMember) {
      Thread.sleep(AFTER_CHANGE);
    }
    return isMember;
  }

  /** Removes a group and shuts it down permanently. Returns whether it then serves no shards. */
  public boolean leave(int group) throws InterruptedException {
    return leaveAndStop(cluster, controller(), group);
  }

  static boolean leaveAndStop(ShardCluster cluster, ShardController controller, int group)
      throws InterruptedException {
    boolean hasLeft = leaveOnly(controller, group);
    if (hasLeft) {
      cluster.cluster().removeGroup(group);
      Thread.sleep(AFTER_CHANGE);
    }
    return hasLeft;
  }

  /** The same, but leaves the group running. */
  public static boolean leaveOnly(ShardController controller, int group) {
    controller.changeConfigTo(query(controller).leave(group));
    return !query(controller).isMember(group);
  }

  /** Adds a group if it is not a member, and removes it if it is. */
  public static boolean joinOrLeave(ShardController controller, int group) {
    ShardConfig now = query(controller);
    controller.changeConfigTo(
        now.groups().containsKey(group)
            ? now.leave(group)
            : now.join(group, ShardCluster.serversOf(group)));
    return true;
  }

  /**
   * Crashes a group while clients read all keys. Reads from other groups must complete, and reads
   * from this group must block until it restarts.
   */
  public void shutDownWhileReading(int group) throws InterruptedException {
    cluster.cluster().group(group).crashAll();
    AtomicLong last = new AtomicLong(System.nanoTime());
    List<CompletableFuture<GetReply>> gets = new ArrayList<>();
    for (String key : values.keySet()) {
      RecordedStore reader = cluster.makeClerk();
      gets.add(
          cluster
              .cluster()
              .run()
              .fork(
                  "reader of " + key,
                  () -> {
                    check(reader, key);
                    last.set(System.nanoTime());
                    return new GetReply("", 0, Err.OK);
                  }));
    }
    while (System.nanoTime() - last.get() < SILENCE.toNanos()) {
      Thread.sleep(POLL_MS);
    }
    if (gets.stream().allMatch(CompletableFuture::isDone)) {
      CheckFailedError.fatal("expected less than 60 completions with shard %d down", group);
    }
    cluster.cluster().group(group).startAll();
  }

  public static List<Integer> groups(int first, int last) {
    return IntStream.rangeClosed(first, last).boxed().toList();
  }
}
