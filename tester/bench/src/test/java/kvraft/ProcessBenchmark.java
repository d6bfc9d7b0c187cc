package kvraft;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import kvraft.rpc.Err;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ProcessMode;
import labkit.cluster.ProcessMode.Which;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import labkit.events.Traces;

/**
 * What it costs that servers are processes: how long a restart takes while clients go on, and an
 * operation when the processes have warmed up.
 */
public final class ProcessBenchmark {

  private static final String TEST_CLASS = "kvraft.KvRaftTest";
  private static final int NO_LIMIT = -1;

  private static final int RESTARTS = 25;

  /** As long as the tests leave a server dead, at least. */
  private static final int DEAD_MS = 700;

  private static final int PUTS = 20_000;

  /** As many as TestSpeed4B sends. */
  private static final int FIRST_PUTS = 1_000;

  private ProcessBenchmark() {}

  public static void main(String[] arguments) throws Throwable {
    switch (arguments[0]) {
      case "restarts" -> {
        System.out.println("| ms | least | median | most |\n| --- | ---: | ---: | ---: |");
        for (Which which : List.of(Which.NONE, Which.SERVERS)) {
          run(which, () -> restart(which));
        }
      }
      case "puts" -> {
        System.out.println(
            "| ms for a Put | of the first %,d | of %,d |\n| --- | ---: | ---: |"
                .formatted(FIRST_PUTS, PUTS));
        for (Which which : List.of(Which.NONE, Which.SERVERS)) {
          run(which, () -> put(which));
        }
      }
      default -> throw new IllegalArgumentException(arguments[0]);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void run(Which which, TestRun.Body body) throws Throwable {
    RunSettings settings = new RunSettings(1, Set.of(), Traces.KEPT, ProcessMode.of(which));
    TestRun.execute(TEST_CLASS, "benchmark", settings, body);
  }

  private static String name(Which which) {
    return which == Which.NONE ? "in one JVM" : "as processes";
  }

  /** Of five servers one crashes, and comes back while a client goes on with the rest. */
  private static void restart(Which which) throws Exception {
    KvCluster kv = new KvCluster(KvServer::new, Clerk::new, 5, Net.RELIABLE, NO_LIMIT);
    AtomicBoolean stop = new AtomicBoolean();
    RecordedClerk clerk = kv.makeClerk();
    var client = kv.cluster().run().fork("client", () -> putUntil(clerk, stop));
    Random random = new Random(1);
    List<Double> starts = new ArrayList<>();
    for (int i = 0; i < RESTARTS; i++) {
      int server = random.nextInt(5);
      kv.servers().crash(server);
      Thread.sleep(DEAD_MS);
      long begin = System.nanoTime();
      kv.servers().start(server);
      starts.add((System.nanoTime() - begin) / 1e6);
    }
    stop.set(true);
    client.get();
    Collections.sort(starts);
    System.out.printf(
        Locale.ROOT,
        "| a restart, %s | %.1f | %.1f | %.1f |%n",
        name(which),
        starts.getFirst(),
        starts.get(RESTARTS / 2),
        starts.getLast());
  }

  private static long putUntil(RecordedClerk clerk, AtomicBoolean stop) throws Exception {
    long version = 0;
    while (!stop.get()) {
      version = clerk.putAtLeastOnce("k", "v", version);
      Thread.sleep(5);
    }
    return version;
  }

  private static void put(Which which) {
    KvCluster kv = new KvCluster(KvServer::new, Clerk::new, 3, Net.RELIABLE, NO_LIMIT);
    RecordedClerk clerk = kv.makeClerk();
    clerk.get("k"); // now there is a leader
    long begin = System.nanoTime();
    double first = 0;
    for (int version = 0; version < PUTS; version++) {
      if (clerk.put("k", "v", version) != Err.OK) {
        throw new IllegalStateException("a Put has failed");
      }
      if (version == FIRST_PUTS - 1) {
        first = (System.nanoTime() - begin) / 1e6 / FIRST_PUTS;
      }
    }
    double all = (System.nanoTime() - begin) / 1e6 / PUTS;
    System.out.printf(Locale.ROOT, "| %s | %.3f | %.3f |%n", name(which), first, all);
  }
}
