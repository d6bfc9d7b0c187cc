package labkit.labs.rsm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.raft.DiskSizes;
import labkit.cluster.raft.ScenarioSteps;
import labkit.labs.rsm.Counter.Inc;
import labkit.labs.rsm.Counter.IncRep;
import labkit.labs.rsm.Counter.Null;
import labkit.labs.rsm.Counter.NullRep;
import labkit.processes.remote.ServerPrograms;
import labrpc.ClientEnd;
import labrpc.Service;
import org.jspecify.annotations.Nullable;
import raft.Persister;
import raft.RaftPeer;
import raft.RaftState;
import rsm.RsmPeer;
import rsm.SubmitResult;
import rsm.SubmitResult.Done;

/** Three replicas of a {@link Counter}, for the RSM tests. */
public final class CounterCluster implements ScenarioSteps {

  public static final int SERVERS = 3;

  private static final long SUBMIT_LIMIT_MS = Requirement.EXECUTION.limit().toMillis(); // 10 s
  private static final long PAUSE_AFTER_ROUND_MS = 50;
  private static final int POLLS = 30;
  private static final long FIRST_POLL_MS = 10;
  private static final long LONGEST_POLL_MS = 1280;

  /** One incarnation of a replica. */
  private record Member(RsmPeer rsm, RaftPeer raft, Counter counter) {}

  private final RsmPeer.Factory factory;
  private final int maxRaftState;
  private final Cluster cluster;

  /** Indexed by server. A crashed server's last incarnation stays here until it restarts. */
  private final AtomicReferenceArray<@Nullable Member> members =
      new AtomicReferenceArray<>(SERVERS);

  private volatile int believedLeader;

  public CounterCluster(RsmPeer.Factory factory, int maxRaftState) {
    this.factory = ServerPrograms.servers(RsmPeer.Factory.class, factory, SERVERS);
    this.maxRaftState = maxRaftState;
    cluster = new Cluster(SERVERS, Net.RELIABLE, this::startReplica);
    cluster.servers().startAll();
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  private Replica startReplica(List<ClientEnd> peers, int me, Persister disk) {
    Counter counter = new Counter();
    RsmPeer rsm =
        CheckFailedError.answered(
            factory.make(peers, me, disk, maxRaftState, counter),
            "the Rsm factory for server %d",
            me);
    RaftPeer raft = CheckFailedError.answered(rsm.raft(), "raft() on server %d", me);
    members.set(me, new Member(rsm, raft, counter));
    return new Replica(List.of(Service.of("Raft", raft)), raft, rsm::kill);
  }

  // ---- operations

  /**
   * Submits an operation to the presumed leader, then to each other server in turn, until one
   * executes it.
   *
   * @param among the servers to try
   * @param submit submits the operation to one server
   * @return the result, or empty if no submit() returned Done within 10 s
   */
  private Optional<Done> submitAny(Collection<Integer> among, IntFunction<SubmitResult> submit)
      throws InterruptedException {
    long deadline = System.nanoTime() + SUBMIT_LIMIT_MS * 1_000_000;
    while (System.nanoTime() < deadline) {
      int first = believedLeader;
      for (int i = 0; i < SERVERS; i++) {
        int server = (first + i) % SERVERS;
        if (among.contains(server)
            && cluster.servers().isConnected(server)
            && submit.apply(server) instanceof Done done) {
          believedLeader = server;
          cluster.countOperation();
          return Optional.of(done);
        }
      }
      Thread.sleep(PAUSE_AFTER_ROUND_MS);
    }
    return Optional.empty();
  }

  /** Submits an operation to one server. */
  public SubmitResult submitTo(int server, Object req) {
    RecordedSubmit recorded = RecordedSubmit.call(cluster, server, req);
    SubmitResult result = cluster.servers().callAsService(server, () -> callSubmit(server, req));
    return recorded.returned(Optional.of(result)).orElseThrow();
  }

  /** Like {@link #submitTo}, but the call is lost if the server crashes meanwhile. */
  private SubmitResult submitUnlessCrashed(int server, Object req) {
    return RecordedSubmit.call(cluster, server, req)
        .returned(cluster.servers().ask(server, () -> callSubmit(server, req)))
        .orElseGet(SubmitResult.WrongLeader::new);
  }

  private SubmitResult callSubmit(int server, Object req) {
    return CheckFailedError.answered(
        member(server).rsm.submit(req), "submit(%s) to server %d", req, server);
  }

  /** Increments the counter, and returns its new value. */
  public int inc() throws InterruptedException {
    return inc(cluster.servers().all());
  }

  /** Like {@link #inc()}, but tries only the given servers. */
  public int inc(Collection<Integer> among) throws InterruptedException {
    Optional<Done> done = submitAny(among, server -> submitTo(server, new Inc()));
    if (done.isEmpty()) {
      CheckFailedError.fatal("no submit(Inc) returned Done within %d s", SUBMIT_LIMIT_MS / 1000);
    }
    Object reply = done.orElseThrow().value();
    return reply instanceof IncRep(int n) ? n : wrongReply("Inc", reply);
  }

  /** Submits an operation that does nothing, if any server will accept it. */
  private void submitNull() throws InterruptedException {
    Optional<Done> done =
        submitAny(cluster.servers().all(), server -> submitUnlessCrashed(server, new Null()));
    if (done.isPresent() && !(done.get().value() instanceof NullRep)) {
      wrongReply("Null", done.get().value());
    }
  }

  private static int wrongReply(String req, @Nullable Object reply) {
    throw CheckFailedError.fatal("%s", describeWrongReply(req, reply));
  }

  private static String describeWrongReply(String req, @Nullable Object reply) {
    return "submit(%s) returned Done(%s), which is not what doOp returned"
        .formatted(req, shown(reply));
  }

  /** Formats an object for a message, without calling toString() on a solution's own classes. */
  static String shown(@Nullable Object object) {
    return object == null || object instanceof String || isCounterType(object.getClass())
        ? String.valueOf(object)
        : "an object of " + object.getClass();
  }

  /** The object itself if it is one of the counter's records, or else a description of it. */
  static Object printable(@Nullable Object object) {
    return object != null && isCounterType(object.getClass()) ? object : shown(object);
  }

  private static boolean isCounterType(Class<?> type) {
    return type.getEnclosingClass() == Counter.class;
  }

  /**
   * The outcome of an increment.
   *
   * @param value the counter's new value, or 0 if it is unknown, in which case {@code wrong} says
   *     why
   */
  public record Increment(int value, String wrong) {}

  /**
   * Like {@link #inc()}, but leaves it to the caller to report a wrong result or a 10 s timeout.
   */
  public Increment tryInc() throws InterruptedException {
    Optional<Done> done = submitAny(cluster.servers().all(), server -> submitTo(server, new Inc()));
    if (done.isEmpty()) {
      return new Increment(
          0, "\nno submit(Inc) returned Done within %d s".formatted(SUBMIT_LIMIT_MS / 1000));
    }
    Object reply = done.get().value();
    return reply instanceof IncRep(int n)
        ? new Increment(n, "")
        : new Increment(0, "\n" + describeWrongReply("Inc", reply));
  }

  /** Increments the counter once on each of this many threads, and waits for all of them. */
  public void incConcurrently(int threads) throws InterruptedException, ExecutionException {
    inParallel(threads, _ -> this::inc).get();
  }

  /** Starts this many clients, each of which submits an operation that does nothing. */
  public Future<?> submitNullsInBackground(int threads) {
    return inParallel(
        threads,
        _ ->
            () -> {
              submitNull();
              return null;
            });
  }

  /**
   * Waits for clients to give up, which they do after 10 s. It does not matter if one never does,
   * because only a crash in the test's own JVM can leave it blocked, and a killed process would
   * not.
   */
  public void awaitGivingUp(Future<?> clients) throws InterruptedException, ExecutionException {
    boolean _ = isDoneWithin(clients, Duration.ofSeconds(11));
  }

  static boolean isDoneWithin(Future<?> clients, Duration limit)
      throws InterruptedException, ExecutionException {
    try {
      clients.get(limit.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException _) {
      return false;
    }
  }

  /**
   * Runs one task per thread, given the thread's number. The result completes when all are done.
   */
  Future<?> inParallel(int threads, IntFunction<Callable<?>> taskOf) {
    List<CompletableFuture<?>> all = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      all.add(inBackground("client-" + i, taskOf.apply(i)));
    }
    return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
  }

  /** The time since the run began. Unlike System.nanoTime(), reading it takes no simulated time. */
  long nowNanos() {
    return cluster.run().events().nowNanos();
  }

  // ---- servers

  /** The server that most recently executed a submitted operation. */
  public int leader() {
    return believedLeader;
  }

  /** Whether a server claims to be the leader. */
  public boolean leads(int server) {
    return state(server).isLeader();
  }

  private RaftState state(int server) {
    return CheckFailedError.answered(
        member(server).raft.getState(), "getState() on server %d", server);
  }

  // ---- checks

  /**
   * Checks the counter after the given number of concurrent increments. If a leader was deposed in
   * the meantime, some increments were resubmitted, and both copies may have been executed. That
   * cannot have happened if the cluster is still in its first term.
   */
  public void checkIncrements(int submits) throws InterruptedException {
    int most =
        cluster.servers().all().stream().mapToInt(i -> member(i).counter.value()).max().orElse(0);
    boolean isRepeated =
        most > submits && cluster.servers().all().stream().anyMatch(i -> state(i).term() > 1);
    checkCounter(isRepeated ? most : submits, SERVERS);
  }

  /** Waits until the given number of servers have this value, and fails on timeout. */
  public void checkCounter(int value, int servers) throws InterruptedException {
    long pauseMs = FIRST_POLL_MS;
    for (int poll = 0; poll < POLLS; poll++) {
      if (showing(value) >= servers) {
        cluster.run().passed("%d servers have the counter value %d".formatted(servers, value));
        return;
      }
      Thread.sleep(pauseMs);
      pauseMs = Math.min(2 * pauseMs, LONGEST_POLL_MS);
    }
    throw CheckFailedError.fatal(
        "expected the counter value %d on %d servers, but %s", value, servers, shown());
  }

  /** Checks that no server's Raft state is more than twice as large as maxRaftState. */
  public void checkLogsTrimmed() {
    int size = raftStateSize();
    if (size > 2 * maxRaftState) {
      throw new AssertionError(
          "logs were not trimmed (%d > 2 * %d)%s"
              .formatted(
                  size,
                  maxRaftState,
                  DiskSizes.ofLargeStates(cluster.servers(), 2 * maxRaftState)));
    }
  }

  private long showing(int value) {
    return cluster.servers().all().stream().filter(i -> member(i).counter.value() == value).count();
  }

  private String shown() {
    return cluster.servers().all().stream()
        .map(i -> "server %d has %s".formatted(i, member(i).counter.describe()))
        .collect(Collectors.joining(", "));
  }

  private Member member(int server) {
    Member member = members.get(server);
    if (member == null) {
      throw new IllegalStateException("server " + server + " was never started");
    }
    return member;
  }
}
