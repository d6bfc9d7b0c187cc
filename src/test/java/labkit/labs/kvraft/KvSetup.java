package labkit.labs.kvraft;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import kvraft.KvClerk;
import kvraft.KvService;
import labkit.cluster.Cluster.Net;
import labkit.labs.kvraft.Workload.Trouble;

/**
 * The settings of one of the course's 4B and 4C tests. By default, one client uses one key on three
 * servers, with no faults and no snapshots.
 */
public final class KvSetup {

  private static final int NO_SNAPSHOTS = -1;

  private final KvService.Factory server;
  private final KvClerk.Factory clerk;
  private final String label;

  private final EnumSet<Trouble> troubles = EnumSet.noneOf(Trouble.class);

  private int servers = 3;
  private int clients = 1;
  private int maxRaftState = NO_SNAPSHOTS;
  private List<String> keys = Workload.ONE_KEY;

  /** The label appears in parentheses at the end of the test's title. */
  public KvSetup(KvService.Factory server, KvClerk.Factory clerk, String label) {
    this.server = server;
    this.clerk = clerk;
    this.label = label;
  }

  public KvSetup servers(int count) {
    servers = count;
    return this;
  }

  /** Sets how many clients run at once in the workload. */
  public KvSetup clients(int count) {
    clients = count;
    return this;
  }

  /** Spreads the workload over {@link Workload#RANDOM_KEYS}. */
  public KvSetup randomKeys() {
    keys = Workload.RANDOM_KEYS;
    return this;
  }

  /** Requires snapshots, to keep each server's Raft state at about this many bytes or below. */
  public KvSetup snapshotsAt(int bytes) {
    maxRaftState = bytes;
    return this;
  }

  /** Makes the network drop and delay requests and replies. */
  public KvSetup unreliable() {
    troubles.add(Trouble.UNRELIABLE);
    return this;
  }

  /** Crashes and restarts all servers after each round of the workload. */
  public KvSetup restarts() {
    troubles.add(Trouble.CRASHES);
    return this;
  }

  /** Partitions the servers at random in each round of the workload. */
  public KvSetup partitions() {
    troubles.add(Trouble.PARTITIONS);
    return this;
  }

  /** Starts the servers and prints the title, for a test that has its own steps. */
  public KvCluster start() {
    return startOn(troubles.contains(Trouble.UNRELIABLE) ? Net.UNRELIABLE : Net.RELIABLE);
  }

  /** Runs a whole test: the {@link Workload} and its checks. */
  public void runWorkload() throws InterruptedException, ExecutionException {
    KvCluster kv = startOn(Workload.net(troubles));
    new Workload(kv, clients, keys, troubles).run();
    kv.end();
  }

  private KvCluster startOn(Net net) {
    KvCluster kv = new KvCluster(server, clerk, servers, net, maxRaftState);
    kv.begin(title(troubles));
    return kv;
  }

  private String title(Set<Trouble> faults) {
    StringBuilder title = new StringBuilder("Test: ");
    if (faults.contains(Trouble.CRASHES)) {
      title.append("restarts, ");
    }
    if (faults.contains(Trouble.PARTITIONS)) {
      title.append("partitions, ");
    }
    if (maxRaftState != NO_SNAPSHOTS) {
      title.append("snapshots, ");
    }
    if (keys.size() > 1) {
      title.append("random keys, ");
    }
    title.append(clients > 1 ? "many clients" : "one client");
    return title.append(" (").append(label).append(')').toString();
  }
}
