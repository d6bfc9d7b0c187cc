package shardkv;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.Rounds;

/** Faults within groups, one after another, while clients and controllers work. */
final class GroupTestFaults {

  private static final int LONGEST_PAUSE_MS = 600;

  private enum Fault {
    RESTART,
    /** Its leader goes on, and clients reach it, but no other server of the group does. */
    CUT_LEADER,
    PARTITION,
    /** All its servers are down for seconds. */
    SILENCE
  }

  private final ShardTestCluster cluster;
  private final int groups;
  private final Random random;
  private final AtomicBoolean isOver = new AtomicBoolean();
  private final CompletableFuture<Boolean> faults;

  /** Begins to disturb the groups from 1 to this one. */
  GroupTestFaults(ShardTestCluster cluster, int groups) {
    this.cluster = cluster;
    this.groups = groups;
    random = cluster.cluster().run().random();
    faults = cluster.cluster().run().fork("faults", this::disturb);
  }

  /** Returns when all groups run, and the network loses nothing any more. */
  void end() throws InterruptedException, ExecutionException {
    isOver.set(true);
    faults.get();
  }

  private boolean disturb() throws InterruptedException {
    // Faults may come faster than a solution recovers, so they cannot wait for the controllers.
    while (!isOver.get() && Rounds.isTimeLeft()) {
      Thread.sleep(random.nextInt(LONGEST_PAUSE_MS));
      int group = 1 + random.nextInt(groups);
      ServerGroup servers = cluster.cluster().group(group);
      switch (List.of(Fault.values()).get(random.nextInt(Fault.values().length))) {
        case RESTART -> {
          servers.crashAll();
          Thread.sleep(random.nextInt(200));
          servers.startAll();
        }
        case CUT_LEADER -> {
          cluster.leaderOf(group).ifPresent(servers::disconnect);
          Thread.sleep(500 + random.nextInt(1_000));
          servers.connectAll();
        }
        case PARTITION -> {
          servers.partitionAtRandom();
          Thread.sleep(random.nextInt(1_000));
          servers.connectAll();
        }
        case SILENCE -> {
          servers.crashAll();
          Thread.sleep(1_000 + random.nextInt(2_000));
          servers.startAll();
        }
      }
    }
    cluster.cluster().network().reliable(true);
    return true;
  }
}
