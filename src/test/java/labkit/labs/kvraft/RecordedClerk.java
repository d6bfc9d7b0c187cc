package labkit.labs.kvraft;

import java.util.Collection;
import kvraft.KvClerk;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ClerkConnections;
import labkit.cluster.ClientHistory;
import labkit.cluster.Cluster;
import labkit.cluster.clients.RecordedStore;
import labkit.cluster.raft.Guarantees;

/** A student's clerk for the replicated service, which can also report the leader. */
public final class RecordedClerk extends RecordedStore implements AutoCloseable {

  private final Cluster cluster;
  private final ClerkConnections ends;
  private final KvClerk clerk;

  private RecordedClerk(
      int client, Cluster cluster, ClerkConnections ends, KvClerk clerk, ClientHistory history) {
    super(client, cluster, clerk, history);
    this.cluster = cluster;
    this.ends = ends;
    this.clerk = clerk;
  }

  public static RecordedClerk make(
      int client, Cluster cluster, KvClerk.Factory factory, ClientHistory history) {
    ClerkConnections ends = cluster.makeClerkEnds(client);
    return new RecordedClerk(client, cluster, ends, factory.make(ends.ends()), history);
  }

  @Override
  protected void onReturned() {
    Guarantees.of(cluster.servers()).ifPresent(it -> it.onLeaderNamed(client(), clerk.leader()));
  }

  /** The server that the clerk believes to be the leader. */
  public int leader() {
    int leader = clerk.leader();
    if (leader < 0 || leader >= cluster.servers().size()) {
      CheckFailedError.fatal(
          "leader() by client %d returned %d, but the servers are numbered 0 to %d",
          client(), leader, cluster.servers().size() - 1);
    }
    return leader;
  }

  /** Restricts the clerk to the given servers. */
  public void confineTo(Collection<Integer> servers) {
    ends.confineTo(servers);
  }

  public void connectAll() {
    ends.connectAll();
  }

  @Override
  public void close() {
    ends.close();
  }
}
