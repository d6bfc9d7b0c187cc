package labkit.labs.kvraft;

import kvraft.KvClerk;
import labkit.cluster.ClientConnections;
import labkit.cluster.ClientHistory;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.RecordedStore;

/** A student's clerk that the test can disconnect, or deprive of its replies. */
public final class LossyClerk extends RecordedStore {

  private final ServerGroup servers;
  private final ClientConnections connections;

  LossyClerk(
      int client,
      KvCluster kv,
      ClientConnections connections,
      KvClerk clerk,
      ClientHistory history) {
    super(client, kv.cluster(), clerk, history);
    this.servers = kv.servers();
    this.connections = connections;
  }

  /** From now on, the servers execute the clerk's requests, but their replies are lost. */
  public void loseReplies() {
    setRepliesLost(true);
  }

  public void deliverReplies() {
    setRepliesLost(false);
  }

  private void setRepliesLost(boolean areLost) {
    servers.all().forEach(server -> connections.lose(servers.serverName(server), false, areLost));
  }

  public void disconnect() {
    connections.disconnect();
  }

  public void connect() {
    connections.connect();
  }
}
