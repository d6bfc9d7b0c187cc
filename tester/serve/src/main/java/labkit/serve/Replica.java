package labkit.serve;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import kvraft.KvClerk;
import kvraft.KvService;
import labrpc.ClientEnd;
import labrpc.hooks.Transport;
import raft.RaftPeer;

/** One replica: the solution's server and clerks, connected to a disk, to TCP and to HTTP. */
final class Replica implements Closeable {

  /**
   * The log size at which the solution should take a snapshot. A Raft that serializes its whole log
   * on every save needs it small, and a large store needs it large.
   */
  static final int MAX_RAFT_STATE = 256 * 1024;

  /**
   * The solution's two constructors.
   *
   * @param advice what to tell the user if the solution fails
   */
  record Solution(KvService.Factory servers, KvClerk.Factory clerks, String advice) {}

  private static final Duration FILE_CHECK_INTERVAL = Duration.ofSeconds(1);

  /** What to close, the most recently opened first. */
  private final Deque<Closeable> opened = new ArrayDeque<>();

  private Replica() {}

  /**
   * Starts a replica.
   *
   * @param onFailure stops the replica. It gets a {@link ServeException} if a write has failed, and
   *     otherwise what the solution has thrown.
   */
  static Replica start(
      Layout layout, int me, Solution solution, Storage storage, Consumer<Throwable> onFailure)
      throws ServeException {
    return start(layout, me, solution, storage, HttpApi.Limits.DEFAULT, onFailure);
  }

  static Replica start(
      Layout layout,
      int me,
      Solution solution,
      Storage storage,
      HttpApi.Limits limits,
      Consumer<Throwable> onFailure)
      throws ServeException {
    Replica replica = new Replica();
    ClusterData cluster = ClusterData.open(layout, storage);
    String networkId = cluster.networkId();
    replica.keep(DataFolder.lock(layout, me, storage));
    Listener rpcPort = replica.keep(new Listener(layout.peerAddress(me)));
    Listener httpPort = replica.keep(new Listener(layout.httpAddress(me)));
    Consumer<String> notes = note -> System.err.println("note: " + note);
    Disk disk = replica.keep(Disk.open(cluster, me, storage, notes, onFailure::accept));
    Deadlines deadlines = replica.keep(new Deadlines());
    watchFile(disk, deadlines);

    Handlers handlers = new Handlers(onFailure);
    List<Transport> transports = new ArrayList<>();
    for (int peer = 0; peer < layout.servers(); peer++) {
      transports.add(
          peer == me
              ? handlers
              : replica.keep(new PeerClient(layout, networkId, peer, disk, deadlines)));
    }
    List<ClientEnd> peers = transports.stream().map(ClientEnd::over).toList();
    KvService server = solution.servers().make(peers, me, disk.persister(), MAX_RAFT_STATE);
    replica.keep(server::kill);
    RaftPeer raft = server.raft();
    if (raft == null) {
      throw new IllegalStateException("KvServer.raft() returned null");
    }
    handlers.connect(server);

    Clerks clerks = new Clerks(solution.clerks(), transports, () -> raft.getState().term());
    Operations operations =
        new Operations(me, raft, new StoreLimit(disk.persister()), clerks, solution.advice());
    rpcPort.start("rpc", new PeerServer(networkId, me, handlers, disk));
    httpPort.start("http", new HttpApi(networkId, limits, operations, disk, deadlines, onFailure));
    return replica;
  }

  /** Lets an idle replica notice too that its data is gone. Ends when the deadlines are closed. */
  private static void watchFile(Disk disk, Deadlines deadlines) {
    disk.checkFile();
    deadlines.after(FILE_CHECK_INTERVAL, () -> watchFile(disk, deadlines));
  }

  private <T extends Closeable> T keep(T resource) {
    opened.push(resource);
    return resource;
  }

  /** Stops the replica without syncing. A replica in a process of its own is simply killed. */
  @Override
  public void close() throws IOException {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }
}
