package labkit.labs.kvraft;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster.Net;
import labkit.cluster.clients.PutCounts;
import labkit.cluster.clients.PutLoop;
import org.jspecify.annotations.Nullable;

/**
 * The test behind most of 4B and 4C. In each of three rounds, clients issue Puts and Gets while the
 * test injects faults, and then the results are checked.
 */
public final class Workload {

  /** The kinds of fault to inject. */
  public enum Trouble {
    UNRELIABLE,
    CRASHES,
    PARTITIONS
  }

  /** The key that all clients share, unless the test uses random keys. */
  public static final List<String> ONE_KEY = List.of("k");

  public static final List<String> RANDOM_KEYS =
      IntStream.range(0, 100).mapToObj(i -> "k" + i).toList();

  private static final int ROUNDS = 3;
  private static final Duration CLIENTS_RUN = Duration.ofSeconds(1);
  private static final Duration ELECTION = Duration.ofSeconds(1);
  private static final int PARTITION_JITTER_MS = 200;

  private final KvCluster cluster;
  private final Random random;
  private final int clients;
  private final List<String> keys;
  private final Set<Trouble> troubles;

  /** The total of the Puts in all completed rounds. */
  private PutCounts puts = PutCounts.NONE;

  public Workload(KvCluster cluster, int clients, List<String> keys, Set<Trouble> troubles) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.clients = clients;
    this.keys = keys;
    this.troubles = troubles.isEmpty() ? Set.of() : EnumSet.copyOf(troubles);
  }

  /** The kind of network that these faults require. */
  public static Net net(Set<Trouble> troubles) {
    return troubles.contains(Trouble.UNRELIABLE) ? Net.UNRELIABLE : Net.RELIABLE;
  }

  public void run() throws InterruptedException, ExecutionException {
    for (int round = 0; round < ROUNDS; round++) {
      CompletableFuture<PutCounts> running = cluster.inBackground("clients", this::runClients);
      if (troubles.contains(Trouble.PARTITIONS)) {
        partitionUntilDone(running);
      }
      puts = running.get();
      cluster.checkHistory();
      if (troubles.contains(Trouble.PARTITIONS)) {
        cluster.connectAll();
        Thread.sleep(ELECTION);
      }
      if (troubles.contains(Trouble.CRASHES)) {
        cluster.crashAll();
        Thread.sleep(ELECTION);
        cluster.startAll();
      }
      cluster.checkSizes();
    }
  }

  /**
   * Runs the clients, then reads back what they wrote. The read also needs a leader, so the
   * partitioner must keep running until it is done. Otherwise the leader could be left in a
   * minority forever.
   */
  private PutCounts runClients() throws InterruptedException, ExecutionException {
    PutCounts sum =
        puts.plus(cluster.runClients(clients, CLIENTS_RUN, new PutLoop(clients, keys, random)));
    if (keys.size() == 1) {
      checkNumberOfPuts(sum);
    }
    return sum;
  }

  /** Lets the clients run undisturbed for a second, then repartitions about once a second. */
  private void partitionUntilDone(CompletableFuture<PutCounts> clientsRunning)
      throws InterruptedException, ExecutionException {
    Thread.sleep(Duration.ofSeconds(1));
    AtomicBoolean stop = new AtomicBoolean();
    CompletableFuture<@Nullable Void> partitioner =
        cluster.inBackground("partitioner", () -> partition(stop));
    clientsRunning.get();
    stop.set(true);
    partitioner.get();
  }

  private @Nullable Void partition(AtomicBoolean stop) throws InterruptedException {
    while (!stop.get()) {
      cluster.partitionAtRandom();
      Thread.sleep(1000 + random.nextInt(PARTITION_JITTER_MS));
    }
    return null;
  }

  private String network() {
    return cluster.cluster().network().isReliable() ? "Reliable" : "Unreliable";
  }

  /** Every Put that returned OK incremented the version, and every ErrMaybe may have. */
  private void checkNumberOfPuts(PutCounts puts) {
    try (RecordedClerk clerk = cluster.makeClerk()) {
      long version = clerk.get(keys.getFirst()).version();
      boolean isSure = troubles.isEmpty() && !cluster.cluster().hasExtraFaults();
      if (isSure && version != puts.oks()) {
        CheckFailedError.fatal(
            "Reliable: Wrong number of puts: version %d, OK %d", version, puts.oks());
      }
      if (version < puts.oks() || version > puts.oks() + puts.maybes()) {
        CheckFailedError.fatal(
            "%s: Wrong number of puts: version %d, OK %d, ErrMaybe %d",
            network(), version, puts.oks(), puts.maybes());
      }
    }
  }
}
