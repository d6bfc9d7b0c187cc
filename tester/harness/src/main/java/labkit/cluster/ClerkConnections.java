package labkit.cluster;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import labkit.events.Event;
import labkit.events.EventLog;
import labrpc.ClientEnd;

/** The RPC endpoints of a clerk (client), one per server, which a test can disconnect. */
public final class ClerkConnections {

  private final ClientConnections connections;
  private final EventLog events;
  private final List<String> serverNames;
  private final List<ClientEnd> endpoints;

  ClerkConnections(ClientConnections connections, EventLog events, List<String> serverNames) {
    this.connections = connections;
    this.events = events;
    this.serverNames = serverNames;
    endpoints = serverNames.stream().map(connections::named).toList();
  }

  public List<ClientEnd> ends() {
    return endpoints;
  }

  /** Lets the clerk reach only the servers with these indexes. */
  public void confineTo(Collection<Integer> reachable) {
    setReachable(reachable.stream().sorted().toList(), false);
  }

  public void connectAll() {
    setReachable(IntStream.range(0, serverNames.size()).boxed().toList(), true);
  }

  private void setReachable(List<Integer> reachable, boolean reachesAll) {
    events.add(new Event.ClientReachChanged(connections.client(), reachable, reachesAll));
    for (int i = 0; i < serverNames.size(); i++) {
      connections.setReachable(serverNames.get(i), reachable.contains(i));
    }
  }

  /** Deletes the endpoints. */
  public void close() {
    connections.close(serverNames);
  }
}
