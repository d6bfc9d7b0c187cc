package labkit.labs.kvraft;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import kvraft.KvClerk;
import kvraft.KvService;
import kvraft.rpc.GetReply;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ClientConnections;
import labkit.cluster.ClientHistory;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.clients.Await;
import labkit.cluster.clients.ClientLoop;
import labkit.cluster.clients.PutCounts;
import labkit.cluster.clients.RecordedStore;
import labkit.cluster.raft.AttackTarget;
import labkit.cluster.raft.Attacker;
import labkit.cluster.raft.DiskSizes;
import labkit.cluster.raft.Guarantees;
import labkit.cluster.raft.ScenarioSteps;
import labkit.processes.remote.ServerPrograms;
import labrpc.ClientEnd;
import labrpc.Servers;
import labrpc.Service;
import raft.Persister;
import raft.RaftPeer;
import raft.RaftState;

/** A replicated key/value service and its clients, for the tests of Labs 4B and 4C. */
public final class KvCluster implements AttackTarget, ScenarioSteps {

  // CLERK_RETURNS is 10 s by default.
  public static final Duration OPERATION_LIMIT = Requirement.CLERK_RETURNS.limit();

  /** The key that targeted fault injection reads and writes. */
  private static final String KEY = "k";

  private static final int CATCH_UP_POLLS = 50;
  private static final long CATCH_UP_POLL_MS = 10;

  private final KvService.Factory serverFactory;
  private final KvClerk.Factory clerkFactory;
  private int maxRaftState;
  private final Cluster cluster;

  private final ClientHistory history;

  private final AtomicInteger clerks = new AtomicInteger();
  private final AtomicReferenceArray<RaftPeer> rafts;

  public KvCluster(
      KvService.Factory serverFactory,
      KvClerk.Factory clerkFactory,
      int size,
      Net net,
      int maxRaftState) {
    this.serverFactory = ServerPrograms.servers(KvService.Factory.class, serverFactory, size);
    this.clerkFactory = ServerPrograms.clients(KvClerk.Factory.class, clerkFactory);
    this.maxRaftState = maxRaftState;
    rafts = new AtomicReferenceArray<>(size);
    cluster = new Cluster(size, net, this::startServer);
    history = new ClientHistory(cluster);
    Guarantees.watch(cluster).ifPresent(it -> it.setMaxRaftState(maxRaftState));
    Attacker.watch(this);
    cluster.servers().startAll();
  }

  private Replica startServer(List<ClientEnd> peers, int me, Persister disk) {
    KvService server =
        CheckFailedError.answered(
            serverFactory.make(peers, me, disk, maxRaftState), "the factory for server %d", me);
    RaftPeer raft = CheckFailedError.answered(server.raft(), "raft() on server %d", me);
    rafts.set(me, raft);
    return new Replica(
        List.of(Service.of("KvServer", server), Service.of("Raft", raft)), raft, server::kill);
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  /** Gives another maxRaftState to the servers that start from now on. */
  public void changeMaxRaftState(int bytes) {
    maxRaftState = bytes;
    Guarantees.of(servers()).ifPresent(it -> it.changeMaxRaftState(bytes));
  }

  /**
   * Leads a failure report with the failed check rather than the history. Use this when each
   * operation has only one correct result, which makes the check more informative.
   */
  void asksForAnswers() {
    history.asksForAnswers();
  }

  @Override
  public Optional<RaftState> state(int server) {
    return servers().ask(server, () -> rafts.get(server).getState());
  }

  /** The highest term that any server knows of. */
  int term() {
    return servers().all().stream()
        .flatMap(server -> state(server).stream())
        .mapToInt(RaftState::term)
        .max()
        .orElse(0);
  }

  // ---- clients

  /** Runs a client's Puts and Gets against this server only, until the time is up. */
  @Override
  public void execute(int server, int commands, int servers, Duration time)
      throws InterruptedException {
    RecordedClerk clerk = makeClerkConfinedTo(List.of(server));
    CompletableFuture<GetReply> client =
        inBackground("client-" + clerk.client(), () -> putAndGet(clerk, commands));
    for (long limit = System.nanoTime() + time.toNanos();
        !client.isDone() && System.nanoTime() < limit; ) {
      Thread.sleep(CATCH_UP_POLL_MS);
    }
    clerk.connectAll();
  }

  private static GetReply putAndGet(RecordedClerk clerk, int puts) {
    GetReply found = clerk.get(KEY);
    for (int i = 0; i < puts; i++) {
      clerk.put(KEY, "client " + clerk.client() + ", Put " + i, found.version());
      found = clerk.get(KEY);
    }
    return found;
  }

  /** Runs one client's Put and Get, then checks the history of all clients. */
  @Override
  public void agree() throws InterruptedException {
    putAndGet(makeClerk(), 1);
    checkHistory();
  }

  /** Creates a clerk that can reach all servers. */
  public RecordedClerk makeClerk() {
    return RecordedClerk.make(clerks.getAndIncrement(), cluster, clerkFactory, history);
  }

  /** Creates a clerk that can reach only the given servers. */
  public RecordedClerk makeClerkConfinedTo(List<Integer> servers) {
    RecordedClerk clerk = makeClerk();
    clerk.confineTo(servers);
    return clerk;
  }

  /** Creates a clerk whose network the test can disrupt, apart from everyone else's. */
  public LossyClerk makeLossyClerk() {
    ClientConnections connections = makeConnections();
    return new LossyClerk(connections.client(), this, connections, makeClerk(connections), history);
  }

  /** Creates the connections for a new client. */
  public ClientConnections makeConnections() {
    return cluster.makeConnections(clerks.getAndIncrement());
  }

  /**
   * Creates a clerk whose calls are not recorded.
   *
   * @param reachableServers the client's connections, or a relay for its requests
   */
  public KvClerk makeClerk(Servers reachableServers) {
    return clerkFactory.make(
        servers().all().stream()
            .map(server -> reachableServers.named(servers().serverName(server)))
            .toList());
  }

  /** Wraps a clerk so that its calls are recorded in the history. */
  public RecordedStore recorded(int client, KvClerk clerk) {
    return new RecordedStore(client, cluster, clerk, history);
  }

  /** Runs clients concurrently for the given time, and returns their combined Put counts. */
  public PutCounts runClients(int clients, Duration time, ClientLoop<? super RecordedClerk> loop)
      throws InterruptedException, ExecutionException {
    return ClientLoop.runAll(cluster.run(), clients, this::makeClerk, time, loop);
  }

  // ---- checks

  /** Checks that an operation completes in time, now that a majority is available. */
  public void checkCompletes(CompletableFuture<?> operation) throws InterruptedException {
    if (!Await.byDeadline(cluster, OPERATION_LIMIT, operation::isDone)) {
      throw CheckFailedError.fatal(
          "expected an operation to complete within %d s after a majority was restored, but its"
              + " clerk is still waiting",
          OPERATION_LIMIT.toSeconds());
    }
  }

  /** Checks that every replica catches up, although no further operation is submitted. */
  public void checkReplicasCatchUp() throws InterruptedException {
    Guarantees.checkCatchUp(servers());
  }

  /** Checks that no server's snapshot is larger than this many bytes. */
  public void checkSnapshotsFitIn(int bytes) {
    int size = snapshotSize();
    if (size > bytes) {
      CheckFailedError.fatal(
          "snapshot too large (%d > %d)%s",
          size, bytes, DiskSizes.ofLargeSnapshots(servers(), bytes));
    }
  }

  /** Checks that the history of all clients so far is linearizable. */
  public void checkHistory() {
    history.checkLinearizable();
    Guarantees.of(servers()).ifPresent(Guarantees::checkLeadersNamed);
  }

  /**
   * Checks that the logs are trimmed if snapshots are enabled, and that no snapshot exists if not.
   */
  void checkSizes() throws InterruptedException {
    if (maxRaftState > 0) {
      checkLogsTrimmed();
    } else if (servers().snapshotSize() > 0) {
      CheckFailedError.fatal(
          "snapshot too large (%d), should not be used when maxraftstate = %d%s",
          servers().snapshotSize(), maxRaftState, DiskSizes.ofLargeSnapshots(servers(), 0));
    }
  }

  /**
   * Checks that no server's Raft state is far above the limit. The check is immediate, because a
   * log that is trimmed late is too long in the meantime. The exception is a server that may have
   * been stalled: it gets a moment to execute its backlog, which no snapshot can cover yet.
   */
  public void checkLogsTrimmed() throws InterruptedException {
    checkLogsTrimmed("");
  }

  /** Like {@link #checkLogsTrimmed()}, with a prefix for the failure message. */
  public void checkLogsTrimmed(String prefix) throws InterruptedException {
    boolean mayHaveStalled =
        cluster.isSimulated() ? cluster.holdsServersUp() : areLongLogsOnLaggingServers();
    for (int poll = 0; mayHaveStalled && poll < CATCH_UP_POLLS && !areLogsTrimmed(); poll++) {
      Thread.sleep(CATCH_UP_POLL_MS);
    }
    if (!areLogsTrimmed()) {
      CheckFailedError.fatal(
          "%slogs were not trimmed (%d > 8 * %d)%s",
          prefix,
          servers().raftStateSize(),
          maxRaftState,
          DiskSizes.ofLargeStates(servers(), 8 * maxRaftState));
    }
  }

  /** Whether every server with a long log is behind the others, as on a busy machine. */
  private boolean areLongLogsOnLaggingServers() {
    int maxApplied = servers().all().stream().mapToInt(servers()::applied).max().orElse(0);
    return servers().all().stream()
        .filter(server -> servers().raftStateSize(server) > 8 * maxRaftState)
        .allMatch(server -> servers().applied(server) < maxApplied);
  }

  private boolean areLogsTrimmed() {
    return servers().raftStateSize() <= 8 * maxRaftState;
  }
}
