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
  private final List<ClientEnd> ends;

  /**
   * @param servers their names on the network
   */
  ClerkConnections(ClientConnections connections, EventLog events, List<String> servers) {
    this.connections = connections;
    this.events = events;
    this.servers = servers;
    ends = servers.stream().map(connections::named).toList();
  }

  public List<ClientEnd> ends() {
    return ends;
  }

  public void confineTo(Collection<Integer> some) {
    reach(some.stream().sorted().toList(), false);
  }

  public void connectAll() {
    reach(IntStream.range(0, servers.size()).boxed().toList(), true);
  }

  private void reach(List<Integer> some, boolean areAll) {
    events.add(new Event.Reaches(connections.client(), some, areAll));
    for (int i = 0; i < servers.size(); i++) {
      connections.enable(servers.get(i), some.contains(i));
    }
  }

  /** Deletes the endpoints. Call this when the clerk is no longer needed. */
  public void close() {
    connections.close(servers);
  }
}
