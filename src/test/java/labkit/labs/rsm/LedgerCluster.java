package labkit.labs.rsm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.clients.Await;
import labkit.cluster.environment.CalmPeriod;
import labkit.cluster.raft.AttackTarget;
import labkit.cluster.raft.Attacker;
import labkit.cluster.raft.DiskSizes;
import labkit.cluster.raft.Guarantees;
import labkit.cluster.raft.HighTerms;
import labkit.cluster.raft.ScenarioSteps;
import labkit.labs.rsm.LedgerSubmits.Waiting;
import labkit.processes.remote.ServerPrograms;
import labrpc.ClientEnd;
import labrpc.Service;
import raft.Persister;
import raft.RaftPeer;
import raft.RaftState;
import rsm.RsmPeer;
import rsm.SubmitResult;
import rsm.SubmitResult.Done;

/**
 * Replicas of a {@link Ledger}, three by default. {@link LedgerSubmits} checks the result of every
 * submit() call.
 */
public final class LedgerCluster implements AttackTarget, ScenarioSteps {

  public static final int SERVERS = 3;

  private static final Duration ELECTION = Requirement.EXECUTION.limit(); // 10 s
  private static final Duration RIGGED_ELECTION = Duration.ofSeconds(4);
  private static final Duration KILL_LIMIT = Duration.ofSeconds(2);
  private static final int MAX_LEADERS = 5;
  private static final int MAX_BACKLOG = 100;

  /** The Raft state may reach this many times maxRaftState. */
  private static final int MAX_OVERSHOOT = 2;

  /** A search starts several threads on each server, which is too costly to do every 2 ms. */
  private static final int POLLS_PER_LEADER_SEARCH = 10;

  /** One incarnation of a server. */
  record Member(RsmPeer rsm, RaftPeer raft, Ledger ledger) {}

  private final RsmPeer.Factory factory;
  private int maxRaftState;
  private final Ledger.Book book = new Ledger.Book();
  private final AtomicReferenceArray<Member> members;
  private final Cluster cluster;
  private final RefusalChecks refusalChecks = new RefusalChecks(this);
  private final LedgerSubmits submits = new LedgerSubmits(this, book, refusalChecks);

  /** The replicas on which {@link #kill} has been called. */
  private final Queue<Member> killed = new ConcurrentLinkedQueue<>();

  /** The latest call to each server's kill(). */
  private final Map<Integer, Future<?>> killCalls = new TreeMap<>();

  public LedgerCluster(RsmPeer.Factory factory, int maxRaftState, String title) {
    this(factory, SERVERS, maxRaftState, title);
  }

  public LedgerCluster(RsmPeer.Factory factory, int servers, int maxRaftState, String title) {
    this.factory = ServerPrograms.servers(RsmPeer.Factory.class, factory, servers);
    this.maxRaftState = maxRaftState;
    members = new AtomicReferenceArray<>(servers);
    cluster = new Cluster(servers, Net.RELIABLE, this::startReplica);
    Guarantees.watch(cluster).ifPresent(it -> it.setMaxRaftState(maxRaftState, MAX_OVERSHOOT));
    Attacker.watch(this);
    cluster.servers().startAll();
    cluster.begin(title);
  }

  private Replica startReplica(List<ClientEnd> peers, int me, Persister disk) {
    Ledger ledger = new Ledger(me, book);
    RsmPeer rsm =
        CheckFailedError.answered(
            factory.make(peers, me, disk, maxRaftState, ledger),
            "the Rsm factory for server %d",
            me);
    RaftPeer raft = CheckFailedError.answered(rsm.raft(), "raft() on server %d", me);
    members.set(me, new Member(rsm, raft, ledger));
    return new Replica(List.of(Service.of("Raft", raft)), raft, rsm::kill);
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  Member member(int server) {
    return members.get(server);
  }

  boolean isKilled(Member member) {
    return killed.contains(member);
  }

  /** All servers except the given ones, in random order. */
  public List<Integer> allBut(Integer... some) {
    List<Integer> others = new ArrayList<>(servers().all());
    others.removeAll(List.of(some));
    Collections.shuffle(others, random());
    return others;
  }

  /** A random server other than this one. */
  public int anyBut(int server) {
    return allBut(server).getFirst();
  }

  /** Restarts the servers that are not running. */
  public void restartCrashed() {
    allServers().stream().filter(server -> !isRunning(server)).forEach(servers()::start);
  }

  // ---- leaders

  @Override
  public Optional<RaftState> state(int server) {
    return servers().ask(server, () -> members.get(server).raft.getState());
  }

  boolean isLeader(int server) {
    return state(server).filter(RaftState::isLeader).isPresent();
  }

  int term(int server) {
    return state(server).map(RaftState::term).orElse(0);
  }

  /**
   * The highest term among the connected servers. Disconnected servers may be many terms ahead,
   * because they keep starting elections.
   */
  public int newestTerm() {
    return servers().connected().stream().mapToInt(this::term).max().orElse(0);
  }

  /** Waits until a connected server is the leader of the highest term. */
  public int awaitLeader() throws InterruptedException {
    AtomicInteger leader = new AtomicInteger();
    int[] polls = {0};
    BooleanSupplier isFound =
        () -> {
          Optional<Integer> found =
              polls[0]++ % POLLS_PER_LEADER_SEARCH == 0 ? findLeader() : Optional.empty();
          found.ifPresent(leader::set);
          return found.isPresent();
        };
    if (!Await.byDeadline(cluster, ELECTION, isFound)) {
      throw CheckFailedError.fatal(
          "no leader was elected within %d s, although a majority is connected",
          ELECTION.toSeconds());
    }
    return leader.get();
  }

  private Optional<Integer> findLeader() {
    int newest = newestTerm();
    return servers().connected().stream()
        .filter(server -> term(server) == newest && isLeader(server))
        .findFirst();
  }

  /**
   * Makes a server the leader by cutting every link that is not its own. Returns false on timeout.
   */
  public boolean makeLeader(int server) throws InterruptedException {
    servers().star(server, allBut(server));
    return Await.until(RIGGED_ELECTION, () -> isLeader(server));
  }

  // ---- submits

  /** Submits an operation to a server without waiting for the result. Returns its number. */
  public int submit(int server) {
    return submits.submit(server, Supplier::get);
  }

  /** Submits this many operations to a server at once. */
  public void submitMany(int server, int count) {
    for (int i = 0; i < count; i++) {
      submit(server);
    }
  }

  /**
   * Like {@link #submit}, except to a leader with a long backlog, because the lab demands no
   * throughput.
   */
  public void submitUnlessBusy(int server) {
    if (submits.countPendingCalls(server) < MAX_BACKLOG
        || isKilled(member(server))
        || !isLeader(server)) {
      submit(server);
    }
  }

  /**
   * The same as {@link #submit}, for a test that needs the calling thread. Not after {@link
   * #checkRefusals}.
   */
  void submitWithin(int server, Function<Supplier<SubmitResult>, SubmitResult> wrapper) {
    submits.submit(server, wrapper);
  }

  /** Submits an operation to each server after {@link #killAll}. These calls must return too. */
  public void submitToAllAfterKill() {
    allServers().forEach(submits::submitAfterKill);
  }

  /** From now on, judges each WrongLeader from a leader; see {@link RefusalChecks}. */
  public void checkRefusals() {
    submits.checkRefusals();
  }

  /**
   * Extends {@link #checkRefusals} with a note if a deposed leader drops a result. Call it only if
   * no server will be paused: the threads of one that resumes race, and any Rsm may lose that race.
   */
  public void noteLateLosses() {
    submits.noteLateLosses();
  }

  /** Completes {@link #checkRefusals}. Call it once all faults have ended. */
  public void checkForLostResults() throws InterruptedException {
    refusalChecks.resolveDoubt();
  }

  /** Disconnects a server and calls kill() in the background. No thread is interrupted. */
  public void kill(int server) {
    Member member = members.get(server);
    killed.add(member);
    Guarantees.of(servers()).ifPresent(it -> it.onKill(server));
    servers().disconnect(server);
    Future<?> call =
        cluster
            .run()
            .fork(
                "kill",
                () ->
                    servers()
                        .ask(
                            server,
                            () -> {
                              member.rsm.kill();
                              return member;
                            }));
    killCalls.put(server, call);
  }

  /** Gives another maxRaftState to the servers that start from now on. */
  public void changeMaxRaftState(int bytes) {
    maxRaftState = bytes;
    Guarantees.of(servers()).ifPresent(it -> it.changeMaxRaftState(bytes));
  }

  /** Crashes all servers, and restarts them with another maxRaftState. */
  public void restartWithLimit(int bytes) {
    servers().crashAll();
    changeMaxRaftState(bytes);
    servers().startAll();
  }

  /** Call this once no thread is stalled, because it also checks that kill() returns. */
  public void restartKilled() throws InterruptedException {
    for (int server : servers().all()) {
      if (killed.contains(members.get(server))) {
        Future<?> call = killCalls.get(server);
        if (call != null && !call.isDone() && !Await.until(KILL_LIMIT, call::isDone)) {
          throw CheckFailedError.fatal(
              "kill() on server %d has not returned after %d s", server, KILL_LIMIT.toSeconds());
        }
        servers().crash(server);
        servers().start(server);
      }
    }
  }

  /** Names a submit() call on this server that has not returned, if there is one. */
  public Optional<String> describePendingCall(int server) {
    return submits.describePendingCall(server);
  }

  /** Keeps submitting until an operation is executed. */
  public void submitUntilDone() throws InterruptedException {
    for (long limit = System.nanoTime() + ELECTION.toNanos(); System.nanoTime() < limit; ) {
      Waiting submit = submits.last(submit(awaitLeader()));
      if (submits.returns(submit, ELECTION)
          && submit.result().join().orElse(null) instanceof Done) {
        return;
      }
    }
    throw CheckFailedError.fatal(
        "no submit() returned Done within %d s, although a majority is connected",
        ELECTION.toSeconds());
  }

  @Override
  public void execute(int server, int commands, int servers, Duration time)
      throws InterruptedException {
    int last = 0;
    for (int i = 0; i < commands; i++) {
      last = submit(server);
    }
    int awaited = last;
    Await.until(time, () -> isExecuted(awaited));
  }

  /** Does submit() keep waiting while its server is the leader, even with no majority reachable? */
  public void checkPatience(Duration patience) throws InterruptedException {
    int leader = awaitLeader();
    allBut(leader).forEach(servers()::disconnect);
    refusalChecks.checkPatience(leader, patience);
    servers().connectAll();
    checkAllReturn();
  }

  /** The result of a submit() call, or empty if it has not returned or its server has crashed. */
  public Optional<SubmitResult> answerOf(int number) {
    return submits.answerOf(number);
  }

  /** How long a submit() call took, once {@link #answerOf} has its result. */
  Duration durationOf(int number) {
    return submits.durationOf(number);
  }

  /** The operations that a server has executed since it started, or restored from a snapshot. */
  public List<Integer> executedBy(int server) {
    return members.get(server).ledger.numbers();
  }

  /** Makes the service slow in doOp and snapshot from now on. */
  public void slowDownService() {
    book.slowDown();
  }

  public boolean isExecuted(int number) {
    return book.placeOf(number) > 0;
  }

  /** Waits until all of these operations have been executed. Returns false on timeout. */
  public boolean awaitExecution(List<Integer> numbers, Duration limit) throws InterruptedException {
    return Await.until(limit, () -> numbers.stream().allMatch(this::isExecuted));
  }

  /** Waits until a submit() call has returned, with any result. Returns false on timeout. */
  public boolean awaitReturn(int number, Duration limit) throws InterruptedException {
    return Await.until(limit, () -> answerOf(number).isPresent());
  }

  /** Makes elections fail until the term exceeds 127. Returns false if it does not get that far. */
  public boolean reachHighTerms() throws InterruptedException {
    return HighTerms.reach(servers(), this::newestTerm);
  }

  /** Checks that every server's Raft state soon shrinks to twice maxRaftState or less. */
  public void checkLogsTrimmed() throws InterruptedException {
    int limit = MAX_OVERSHOOT * maxRaftState;
    if (!Await.until(Duration.ofSeconds(5), () -> raftStateSize() <= limit)) {
      CheckFailedError.fatal(
          "logs were not trimmed (%d > 2 * %d)%s",
          raftStateSize(), maxRaftState, DiskSizes.ofLargeStates(servers(), limit));
    }
  }

  /** With all servers connected, checks that every submit() call returns soon, with any result. */
  public void checkAllReturn() throws InterruptedException {
    submits.checkAllReturn();
  }

  private boolean allHave(int operations) {
    return servers().all().stream().allMatch(i -> members.get(i).ledger.size() == operations);
  }

  /** Heals all faults, and checks that the service recovers. */
  @Override
  public void agree() throws InterruptedException {
    restartCrashed();
    connectAll();
    try (CalmPeriod _ = CalmPeriod.begin()) {
      for (int tries = 1; !agreeInOneTerm(); tries++) {
        if (tries == MAX_LEADERS) {
          throw CheckFailedError.fatal(
              "the leader changed %d times, although all servers are running and connected", tries);
        }
      }
    }
  }

  /**
   * Whether all replicas agree after one more operation.
   *
   * <p>If they do not, the leader must have changed in the meantime. A new leader may hold the last
   * operations without being allowed to commit them until it has an entry from its own term
   * (§5.4.2).
   */
  private boolean agreeInOneTerm() throws InterruptedException {
    int term = newestTerm();
    submitUntilDone();
    checkAllReturn();
    // REPLICAS_EXECUTE is 5 s by default.
    boolean agree = Await.until(Requirement.REPLICAS_EXECUTE.limit(), () -> allHave(book.size()));
    if (!agree && newestTerm() == term) {
      throw CheckFailedError.fatal(
          "expected every replica to execute all %d operations within %s, but %s",
          book.size(),
          Requirement.REPLICAS_EXECUTE.describeLimit(),
          servers().all().stream()
              .map(i -> "server %d had executed %d".formatted(i, members.get(i).ledger.size()))
              .collect(Collectors.joining(", ")));
    }
    return agree;
  }
}
