package labkit.cluster.raft;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster;
import labkit.cluster.Expect;
import labkit.cluster.ProcessMode;
import labkit.cluster.ServerFactory;
import labkit.cluster.ServerGroup;
import labkit.cluster.ServerObserver;
import labkit.cluster.TestRun;
import labkit.cluster.guarantees.GuaranteeChecker;
import labkit.cluster.raft.RaftCluster.Started;
import labkit.cluster.raft.RaftService.SnapshotPlan;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.Plurals;
import labkit.events.Subject;
import labkit.events.SubjectTracker;
import labkit.processes.remote.ServerPrograms;
import labrpc.ClientEnd;
import labrpc.Network;
import labrpc.Service;
import raft.Persister;
import raft.RaftPeer;
import raft.RaftState;
import raft.StartResult;

/**
 * The servers of a {@link RaftCluster}, and a test's methods to control and query them. A query
 * treats a server as not running if it is paused, or crashes during the call.
 */
abstract class RaftServers implements ScenarioSteps {

  /** How long a call to an unreachable server can take, and so delay its retry. */
  private static final Duration LONGEST_FAILING_CALL = Duration.ofSeconds(7);

  private static final int SIZE_READINGS = 10;
  private static final Duration SIZE_READING_GAP = Duration.ofMillis(50);

  private final RaftPeer.Factory factory;
  private final SnapshotPlan snapshotPlan;
  private final IntFunction<Duration> commandDelay;
  private final AtomicReferenceArray<RaftService> services;

  /** The server that has accepted commands in each term. No other server may (§5.2). */
  private final ConcurrentMap<Integer, Integer> leaderOfTerm = new ConcurrentHashMap<>();

  private final Cluster cluster;
  private final ServerObserver observer;
  private final Optional<GuaranteeChecker> checker;
  final AppliedLog appliedLog;

  /** {@code commandDelay} gives the time that each server's service takes per command. */
  RaftServers(
      int size,
      Cluster.Net net,
      RaftPeer.Factory factory,
      SnapshotPlan snapshotPlan,
      IntFunction<Duration> commandDelay) {
    this.factory = ServerPrograms.servers(RaftPeer.Factory.class, factory, size);
    this.snapshotPlan = snapshotPlan;
    this.commandDelay = commandDelay;
    appliedLog = new AppliedLog(size);
    services = new AtomicReferenceArray<>(size);
    cluster = new Cluster(size, net, this::startServer);
    checker = Guarantees.watch(cluster).map(it -> it.checker);
    observer = cluster.servers().observer();
  }

  private ServerFactory.Replica startServer(List<ClientEnd> peers, int me, Persister disk) {
    RaftService service =
        new RaftService(
            factory,
            peers,
            me,
            disk,
            appliedLog,
            snapshotPlan,
            commandDelay.apply(me),
            snapshot ->
                checker.ifPresent(it -> it.onSnapshotTerm(me, snapshot.index(), snapshot.term())));
    services.set(me, service);
    RaftPeer raft = service.raft();
    return new ServerFactory.Replica(List.of(Service.of("Raft", raft)), raft, raft::kill);
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  public TestRun run() {
    return cluster.run();
  }

  public Integer randomCommand() {
    return random().nextInt(Integer.MAX_VALUE);
  }

  public Network network() {
    return cluster.network();
  }

  // ---- servers

  public int size() {
    return servers().size();
  }

  public ServerGroup servers() {
    return cluster.servers();
  }

  /** The server whose number is {@code places} higher, wrapping around at the end. */
  public int after(int server, int places) {
    return (server + places) % size();
  }

  private RaftPeer raft(int server) {
    return services.get(server).raft();
  }

  /** The state that a server's Raft reports, or empty if the server is not running. */
  public Optional<RaftState> state(int server) {
    Optional<RaftState> state = servers().ask(server, () -> nonNullState(server));
    state.ifPresent(
        now -> run().events().add(new Event.StateObserved(server, now.term(), now.isLeader())));
    return state;
  }

  private RaftState nonNullState(int server) {
    return CheckFailedError.answered(
        observer.readState(server, raft(server)), "getState() on server %d", server);
  }

  /** Whether a server is running and claims to be the leader. */
  public boolean leads(int server) {
    return state(server).filter(RaftState::isLeader).isPresent();
  }

  public int term(int server) {
    return state(server).orElseThrow().term();
  }

  /** The term of the last snapshot that a server's Raft delivered, or 0 if there was none. */
  public int termOfSnapshot(int server) {
    return services.get(server).termOfSnapshot();
  }

  /**
   * Makes a server's service snapshot everything that it has applied. Returns the snapshot's last
   * index (0 if nothing was applied), or empty if the server is not running.
   */
  public Optional<Integer> takeSnapshot(int server) {
    return call(server, "snapshot", () -> services.get(server).takeSnapshot());
  }

  /** The commands up to a server's last applied index, in order. */
  public List<Object> appliedBy(int server) {
    return appliedLog.commandsUpTo(appliedLog.lastApplied(server));
  }

  /** The persisted size that a server's Raft reports, or empty if the server is not running. */
  public Optional<Integer> persistBytes(int server) {
    return call(server, "persistBytes", () -> raft(server).persistBytes());
  }

  /**
   * Checks each connected server's persistBytes(). This retries, because Raft may persist something
   * between the two readings.
   */
  public void checkPersistBytes() throws InterruptedException {
    for (int server : servers().connected()) {
      Optional<Integer> said = persistBytes(server);
      int saved = servers().raftStateSize(server);
      for (int i = 1; i < SIZE_READINGS && said.orElse(saved) != saved; i++) {
        Thread.sleep(SIZE_READING_GAP);
        said = persistBytes(server);
        saved = servers().raftStateSize(server);
      }
      Expect.expect(
          said.orElse(saved) == saved,
          "persistBytes() on server %d returned %d, but its Raft state is %d bytes"
              + " (excluding the snapshot)",
          server,
          said.orElse(saved),
          saved);
    }
  }

  /** Calls a server's Raft in such a way that a report can start from this call. */
  private <T> Optional<T> call(int server, String method, Supplier<T> body) {
    return asSubject(server, method, () -> servers().ask(server, body));
  }

  private <T> Optional<T> asSubject(int server, String method, Supplier<Optional<T>> body) {
    SubjectTracker subjects = run().events().diagnosis().subjects();
    Subject.Call call = subjects.onCalled(Caller.server(server), method, Subject.Call.NO_OPERATION);
    Optional<T> result = body.get();
    result.ifPresent(_ -> subjects.onReturned(call));
    return result;
  }

  /** Lets a test of Part 3A or 3B restart servers, although they need not persist anything yet. */
  public void markPersistenceOptional() {
    run().events().markPersistenceOptional();
  }

  // ---- commands

  /** Starts a command on a server. Returns empty if the server is not running or not the leader. */
  public Optional<Started> start(int server, Object command) {
    appliedLog.recordSubmitted(command);
    checker.ifPresent(it -> it.onStartCalled(command));
    Optional<Runnable> onEnd = run().requirements().map(it -> it.onStartCalled(server));
    Optional<StartResult> answer = call(server, "start", () -> checkedStart(server, command));
    onEnd.ifPresent(Runnable::run);
    checker.ifPresent(it -> it.onStartEnded(server, command, answer));
    return answer
        .filter(StartResult::isLeader)
        .map(result -> new Started(server, result.term(), result.index()));
  }

  private StartResult checkedStart(int server, Object command) {
    StartResult result =
        CheckFailedError.answered(raft(server).start(command), "start() on server %d", server);
    if (!result.isLeader()) {
      return result;
    }
    if (result.index() < 1) {
      throw CheckFailedError.fatal(
          "start() on server %d returned index %d, but the first index is 1",
          server, result.index());
    }
    if (result.index() > appliedLog.submittedCount()) {
      throw CheckFailedError.fatal(
          "start() on server %d returned index %d, but only %s submitted",
          server,
          result.index(),
          Plurals.of(appliedLog.submittedCount(), "command was", "commands were"));
    }
    int knownLeader = leaderOfTerm.computeIfAbsent(result.term(), _ -> server);
    if (knownLeader != server) {
      throw CheckFailedError.unsafe(
          "start() on server %d accepted a command as the leader of term %d, but"
              + " server %d had already done so in that term",
          server, result.term(), knownLeader);
    }
    run().backtracking().onAccepted(result.index(), result.term());
    run().events().add(new Event.Accepted(server, result.index(), result.term()));
    return result;
  }

  /** Starts random commands on a server, and returns the last one that it accepted as leader. */
  public Optional<Started> startSome(int server, int count) {
    Optional<Started> last = Optional.empty();
    for (int i = 0; i < count; i++) {
      Optional<Started> started = start(server, randomCommand());
      last = started.isPresent() ? started : last;
    }
    return last;
  }

  /** Starts a command on every running server, connected or not. Several leaders may accept it. */
  public List<Started> startOnAll(Object command) {
    return startOnAll(() -> command);
  }

  /** Starts a different command on every running server, to expose conflicting leaders. */
  public List<Started> startOnAll(Supplier<Object> commands) {
    return servers().all().stream()
        .flatMap(server -> start(server, commands.get()).stream())
        .toList();
  }

  /** Kills the running servers, and checks that kill() is prompt and that they stop sending. */
  public void killAndCheckSilence() throws InterruptedException {
    servers().killAll();
    Thread.sleep(Requirement.SILENCE_AFTER_KILL.limit());
    int before = network().totalRpcs();
    Thread.sleep(LONGEST_FAILING_CALL);
    int requests = network().totalRpcs() - before;
    if (requests > 0) {
      String problem =
          "servers sent %s at least %s after kill(); a killed server must stop sending RPCs"
              .formatted(
                  requests == 1 ? "a request" : requests + " requests",
                  Requirement.SILENCE_AFTER_KILL.describeLimit());
      Expect.expect(Requirement.SILENCE_AFTER_KILL.isOnlyNoted(), "%s", problem);
      run().note(problem);
    }
  }

  /** Kills the running servers, and checks everything that {@link RaftPeer#kill} promises. */
  public void killAndCheckStopped() throws InterruptedException {
    List<Integer> running = servers().all().stream().filter(servers()::isRunning).toList();
    killAndCheckSilence();
    running.forEach(this::checkRefusesAfterKill);
    for (int server : running) {
      checkChannelClosed(server);
    }
  }

  /** Checks that a killed peer tolerates another kill() and rejects commands it cannot apply. */
  public void checkRefusesAfterKill(int server) {
    // These calls reach even a killed server, and return empty if its process has already exited.
    ServerGroup.askTheDead(() -> {
      raft(server).kill();
      return server; // unused, but the call must return a value
    });
    if (acceptsAfterKill(server)) {
      throw CheckFailedError.fatal(
          "server %d was killed, but its start() still accepted a command as leader", server);
    }
  }

  private boolean acceptsAfterKill(int server) {
    return asSubject(
            server, "start", () -> ServerGroup.askTheDead(() -> raft(server).start("too late")))
        .filter(StartResult::isLeader)
        .isPresent();
  }

  /** Checks that a service cannot block on a killed peer's channel. */
  public void checkChannelClosed(int server) throws InterruptedException {
    if (run().settings().processes().which() != ProcessMode.Which.NONE) {
      return; // the peer's end of the channel went away with its process
    }
    if (!returnsFromReceive(server)) {
      throw CheckFailedError.fatal(
          "server %d was killed, but receive() on its ApplyChannel still blocks; kill() must close the channel",
          server);
    }
  }

  private boolean returnsFromReceive(int server) throws InterruptedException {
    try {
      run().fork("receiver", services.get(server).channel()::receive).get(5, TimeUnit.SECONDS);
      return true;
    } catch (TimeoutException _) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }
}
