package labkit.cluster;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import labkit.events.Event;
import labkit.events.EventLog;
import labrpc.ClientEnd;
import org.apiguardian.api.API;

/**
 * The RPC endpoints of a clerk (client), one per server, which a test can disconnect. Get them from
 * {@link Cluster#makeClerkEnds(int)}.
 */
@API(status = STABLE)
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

  /** The endpoints, indexed by server. They keep working when a server restarts. */
  public List<ClientEnd> ends() {
    return endpoints;
  }

  /** Lets the clerk reach only the servers with these indexes. */
  public void confineTo(Collection<Integer> reachable) {
    setReachable(reachable.stream().sorted().toList(), false);
  }

  /** Lets the clerk reach every server again. */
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
