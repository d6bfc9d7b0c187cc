package labkit.labs.shardkv;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kvsrv.VersionedStore;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ClientConnections;
import labkit.cluster.ClientHistory;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ProcessMode;
import labkit.cluster.RaftGroup;
import labkit.cluster.RecordedControllers;
import labkit.cluster.ServerFactory;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.ClientLoop;
import labkit.cluster.clients.PutCounts;
import labkit.cluster.clients.RecordedStore;
import labkit.cluster.clients.ShardClients;
import labkit.processes.remote.ServerPrograms;
import labrpc.Servers;
import labrpc.Service;
import raft.RaftPeer;
import raft.RaftState;
import shardkv.ShardController;
import shardkv.ShardService;

/**
 * The sharded service: the configuration store (group 0), replica groups that join and leave,
 * controllers and clerks.
 */
public final class ShardCluster {

  private static final int REPLICAS = 3;
  private static final int ELECTION_SECONDS = 30;
  private static final int POLL_MS = 10;

  /** The configuration store's servers: how many there are, and how to start one. */
  public record StoreServers(int count, ServerFactory factory) {}

  /** A controller with its own connections, so that the test can disconnect it. */
  public record TestController(ShardController controller, ClientConnections connections) {}

  private final ShardService.Factory servers;
  private final ShardClients shardClients;
  private int maxRaftState;
  private final Cluster cluster;
  private final ClientHistory history;
  private final AtomicInteger clients = new AtomicInteger();
  private final RecordedControllers controllers;

  /** Keyed by server name. */
  private final Map<String, RaftPeer> rafts = new ConcurrentHashMap<>();

  public ShardCluster(
      StoreServers store,
      ShardService.Factory servers,
      ShardClients clients,
      Net net,
      int maxRaftState) {
    this.servers = ServerPrograms.servers(ShardService.Factory.class, servers, REPLICAS);
    shardClients = ServerPrograms.clientsOfOneProcess(ShardClients.class, clients);
    this.maxRaftState = maxRaftState;
    cluster = new Cluster(store.count(), net, store.factory());
    history = new ClientHistory(cluster, ClientHistory.Headline.CHECK);
    controllers = new RecordedControllers(cluster.run());
    cluster.servers().startAll();
  }

  public Cluster cluster() {
    return cluster;
  }

  // ---- groups

  /** Starts a new group with empty disks. Returns the names of its servers. */
  public List<String> startGroup(int group) {
    return startGroup(group, group);
  }

  /**
   * The same, but the servers are named as if they belonged to another group.
   *
   * @param names the group number to use in the servers' names
   */
  public List<String> startGroup(int group, int names) {
    cluster
        .addGroup(
            names,
            REPLICAS,
            (peers, me, disk) ->
                startServer(nameOf(names, me), servers.make(group, peers, me, disk, maxRaftState)))
        .startAll();
    return serversOf(names);
  }

  /** A server that runs in its own process is given the group number from its name. */
  public boolean canRenameServers() {
    return cluster.run().settings().processes().which() == ProcessMode.Which.NONE;
  }

  /** Gives another maxRaftState to the servers that start from now on. */
  public void changeMaxRaftState(int bytes) {
    maxRaftState = bytes;
  }

  public static List<String> serversOf(int group) {
    return IntStream.range(0, REPLICAS).mapToObj(i -> nameOf(group, i)).toList();
  }

  public static String nameOf(int group, int server) {
    return "server-%d-%d".formatted(group, server);
  }

  private Replica startServer(String name, ShardService made) {
    ShardService server = CheckFailedError.answered(made, "the factory for %s", name);
    RaftPeer raft = CheckFailedError.answered(server.raft(), "raft() of %s", name);
    rafts.put(name, raft);
    return new Replica(
        List.of(Service.of("ShardServer", server), Service.of("Raft", raft)), raft, server::kill);
  }

  /** Waits for a group to have a leader, and crashes it. */
  public void crashLeader(int group) throws InterruptedException {
    int leader = awaitLeader(group);
    cluster.group(group).crash(leader);
  }

  /** Waits until a server in the group believes that it is the leader. */
  public int awaitLeader(int group) throws InterruptedException {
    Optional<Integer> leader = leaderOf(group);
    for (int waitedMs = 0; leader.isEmpty(); waitedMs += POLL_MS) {
      if (waitedMs >= ELECTION_SECONDS * 1000) {
        throw CheckFailedError.fatal("group %d has no leader after %d s", group, ELECTION_SECONDS);
      }
      Thread.sleep(POLL_MS);
      leader = leaderOf(group);
    }
    return leader.get();
  }

  /** A server in the group that believes that it is the leader. */
  public Optional<Integer> leaderOf(int group) {
    return cluster.group(group).all().stream().filter(it -> isLeader(group, it)).findFirst();
  }

  /** The highest term of any running server in the group. */
  public int term(int group) {
    return cluster.group(group).all().stream()
        .flatMap(server -> state(group, server).stream())
        .mapToInt(RaftState::term)
        .max()
        .orElse(0);
  }

  private boolean isLeader(int group, int server) {
    return state(group, server).filter(RaftState::isLeader).isPresent();
  }

  private Optional<RaftState> state(int group, int server) {
    return cluster
        .group(group)
        .ask(server, () -> Objects.requireNonNull(rafts.get(nameOf(group, server))).getState());
  }

  /** The servers of a group. */
  public RaftGroup replicas(int group) {
    return new RaftGroup() {
      @Override
      public ServerGroup servers() {
        return cluster.group(group);
      }

      @Override
      public Optional<RaftState> state(int server) {
        return ShardCluster.this.state(group, server);
      }

      // The clients of a group's shards check whether its servers agree.
      @Override
      public void agree() {}
    };
  }

  // ---- clients

  /** Creates the connections for a new client. */
  public ClientConnections makeConnections() {
    return cluster.makeConnections(clients.getAndIncrement());
  }

  /** Creates a controller for a new client. */
  public TestController makeController() {
    ClientConnections connections = makeConnections();
    return makeController(connections, connections);
  }

  /**
   * Creates a controller.
   *
   * @param reachableServers the controller's connections, or a relay for its requests
   */
  public TestController makeController(ClientConnections connections, Servers reachableServers) {
    ShardController made =
        CheckFailedError.answered(
            shardClients.controller(reachableServers), "the controller factory");
    return new TestController(controllers.record(connections, made), connections);
  }

  /** Creates a clerk for a new client, with its own controller. */
  public RecordedStore makeClerk() {
    return makeClerk(makeConnections());
  }

  /** Creates a clerk for an existing client. */
  public RecordedStore makeClerk(ClientConnections connections) {
    return makeClerk(connections, connections);
  }

  /** The same, but the clerk sends its requests to {@code reachableServers}, such as a relay. */
  public RecordedStore makeClerk(ClientConnections connections, Servers reachableServers) {
    int client = connections.client();
    VersionedStore clerk = shardClients.clerk(reachableServers);
    return new RecordedStore(
        client,
        cluster,
        CheckFailedError.answered(clerk, "the clerk factory for client %d", client),
        history);
  }

  public PutCounts runClients(int count, Duration time, ClientLoop<? super RecordedStore> loop)
      throws InterruptedException, ExecutionException {
    return ClientLoop.runAll(cluster.run(), count, this::makeClerk, time, loop);
  }

  public void checkHistory() {
    history.checkLinearizable();
  }
}
