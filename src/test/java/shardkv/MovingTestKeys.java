package shardkv;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import labkit.cluster.TestRun;
import labkit.cluster.clients.RecordedStore;

/**
 * A key in each shard. Clients write them that know an old configuration, and others read them: the
 * history of the test tells whether anything was lost.
 */
final class MovingTestKeys {

  /** By shard. */
  static final List<String> ONE_OF_EACH_SHARD =
      IntStream.range(0, ShardConfig.SHARDS).mapToObj(MovingTestKeys::keyOf).toList();

  private final ShardTestSteps steps;

  /** By key: a clerk that has last asked before the change. */
  private final Map<String, RecordedStore> oldClerks = new ConcurrentHashMap<>();

  private final AtomicInteger writes = new AtomicInteger();

  MovingTestKeys(ShardTestSteps steps) {
    this.steps = steps;
  }

  private static String keyOf(int shard) {
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> "k" + i)
        .filter(key -> ShardConfig.shardOf(key) == shard)
        .findFirst()
        .orElseThrow();
  }

  /** Lets new clerks learn the configuration. */
  void learn() throws InterruptedException, ExecutionException {
    forEachKey(key -> {
      RecordedStore clerk = steps.cluster().makeClerk();
      steps.awaitServed(key, () -> clerk.get(key));
      oldClerks.put(key, clerk);
    });
  }

  /** Lets each of these clerks write, and a new one read. Some group must serve each key. */
  void writeAndRead() throws InterruptedException, ExecutionException {
    forEachKey(key -> {
      RecordedStore reader = steps.cluster().makeClerk();
      RecordedStore writer = oldClerks.getOrDefault(key, reader);
      // The reader looks the version up, so that the Put is the old clerk's first request.
      steps.awaitServed(
          key,
          () -> writer.put(key, "value " + writes.incrementAndGet(), reader.get(key).version()));
      steps.awaitServed(key, () -> reader.get(key));
    });
  }

  @FunctionalInterface
  private interface KeyTask {
    void run(String key) throws InterruptedException, ExecutionException;
  }

  /** Works on all keys at once: a new clerk may take a second to find its leader. */
  private void forEachKey(KeyTask task) throws InterruptedException, ExecutionException {
    TestRun run = steps.cluster().cluster().run();
    List<CompletableFuture<String>> tasks = new ArrayList<>();
    for (String key : ONE_OF_EACH_SHARD) {
      tasks.add(
          run.fork(
              "client of " + key,
              () -> {
                task.run(key);
                return key;
              }));
    }
    for (CompletableFuture<String> each : tasks) {
      each.get();
    }
  }
}
