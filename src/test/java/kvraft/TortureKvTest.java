package kvraft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.clients.PutCounts;
import labkit.cluster.clients.PutLoop;
import labkit.cluster.clients.Rounds;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.labs.kvraft.KvCluster;
import labkit.labs.kvraft.RecordedClerk;
import labkit.labs.kvraft.Workload;
import org.junit.jupiter.api.Test;
import rsm.TortureRsmTest;

/**
 * Torture tests, which the kit adds to the course's. Clients read from servers with stale state,
 * and servers crash right after they reply or persist. Run these in simulation with many seeds.
 */
@LabTest(with = TortureRsmTest.class, faultProfile = LabTest.FaultProfile.TORTURE)
class TortureKvTest {

  private static final int SERVERS = 3;
  private static final int CLIENTS = 3;
  private static final int NO_SNAPSHOTS = -1;
  private static final int SHORT_LOG = 600;
  private static final int READ_ROUNDS = 12;
  private static final Duration HEARTBEAT = Duration.ofMillis(150);
  private static final Duration CLIENTS_RUN = Duration.ofSeconds(20);
  private static final Duration WITHOUT_MAJORITY = Duration.ofSeconds(60);
  private static final String KEY = "k";

  /** The server under test. */
  KvService.Factory server() {
    return KvServer::new;
  }

  /** The clerk under test. */
  KvClerk.Factory clerk() {
    return Clerk::new;
  }

  private KvCluster open(Net net, int maxRaftState, String title) {
    KvCluster kv = new KvCluster(server(), clerk(), SERVERS, net, maxRaftState);
    kv.begin(title);
    return kv;
  }

  // Do reads avoid stale data, both from a deposed leader and from a newly elected one (§8)?
  @Test
  void TestTortureReads4B() throws Exception {
    KvCluster kv =
        open(Net.RELIABLE, NO_SNAPSHOTS, "Torture test (4B): reads from old and new leaders");
    Random random = kv.random();
    RecordedClerk clerk = kv.makeClerk();
    long version = clerk.putAtLeastOnce(KEY, "first", 0);
    for (int round : Rounds.upTo(READ_ROUNDS)) {
      version =
          random.nextInt(3) > 0
              ? readFromOldLeader(kv, clerk, version, random)
              : readFromNewLeader(kv, clerk, version);
      version = clerk.putAtLeastOnce(KEY, "end of round " + round, version);
      clerk.checkGet(KEY, "end of round " + round, version);
    }
    kv.checkHistory();
    kv.end();
  }

  /**
   * Cuts off the leader while clients keep reading from it. Acknowledgments that its followers sent
   * earlier may reach it late. Meanwhile the others elect a new leader and execute Puts.
   */
  private static long readFromOldLeader(
      KvCluster kv, RecordedClerk clerk, long version, Random random) throws Exception {
    int leader = clerk.leader();
    List<Integer> others = others(leader);
    AtomicBoolean stop = new AtomicBoolean();
    List<RecordedClerk> clerks = new ArrayList<>();
    List<CompletableFuture<String>> readers = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      RecordedClerk reader = kv.makeClerkConfinedTo(List.of(leader));
      clerks.add(reader);
      readers.add(kv.inBackground("reader", () -> read(reader, stop)));
    }
    if (random.nextBoolean()) {
      Duration late = Duration.ofMillis(300 + random.nextInt(1200));
      others.forEach(other -> kv.holdReplies(leader, other, late));
      Thread.sleep(random.nextInt(250));
    }
    kv.partition(List.of(leader), others);
    RecordedClerk writer = kv.makeClerkConfinedTo(others);
    for (int puts = 1 + random.nextInt(3); puts > 0; puts--) {
      version = writer.putAtLeastOnce(KEY, "new " + version, version);
      Thread.sleep(random.nextInt(100));
    }
    writer.get(KEY);
    Thread.sleep(random.nextInt(500));
    stop.set(true);
    others.forEach(other -> kv.holdReplies(leader, other, Duration.ZERO));
    kv.connectAll();
    clerks.forEach(RecordedClerk::connectAll);
    for (CompletableFuture<String> reader : readers) {
      kv.checkCompletes(reader);
    }
    return version;
  }

  private static String read(RecordedClerk reader, AtomicBoolean stop) throws InterruptedException {
    while (!stop.get()) {
      reader.get(KEY);
      Thread.sleep(10);
    }
    return "";
  }

  /**
   * Crashes the leader right after it replies to a Put. The next leader's first request is a Get.
   */
  private static long readFromNewLeader(KvCluster kv, RecordedClerk clerk, long version)
      throws InterruptedException {
    int leader = clerk.leader();
    long now = clerk.putAtLeastOnce(KEY, "before the crash " + version, version);
    kv.crash(leader);
    RecordedClerk reader = kv.makeClerkConfinedTo(others(leader));
    reader.get(KEY);
    kv.restart(leader);
    return now;
  }

  // Do clerks wait as long as it takes, and then report the outcome of their operations correctly?
  @Test
  void TestTorturePatience4B() throws Exception {
    KvCluster kv = open(Net.RELIABLE, NO_SNAPSHOTS, "Torture test (4B): no majority for a minute");
    RecordedClerk clerk = kv.makeClerk();
    long version = clerk.putAtLeastOnce(KEY, "first", 0);
    int leader = clerk.leader();
    int survivor = kv.random().nextBoolean() ? leader : others(leader).getFirst();
    others(survivor).forEach(kv::crash);
    RecordedClerk writer = kv.makeClerk();
    CompletableFuture<Err> put =
        kv.inBackground("writer", () -> writer.put(KEY, "second", version));
    CompletableFuture<GetReply> get = kv.inBackground("reader", () -> clerk.get(KEY));
    Thread.sleep(WITHOUT_MAJORITY);
    if (put.isDone() || get.isDone()) {
      CheckFailedError.fatal(
          "expected no operation to complete while only a minority was running, but %s returned",
          put.isDone() ? "a Put" : "a Get");
    }
    others(survivor).forEach(kv::restart);
    kv.checkCompletes(put);
    kv.checkCompletes(get);
    clerk.get(KEY);
    kv.checkHistory();
    kv.end();
  }

  // Is each Put executed at most once, despite crashes, partitions and duplicate requests?
  @Test
  void TestTorturePuts4B() throws Exception {
    putDuringRandomFaults(
        open(
            Net.UNRELIABLE,
            NO_SNAPSHOTS,
            "Torture test (4B): Puts, crashes and duplicate requests"),
        Workload.ONE_KEY);
  }

  // Is the service linearizable under the same faults, with snapshots and several keys?
  @Test
  void TestTorturePuts4C() throws Exception {
    putDuringRandomFaults(
        open(Net.UNRELIABLE, SHORT_LOG, "Torture test (4C): Puts, crashes and snapshots"),
        List.of("k0", "k1", "k2", "k3", "k4"));
  }

  private static void putDuringRandomFaults(KvCluster kv, List<String> keys) throws Exception {
    Random random = kv.random();
    kv.keepOldRequests();
    CompletableFuture<PutCounts> clients =
        kv.inBackground(
            "clients",
            () -> kv.runClients(CLIENTS, CLIENTS_RUN, new PutLoop(CLIENTS, keys, random)));
    // Faults may arrive faster than a solution can elect leaders, so stop injecting them when time
    // runs short, even if the clients have not finished.
    while (!clients.isDone() && Rounds.isTimeLeft()) {
      switch (random.nextInt(4)) {
        case 0 -> kv.partitionAtRandom();
        case 1 -> redeliverOldRequests(kv, random);
        default -> crashAtAMoment(kv, random);
      }
      Thread.sleep(random.nextInt(600));
      restartInRandomOrder(kv);
      kv.connectAll();
      Thread.sleep(400 + random.nextInt(600));
    }
    kv.makeNetworkReliable();
    PutCounts puts = clients.get();
    kv.checkReplicasCatchUp();
    if (keys.size() == 1) {
      checkNumberOfPuts(kv, keys.getFirst(), puts);
    }
    kv.checkHistory();
    kv.end();
  }

  private static void redeliverOldRequests(KvCluster kv, Random random)
      throws InterruptedException {
    for (int times = 1 + random.nextInt(8); times > 0; times--) {
      kv.redeliverOldRequest(random.nextInt(SERVERS));
      Thread.sleep(random.nextInt(5));
    }
  }

  private static void crashAtAMoment(KvCluster kv, Random random) throws InterruptedException {
    Moment moment = List.of(Moment.values()).get(random.nextInt(3));
    Watch watch = kv.watchFor(kv.allServers(), moment, 1 + random.nextInt(6));
    boolean allCrash = random.nextInt(3) > 0;
    watch.await(
        HEARTBEAT,
        server -> {
          if (allCrash) {
            kv.crashAll();
          } else {
            kv.crash(server);
          }
        });
  }

  private static void restartInRandomOrder(KvCluster kv) {
    List<Integer> crashed = new ArrayList<>(kv.allServers());
    crashed.removeIf(kv::isRunning);
    Collections.shuffle(crashed, kv.random());
    crashed.forEach(kv::restart);
  }

  private static void checkNumberOfPuts(KvCluster kv, String key, PutCounts puts) {
    try (RecordedClerk clerk = kv.makeClerk()) {
      long version = clerk.get(key).version();
      if (version < puts.oks() || version > puts.oks() + puts.maybes()) {
        CheckFailedError.fatal(
            "Wrong number of puts: version %d, OK %d, ErrMaybe %d",
            version, puts.oks(), puts.maybes());
      }
    }
  }

  private static List<Integer> others(int leader) {
    return IntStream.range(0, SERVERS).filter(i -> i != leader).boxed().toList();
  }
}
