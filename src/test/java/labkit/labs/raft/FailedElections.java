package labkit.labs.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import labkit.cluster.ServerGroup;
import labkit.cluster.raft.RaftCluster;

/**
 * An outage in which no server can reach another, and each times out many times. The servers'
 * clocks run fast, so it can last for many minutes of their time.
 */
public final class FailedElections {

  private static final int ELECTIONS = 50;
  private static final double FAST_CLOCK_RATE = 10;
  private static final double STOPPED_CLOCK_RATE = 0.001;
  private static final Duration POLL = Duration.ofMillis(5);

  /**
   * After this time, a server's next election is its last. After twice this time, the outage ends.
   */
  private static final Duration LONG_ENOUGH = Duration.ofSeconds(40);

  private static final Duration LONG_ENOUGH_IN_REAL_TIME = Duration.ofSeconds(2);

  /** Enough for hundreds of calls that fail only after their election is over. */
  private static final Duration TIME_WITH_SLOW_CALLS = Duration.ofSeconds(24);

  private static final Duration LONGEST_FAILING_CALL = Duration.ofSeconds(7);

  private FailedElections() {}

  /**
   * Returns once the servers are connected again, each with a whole election timeout ahead of it.
   */
  public static void run(RaftCluster cluster) throws InterruptedException {
    ServerGroup servers = cluster.servers();
    // Counting requests works with pre-vote too, which leaves the terms as they are.
    AtomicIntegerArray requests = new AtomicIntegerArray(cluster.size());

    cluster.disconnectAll();
    servers.all().forEach(server -> servers.clockRate(server, FAST_CLOCK_RATE));

    long beginNanos = System.nanoTime();
    if (cluster.cluster().isSimulated()) {
      cluster.network().longDelays(true);
      Thread.sleep(TIME_WITH_SLOW_CALLS);
      cluster.network().longDelays(false);
      Thread.sleep(LONGEST_FAILING_CALL);
    }
    cluster.network().longDelays(false);
    cluster.cluster().watchRequests(request -> requests.incrementAndGet(request.from().number()));

    long longEnoughNanos =
        (cluster.cluster().isSimulated() ? LONG_ENOUGH : LONG_ENOUGH_IN_REAL_TIME).toNanos();
    int[] seen = new int[cluster.size()];
    List<Integer> campaigning = new ArrayList<>(servers.all());
    while (!campaigning.isEmpty() && System.nanoTime() - beginNanos < 2 * longEnoughNanos) {
      Thread.sleep(POLL);
      boolean isLate = System.nanoTime() - beginNanos > longEnoughNanos;
      for (Integer server : List.copyOf(campaigning)) {
        int sent = requests.get(server);
        if (sent > seen[server] && (isLate || sent >= ELECTIONS * (cluster.size() - 1))) {
          servers.clockRate(server, STOPPED_CLOCK_RATE);
          campaigning.remove(/* element */ server);
        }
        seen[server] = sent;
      }
    }
    servers.all().forEach(server -> servers.clockRate(server, 1));
    servers.connectAll();
  }
}
