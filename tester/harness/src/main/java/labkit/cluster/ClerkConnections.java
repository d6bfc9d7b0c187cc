package labkit.cluster;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import labkit.events.Event;
import labkit.events.EventLog;
import labrpc.ClientEnd;

/** One clerk's RPC endpoints, one per server, so that a test can cut it off from some servers. */
public final class ClerkConnections {

  private final ClientConnections connections;
  private final EventLog events;
  private final List<String> servers;
  private final List<ClientEnd> endpoints;

  ClerkConnections(ClientConnections connections, EventLog events, List<String> servers) {
    this.connections = connections;
    this.events = events;
    this.servers = servers;
    endpoints = servers.stream().map(connections::named).toList();
  }

  public List<ClientEnd> ends() {
    return endpoints;
  }

  /** Lets the clerk reach only these servers. */
  public void confineTo(Collection<Integer> reachable) {
    setReachable(reachable.stream().sorted().toList(), false);
  }

  public void connectAll() {
    setReachable(IntStream.range(0, servers.size()).boxed().toList(), true);
  }

  private void setReachable(List<Integer> reachable, boolean reachesAll) {
    events.add(new Event.ClientReachChanged(connections.client(), reachable, reachesAll));
    for (int i = 0; i < servers.size(); i++) {
      connections.setReachable(servers.get(i), reachable.contains(i));
    }
  }

  /** Deletes the endpoints. Call this when the clerk is no longer needed. */
  public void close() {
    connections.close(servers);
  }
}
