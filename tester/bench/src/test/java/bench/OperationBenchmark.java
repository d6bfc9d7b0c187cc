package bench;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import kvraft.Clerk;
import kvraft.KvServer;
import kvraft.rpc.Err;
import kvraft.rpc.PutArgs;
import kvraft.rpc.PutReply;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.RunSettings;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.TestRun;
import labrpc.ClientEnd;
import labrpc.Service;
import raft.Persister;

/**
 * Measures the latency of a Put on a whole cluster, against a baseline of two bare round trips:
 * from clerk to leader, and from leader to follower.
 */
final class OperationBenchmark {

  private static final int NO_SNAPSHOTS = -1;
  private static final int CALLS_PER_BLOCK = 1000;
  private static final int WARM_UP_BLOCKS = 20;
  private static final int BLOCKS = 11;
  private static final int GROWTH_BLOCKS = 10;

  private OperationBenchmark() {}

  /**
   * One row of the table.
   *
   * @param title the lab test with the same workload
   * @param operationUs microseconds per Put
   * @param baselineUs microseconds for two bare round trips
   */
  record Result(String title, int servers, double operationUs, double baselineUs) {}

  /** Alternates blocks of Puts with blocks of the baseline, and returns the medians. */
  static Result measure(String title, int servers, int maxRaftState) throws Throwable {
    List<Double> operations = new ArrayList<>();
    List<Double> baselines = new ArrayList<>();
    TestRun.execute(
        title,
        RunSettings.withAnySeed(),
        () -> {
          Puts puts = new Puts(servers, maxRaftState);
          Relay relay = new Relay();
          onVirtualThread(() -> {
            for (int block = 0; block < WARM_UP_BLOCKS; block++) {
              puts.timeBlock();
              relay.timeBlock();
            }
            for (int block = 0; block < BLOCKS; block++) {
              operations.add(puts.timeBlock());
              baselines.add(relay.timeBlock());
            }
          });
        });
    return new Result(title, servers, median(operations), median(baselines));
  }

  /** Microseconds per Put in each successive block, on a fresh cluster without snapshots. */
  static double[] measureGrowth(int servers) throws Throwable {
    double[] blocks = new double[GROWTH_BLOCKS];
    TestRun.execute(
        "growth",
        RunSettings.withAnySeed(),
        () -> {
          Puts puts = new Puts(servers, NO_SNAPSHOTS);
          onVirtualThread(() -> Arrays.setAll(blocks, _ -> puts.timeBlock()));
        });
    return blocks;
  }

  private static void onVirtualThread(Runnable body)
      throws InterruptedException, ExecutionException {
    TestRun.current()
        .fork(
            "client",
            () -> {
              body.run();
              return true;
            })
        .get();
  }

  private static double median(List<Double> values) {
    Collections.sort(values);
    return values.get(values.size() / 2);
  }

  private static double microsPerCall(Runnable block) {
    long begin = System.nanoTime();
    block.run();
    return (System.nanoTime() - begin) / 1e3 / CALLS_PER_BLOCK;
  }

  /** A clerk that sends Puts sequentially, as TestSpeed4B does. */
  private static final class Puts {

    private final Clerk clerk;
    private long version;

    Puts(int servers, int maxRaftState) {
      Cluster cluster =
          new Cluster(
              servers,
              Net.RELIABLE,
              (peers, me, disk) -> startServer(peers, me, disk, maxRaftState));
      cluster.servers().startAll();
      clerk = new Clerk(cluster.makeClerkEnds().ends());
      clerk.get("k"); // waits for a leader
    }

    private static Replica startServer(
        List<ClientEnd> peers, int me, Persister disk, int maxRaftState) {
      KvServer server = new KvServer(peers, me, disk, maxRaftState);
      return new Replica(List.of(Service.of(server), Service.of(server.raft())), server::kill);
    }

    double timeBlock() {
      return microsPerCall(() -> {
        for (int i = 0; i < CALLS_PER_BLOCK; i++) {
          if (clerk.put("k", Long.toString(version), version) != Err.OK) {
            throw new IllegalStateException("the leader has changed; measure again");
          }
          version++;
        }
      });
    }
  }

  /** The baseline: one server forwards each request to a second server, which replies. */
  private static final class Relay {

    private final ClientEnd end;

    Relay() {
      Cluster cluster = new Cluster(2, Net.RELIABLE, Relay::startServer);
      cluster.servers().startAll();
      end = cluster.makeClerkEnds().ends().getFirst();
    }

    private static Replica startServer(List<ClientEnd> peers, int me, Persister unused) {
      return new Replica(List.of(Service.of("Relay", new Handlers(peers.get(1)))), () -> {});
    }

    double timeBlock() {
      PutArgs put = new PutArgs("k", "1000", 1000);
      return microsPerCall(() -> {
        for (int i = 0; i < CALLS_PER_BLOCK; i++) {
          var _ = end.call("Relay.pass", put, PutReply.class).orElseThrow();
        }
      });
    }
  }

  /** The RPC handlers of a {@link Relay}. */
  public static final class Handlers {

    private final ClientEnd second;

    Handlers(ClientEnd second) {
      this.second = second;
    }

    /** Runs on the first server. */
    public PutReply pass(PutArgs args) {
      return second.call("Relay.answer", args, PutReply.class).orElseThrow();
    }

    /** Runs on the second server. */
    public PutReply answer(PutArgs args) {
      return new PutReply(Err.OK);
    }
  }
}
