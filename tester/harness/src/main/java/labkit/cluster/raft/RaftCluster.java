package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster;
import labkit.cluster.environment.OperationRecorder;
import labkit.cluster.guarantees.CommandText;
import labkit.cluster.raft.RaftService.SnapshotPlan;
import labkit.events.Act;
import labkit.events.Request;
import labkit.events.SubjectTracker;
import org.apiguardian.api.API;
import raft.RaftPeer;
import raft.RaftState;

/**
 * The cluster for a Lab 3 test: Raft peers that each run a simple service, and the checks on them.
 * A failed check ends the test. {@link AppliedLog} compares the commands that the servers apply.
 *
 * <p>Threading: any thread may run checks and start commands, but only one thread at a time may
 * crash or disconnect servers.
 */
@API(status = MAINTAINED)
public final class RaftCluster extends RaftServers implements AttackTarget, ScenarioSteps {

  /** A generous bound on the time that an election takes. The tests sleep for multiples of it. */
  public static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

  public static final int SNAPSHOT_INTERVAL = 10; // commands

  private static final int MAX_LEADER_POLLS = 10;
  private static final int MAX_COMMIT_POLLS = 30;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(4);

  public record Leading(int server, int term) {}

  /** A command that a server accepted as leader, with the term and index that it reported. */
  public record Started(int server, int term, int index) {}

  private RaftCluster(
      int size,
      Cluster.Net net,
      RaftPeer.Factory factory,
      SnapshotPlan snapshotPlan,
      IntFunction<Duration> commandDelay) {
    super(size, net, factory, snapshotPlan, commandDelay);
    Attacker.watch(this); // lets a rerun inject a fault where an invariant was violated
    network().longDelays(true); // a call to an unreachable server takes up to 7 s to fail
    servers().startAll();
  }

  /** Starts a cluster whose service takes no snapshots. */
  public RaftCluster(int size, Cluster.Net net, RaftPeer.Factory factory) {
    this(size, net, factory, (_, _) -> false, _ -> Duration.ZERO);
  }

  /** Starts a cluster whose service takes this long for each command, and takes no snapshots. */
  public static RaftCluster withBusyServices(
      int size, Cluster.Net net, RaftPeer.Factory factory, Duration commandDelay) {
    return new RaftCluster(size, net, factory, (_, _) -> false, _ -> commandDelay);
  }

  /** Starts a cluster whose service takes a snapshot every {@link #SNAPSHOT_INTERVAL} commands. */
  public static RaftCluster withSnapshots(int size, Cluster.Net net, RaftPeer.Factory factory) {
    return withSnapshots(size, net, factory, SNAPSHOT_INTERVAL);
  }

  public static RaftCluster withSnapshots(
      int size, Cluster.Net net, RaftPeer.Factory factory, int snapshotInterval) {
    return withServices(size, net, factory, snapshotInterval, _ -> true, _ -> Duration.ZERO);
  }

  /**
   * Like {@link #withSnapshots}, but the service can behave differently on each server.
   *
   * @param takesSnapshots whether a given server currently takes snapshots
   * @param commandDelay how long a given server takes to execute a command
   */
  public static RaftCluster withServices(
      int size,
      Cluster.Net net,
      RaftPeer.Factory factory,
      int interval,
      IntPredicate takesSnapshots,
      IntFunction<Duration> commandDelay) {
    return new RaftCluster(
        size,
        net,
        factory,
        (server, index) -> (index + 1) % interval == 0 && takesSnapshots.test(server),
        commandDelay);
  }

  /** Like {@link #withSnapshots}, but each server takes its snapshots at different indexes. */
  public static RaftCluster withStaggeredSnapshots(
      int size, Cluster.Net net, RaftPeer.Factory factory, int interval) {
    return withSlowService(size, net, factory, interval, 0, Duration.ZERO);
  }

  /** Like {@link #withStaggeredSnapshots}, but one server takes this long for each command. */
  public static RaftCluster withSlowService(
      int size,
      Cluster.Net net,
      RaftPeer.Factory factory,
      int interval,
      int slowServer,
      Duration commandDelay) {
    return new RaftCluster(
        size,
        net,
        factory,
        (server, index) -> (index + 1 + server) % interval == 0,
        server -> server == slowServer ? commandDelay : Duration.ZERO);
  }

  // ---- leaders and terms

  /**
   * Waits up to about 5 s for a connected server to be the leader, and returns the leader with the
   * highest term. Two leaders in the same term fail the test. Two leaders in different terms do
   * not, because the older one may not know yet that it has been deposed.
   */
  public int checkOneLeader() throws InterruptedException {
    return awaitOneLeader().server();
  }

  public Leading awaitOneLeader() throws InterruptedException {
    for (int poll = 0; poll < MAX_LEADER_POLLS; poll++) {
      Thread.sleep(450 + random().nextInt(100)); // as in MIT's Go tests
      NavigableMap<Integer, List<Integer>> leaders = connectedByTerm(RaftState::isLeader);
      leaders.forEach((term, termLeaders) -> {
        if (termLeaders.size() > 1) {
          throw CheckFailedError.unsafe("term %d has %d (>1) leaders", term, termLeaders.size());
        }
      });
      if (!leaders.isEmpty()) {
        int leader = leaders.lastEntry().getValue().getFirst();
        run().passed("one leader: S%d in term %d".formatted(leader, leaders.lastKey()));
        return new Leading(leader, leaders.lastKey());
      }
    }
    subjects().suspect(Act.DID_NOT_ELECT);
    throw CheckFailedError.fatal("expected one leader, got none");
  }

  private NavigableMap<Integer, List<Integer>> connectedByTerm(Predicate<RaftState> wanted) {
    NavigableMap<Integer, List<Integer>> byTerm = new TreeMap<>();
    for (int server : servers().connected()) {
      state(server)
          .filter(wanted)
          .ifPresent(
              state -> byTerm.computeIfAbsent(state.term(), _ -> new ArrayList<>()).add(server));
    }
    return byTerm;
  }

  public void checkNoLeader() {
    for (int server : servers().connected()) {
      if (state(server).filter(RaftState::isLeader).isPresent()) {
        subjects().suspect(Act.BECAME_LEADER, servers().id(server));
        throw CheckFailedError.fatal(
            "expected no leader among connected servers, but %d claims to be leader", server);
      }
    }
    run().passed("no leader among the connected servers");
  }

  /** Checks that the connected servers agree on the term, and returns it. */
  public int checkTerms() {
    NavigableMap<Integer, List<Integer>> byTerm = connectedByTerm(_ -> true);
    if (byTerm.size() > 1) {
      subjects()
          .suspect(Act.DID_NOT_ADOPT_TERM, servers().id(byTerm.firstEntry().getValue().getFirst()));
      throw CheckFailedError.fatal("servers disagree on term: %s (term=servers)", byTerm);
    }
    subjects().suspect(Act.CAMPAIGNED); // in case the test rejects the term
    run().passed("the servers agree on term " + byTerm.firstKey());
    return byTerm.firstKey();
  }

  /**
   * Checks that a server which rejected a command is no longer the leader. It may have stepped down
   * on its own, so no other server needs to have a higher term.
   */
  public void checkRefusal(Leading leading) {
    if (state(leading.server())
        .filter(state -> state.isLeader() && state.term() == leading.term())
        .isPresent()) {
      subjects().suspect(Act.REJECTED_COMMAND, servers().id(leading.server()));
      throw CheckFailedError.fatal(
          "server %d rejected a command, although it is still the leader of term %d",
          leading.server(), leading.term());
    }
  }

  // ---- agreement

  /**
   * Gives a command to a leader and waits up to two seconds for it to be applied, like one() in
   * MIT's Go tests. If the leader loses the command, this retries for up to 10 s, so the command
   * may be committed more than once.
   *
   * @param expectedServers how many servers must apply the command
   * @return the command's index
   */
  public int oneWithRetry(Object command, int expectedServers) throws InterruptedException {
    return one(command, expectedServers, /* retries= */ true);
  }

  /** Like {@link #oneWithRetry}, but the first leader to accept the command must not lose it. */
  public int one(Object command, int expectedServers) throws InterruptedException {
    return one(command, expectedServers, /* retries= */ false);
  }

  private int one(Object command, int expectedServers, boolean retries)
      throws InterruptedException {
    String shown = CommandText.describe(command);
    Agreement agreement = new Agreement(this, command, expectedServers);
    OperationRecorder.Running running =
        cluster().operations().call("one(" + shown + ")", Request.Simple.OTHER);
    Optional<Integer> index = retries ? agreement.tryUntilAgreed() : agreement.tryOnce();
    if (index.isEmpty()) {
      subjects().suspect(agreement.wasAccepted() ? Act.DID_NOT_AGREE : Act.DID_NOT_ACCEPT);
      throw CheckFailedError.fatal("one(%s) failed to reach agreement", shown);
    }
    running.done("index " + index.get());
    cluster().countOperation();
    return index.get();
  }

  /** How many servers have applied an index. Crashed servers count until they restart. */
  public int nCommitted(int index) {
    return appliedLog.countServersThatApplied(index);
  }

  /** Waits up to about 30 s for the given number of servers to apply the command at an index. */
  public Object awaitCommit(int index, int expectedServers) throws InterruptedException {
    return awaitCommitInTerm(index, expectedServers, Integer.MAX_VALUE).orElseThrow();
  }

  /** Like {@link #awaitCommit}, but returns empty in a later term, when the command may be lost. */
  public Optional<Object> awaitCommitInTerm(int index, int expectedServers, int term)
      throws InterruptedException {
    long pauseMs = 10;
    for (int poll = 0; poll < MAX_COMMIT_POLLS && nCommitted(index) < expectedServers; poll++) {
      Thread.sleep(pauseMs);
      pauseMs = Math.min(2 * pauseMs, 1280); // the same backoff as in MIT's Go tests
      if (servers().all().stream()
          .flatMap(server -> state(server).stream())
          .anyMatch(state -> state.term() > term)) {
        return Optional.empty();
      }
    }
    int servers = nCommitted(index);
    if (servers < expectedServers) {
      subjects().suspect(Act.DID_NOT_AGREE);
      throw CheckFailedError.fatal(
          "only %d servers committed at index %d; wanted %d", servers, index, expectedServers);
    }
    return Optional.of(appliedLog.command(index));
  }

  /** Blocks until this many servers have applied an index. Returns false on timeout. */
  public boolean isApplied(int index, int servers, Duration timeout) throws InterruptedException {
    for (long deadline = System.nanoTime() + timeout.toNanos(); System.nanoTime() < deadline; ) {
      if (nCommitted(index) >= servers) {
        return true;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return false;
  }

  /** A check that is about to fail uses this to tell the report where to start. */
  private SubjectTracker subjects() {
    return run().events().diagnosis().subjects();
  }

  // ---- AttackTarget: the workload for targeted fault injection

  @Override
  public void execute(int server, int commandCount, int replicaCount, Duration timeout)
      throws InterruptedException {
    Optional<Started> last = startSome(server, commandCount);
    if (last.isPresent()) {
      isApplied(last.get().index(), replicaCount, timeout); // waits; a timeout is not a failure
    }
  }

  @Override
  public void agree() throws InterruptedException {
    oneWithRetry(randomCommand(), size());
  }

  @Override
  public void agreeAmong(List<Integer> majority) throws InterruptedException {
    oneWithRetry(randomCommand(), majority.size());
  }
}
