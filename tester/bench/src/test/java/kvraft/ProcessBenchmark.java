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
import labkit.events.TraceLevel;
import labkit.labs.kvraft.KvCluster;
import labkit.labs.kvraft.RecordedClerk;
import org.junit.jupiter.api.function.Executable;

/**
 * Measures the cost of running servers as processes: the time for a restart under load, and the
 * latency of a Put before and after warm-up.
 */
public final class ProcessBenchmark {

  private static final String TEST_CLASS = "kvraft.KvRaftTest";
  private static final int NO_LIMIT = -1;

  private static final int RESTARTS = 25;

  /** The shortest time for which the lab tests leave a server down. */
  private static final int DOWNTIME_MS = 700;

  private static final int PUTS = 20_000;

  /** As many as TestSpeed4B sends. */
  private static final int FIRST_PUTS = 1_000;

  private ProcessBenchmark() {}

  public static void main(String[] arguments) throws Throwable {
    switch (arguments[0]) {
      case "restarts" -> {
        System.out.println("| ms | least | median | most |\n| --- | ---: | ---: | ---: |");
        for (Which mode : List.of(Which.NONE, Which.SERVERS)) {
          run(mode, () -> measureRestarts(mode));
        }
      }
      case "puts" -> {
        System.out.println(
            "| ms for a Put | of the first %,d | of %,d |\n| --- | ---: | ---: |"
                .formatted(FIRST_PUTS, PUTS));
        for (Which mode : List.of(Which.NONE, Which.SERVERS)) {
          run(mode, () -> measurePuts(mode));
        }
      }
      default -> throw new IllegalArgumentException(arguments[0]);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void run(Which mode, Executable body) throws Throwable {
    RunSettings settings = new RunSettings(1, Set.of(), TraceLevel.FULL, ProcessMode.of(mode));
    TestRun.execute(TEST_CLASS, "benchmark", settings, body);
  }

  private static String name(Which mode) {
    return mode == Which.NONE ? "in one JVM" : "as processes";
  }

  /** Repeatedly crashes and restarts one of five servers while a client keeps sending Puts. */
  private static void measureRestarts(Which mode) throws Exception {
    KvCluster kv = new KvCluster(KvServer::new, Clerk::new, 5, Net.RELIABLE, NO_LIMIT);
    AtomicBoolean stop = new AtomicBoolean();
    RecordedClerk clerk = kv.makeClerk();
    var client = kv.cluster().run().fork("client", () -> putUntil(clerk, stop));
    Random random = new Random(1);
    List<Double> starts = new ArrayList<>();
    for (int i = 0; i < RESTARTS; i++) {
      int server = random.nextInt(5);
      kv.servers().crash(server);
      Thread.sleep(DOWNTIME_MS);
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
        name(mode),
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

  private static void measurePuts(Which mode) {
    KvCluster kv = new KvCluster(KvServer::new, Clerk::new, 3, Net.RELIABLE, NO_LIMIT);
    RecordedClerk clerk = kv.makeClerk();
    clerk.get("k"); // waits for a leader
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
    System.out.printf(Locale.ROOT, "| %s | %.3f | %.3f |%n", name(mode), first, all);
  }
}
