package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.cluster.environment.NetworkRecorder;
import labkit.events.Caller;
import labkit.events.Event;
import labrpc.ClientEnd;
import labrpc.Network;
import labrpc.Servers;
import org.apiguardian.api.API;

/**
 * One client's connections to the servers of all groups. Disconnecting the client cuts it off from
 * every server, including those that it has not looked up yet.
 *
 * <p>Threading: thread-safe.
 */
@API(status = MAINTAINED)
public final class ClientConnections implements Servers {

  /** A reply that the network holds back survives its server's crash, however short the delay. */
  private static final Duration REPLY_DELAY = Duration.ofMillis(1);

  private final Network network;
  private final NetworkRecorder recorder;
  private final TestRun run;
  private final int client; // its number in the history of operations

  private record Connection(String endName, ClientEnd end) {}

  // Guarded by this.
  private final Map<String, Connection> byServer = new HashMap<>();
  private final Set<String> serversAboutToCrash = new HashSet<>();
  private boolean isConnected = true;
  private boolean isClosed;

  ClientConnections(Network network, NetworkRecorder recorder, TestRun run, int client) {
    this.network = network;
    this.recorder = recorder;
    this.run = run;
    this.client = client;
  }

  public int client() {
    return client;
  }

  @Override
  public ClientEnd named(String server) {
    return connection(server).end;
  }

  private synchronized Connection connection(String server) {
    Connection known = byServer.get(server);
    if (known == null) {
      known = connectTo(server);
      byServer.put(server, known);
    }
    return known;
  }

  private Connection connectTo(String server) {
    String name = Cluster.randomEndpointName(run.random());
    recorder.addEndpoint(name, Caller.client(client));
    ClientEnd end = network.makeEnd(name);
    network.connect(name, server);
    network.enable(name, isConnected);
    if (serversAboutToCrash.contains(server)) {
      network.targetedFaults().holdReplies(name, REPLY_DELAY);
    }
    if (isClosed) {
      network.deleteEnd(name);
    }
    return new Connection(name, end);
  }

  /** Cuts the client off from all servers. Calls that are waiting fail without a reply. */
  public void disconnect() {
    run.events().add(new Event.ClientReachChanged(client, List.of(), /* reachesAll= */ false));
    setConnected(false);
  }

  public void connect() {
    run.events().add(new Event.ClientReachChanged(client, List.of(), /* reachesAll= */ true));
    setConnected(true);
  }

  /** Lets the client reach only the servers of these groups that have one of these IDs. */
  public void confineTo(List<ServerGroup> groups, List<Integer> ids) {
    List<Integer> sorted = ids.stream().sorted().toList();
    run.events().add(new Event.ClientReachChanged(client, sorted, /* reachesAll= */ false));
    for (ServerGroup group : groups) {
      group.all().forEach(it -> setReachable(group.serverName(it), ids.contains(group.id(it))));
    }
  }

  private synchronized void setConnected(boolean isEnabled) {
    isConnected = isEnabled;
    if (!isClosed) {
      byServer.values().forEach(connection -> network.enable(connection.endName, isEnabled));
    }
  }

  /** Exempts the client from the deadlines, since the test may hold back its requests. */
  @API(status = MAINTAINED)
  public void markRelayed() {
    run.requirements().ifPresent(it -> it.onClientRelayed(client));
  }

  void setReachable(String server, boolean isEnabled) {
    network.enable(connection(server).endName, isEnabled);
  }

  /** Sets whether the client's future requests to a server, or their replies, are lost. */
  public synchronized void lose(String server, boolean areRequestsLost, boolean areRepliesLost) {
    String end = connection(server).endName;
    if (!isClosed) {
      network.targetedFaults().loseRequests(end, areRequestsLost);
      network.targetedFaults().loseReplies(end, areRepliesLost);
    }
  }

  /** Lets the server's future replies arrive even if it crashes while they are in flight. */
  synchronized void keepRepliesAfterCrash(String server) {
    serversAboutToCrash.add(server);
    Connection known = byServer.get(server);
    if (known != null && !isClosed) {
      network.targetedFaults().holdReplies(known.endName, REPLY_DELAY);
    }
  }

  /** Deletes the connections when the client is no longer needed. Later calls get no reply. */
  public synchronized void close() {
    close(byServer.keySet());
  }

  /** Closes the connections in the given order, which is the order in which waiting calls fail. */
  synchronized void close(Collection<String> servers) {
    isClosed = true;
    servers.forEach(server -> network.deleteEnd(connection(server).endName));
  }
}
