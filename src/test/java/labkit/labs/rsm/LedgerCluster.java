package labkit.labs.rsm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.Await;
import labkit.cluster.environment.CalmPeriod;
import labkit.cluster.raft.AttackTarget;
import labkit.cluster.raft.Attacker;
import labkit.cluster.raft.Guarantees;
import labkit.cluster.raft.Stalls;
import labkit.labs.rsm.Ledger.Added;
import labkit.labs.rsm.Ledger.LedgerAdd;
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
 * Replicas of a {@link Ledger}, three by default. Every submit() result is checked: it must belong
 * to the caller's own operation, and that operation must be ordered after every operation that
 * completed before the call began.
 */
public final class LedgerCluster implements AttackTarget {

  public static final int SERVERS = 3;

  /** How long calls may block, and replicas may lag, after all faults end, as stated in lab4.md. */
  private static final Duration RETURN_DEADLINE = Duration.ofSeconds(5);

  private static final Duration ELECTION = Duration.ofSeconds(10);
  private static final Duration RIGGED_ELECTION = Duration.ofSeconds(4);
  private static final int MAX_LEADERS = 5;
  private static final long ROLE_CHANGE_NANOS = 100_000_000;

  private record Member(RsmPeer rsm, RaftPeer raft, Ledger ledger) {}

  /** A submit() call that has not returned. */
  private record Waiting(
      int number,
      int server,
      CompletableFuture<Optional<SubmitResult>> result,
      Aftermath aftermath) {}

  /** What is known about a call once it has returned. It is set before the call's result. */
  private static final class Aftermath {
    Duration duration = Duration.ZERO;

    /** Runs once the return is recorded, so that a failure's report shows it. */
    Runnable check = () -> {};
  }

  private final RsmPeer.Factory factory;
  private final int maxRaftState;
  private final Ledger.Book book = new Ledger.Book();
  private final AtomicReferenceArray<Member> members;
  private final Cluster cluster;
  private final RefusalChecks refusalChecks = new RefusalChecks(this);
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicInteger lastAnswered = new AtomicInteger();
  private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

  /** The replicas on which {@link #kill} has been called. */
  private final Queue<Member> killed = new ConcurrentLinkedQueue<>();

  /** Set before the first submit. */
  private boolean checksRefusals;

  public LedgerCluster(RsmPeer.Factory factory, int maxRaftState, String title) {
    this(factory, SERVERS, maxRaftState, title);
  }

  public LedgerCluster(RsmPeer.Factory factory, int servers, int maxRaftState, String title) {
    this.factory = ServerPrograms.servers(RsmPeer.Factory.class, factory, servers);
    this.maxRaftState = maxRaftState;
    members = new AtomicReferenceArray<>(servers);
    cluster = new Cluster(servers, Net.RELIABLE, this::startReplica);
    Guarantees.watch(cluster).ifPresent(it -> it.setMaxRaftState(maxRaftState));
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

  public Random random() {
    return cluster.run().random();
  }

  /** All servers except the given ones, in random order. */
  public List<Integer> allBut(Integer... some) {
    List<Integer> others = new ArrayList<>(servers().all());
    others.removeAll(List.of(some));
    Collections.shuffle(others, random());
    return others;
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
    BooleanSupplier isFound =
        () -> {
          int newest = newestTerm();
          Optional<Integer> found =
              servers().connected().stream()
                  .filter(server -> term(server) == newest && isLeader(server))
                  .findFirst();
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

  /**
   * Makes a server the leader by cutting every link that is not its own. Returns false on timeout.
   */
  public boolean makeLeader(int server) throws InterruptedException {
    servers().star(server, allBut(server));
    return Await.until(RIGGED_ELECTION, () -> isLeader(server));
  }

  // ---- submits

  /** Submits an operation to a server without waiting for the result. */
  public int submit(int server) {
    int number = numbers.incrementAndGet();
    int answeredBefore = lastAnswered.get();
    RecordedSubmit recorded = RecordedSubmit.call(cluster, server, new LedgerAdd(number));
    Aftermath aftermath = new Aftermath();
    CompletableFuture<Optional<SubmitResult>> result =
        cluster
            .run()
            .fork(
                "submit-" + number,
                () -> {
                  Duration start = book.now();
                  Optional<SubmitResult> outcome =
                      servers()
                          .ask(
                              server,
                              () ->
                                  checksRefusals
                                      ? submitAndCheckRefusal(server, number, aftermath)
                                      : submitTo(server, number));
                  aftermath.duration = book.now().minus(start);
                  Optional<SubmitResult> returned = recorded.returned(outcome);
                  aftermath.check.run();
                  return returned.map(answer -> checked(answer, server, number, answeredBefore));
                });
    waiting.add(new Waiting(number, server, result, aftermath));
    return number;
  }

  /** Submits an operation to a server that has been shut down. This call must return too. */
  public void submitAfterKill(int server) {
    int number = numbers.incrementAndGet();
    waiting.add(
        new Waiting(
            number,
            server,
            cluster
                .run()
                .fork(
                    "submit-" + number,
                    () -> ServerGroup.askTheDead(() -> submitTo(server, number))),
            new Aftermath()));
  }

  /** Runs on a thread of the server's current incarnation, so it reaches that incarnation's Rsm. */
  private SubmitResult submitTo(int server, int number) {
    return CheckFailedError.answered(
        members.get(server).rsm.submit(new LedgerAdd(number)),
        "submit(%d) to server %d",
        number,
        server);
  }

  /** From now on, judges each WrongLeader from a leader; see {@link RefusalChecks}. */
  public void checkRefusals() {
    checksRefusals = true;
  }

  /** Completes {@link #checkRefusals}. Call it once all faults have ended. */
  public void checkForLostResults() throws InterruptedException {
    refusalChecks.resolveDoubt();
  }

  private SubmitResult submitAndCheckRefusal(int server, int number, Aftermath aftermath) {
    Member member = members.get(server);
    if (killed.contains(member)) {
      return submitTo(server, number); // getState() is meaningless now
    }
    RaftState before = member.raft.getState();
    Duration start = book.now();
    SubmitResult answer = submitTo(server, number);
    if (before.isLeader() && !(answer instanceof Done)) {
      Duration end = book.now();
      Optional<Duration> sinceStall = Stalls.timeSinceLast();
      // An event loop may publish its new role just after it has released the waiting calls.
      LockSupport.parkNanos(ROLE_CHANGE_NANOS);
      if (!killed.contains(member)
          && before.equals(member.raft.getState())
          && !killed.contains(member)) {
        Refusal refusal = new Refusal(number, server, before.term(), end.minus(start));
        Optional<Duration> sinceExecution =
            member.ledger.executionTime(number).map(end::minus).filter(it -> !it.isNegative());
        aftermath.check = () -> refusalChecks.judge(refusal, sinceExecution, sinceStall);
      }
    }
    return answer;
  }

  /** Disconnects a server and calls kill() in the background. No thread is interrupted. */
  public void kill(int server) {
    Member member = members.get(server);
    killed.add(member);
    Guarantees.of(servers()).ifPresent(it -> it.onKill(server));
    servers().disconnect(server);
    var _ =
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
  }

  public void restartKilled() {
    for (int server : servers().all()) {
      if (killed.contains(members.get(server))) {
        servers().crash(server);
        servers().start(server);
      }
    }
  }

  /** Names a submit() call on this server that has not returned, if there is one. */
  public Optional<String> describePendingCall(int server) {
    return waiting.stream()
        .filter(submit -> submit.server == server && !submit.result.isDone())
        .findFirst()
        .map(submit -> "submit(%d) to server %d has not returned".formatted(submit.number, server));
  }

  /** Explains why a server may have mistaken this operation for the one it was waiting for. */
  private String explainMixUp(int number, int server) {
    return waiting.stream()
        .filter(submit -> submit.number == number)
        .findFirst()
        .map(submit ->
            submit.server == server
                ? ", which was submitted to the same server; does submit() check an ID that is"
                    + " unique across calls, terms and restarts?"
                : ", which was submitted to server %d; does submit() check an ID that is unique across servers?"
                    .formatted(submit.server))
        .orElse("");
  }

  private SubmitResult checked(SubmitResult answer, int server, int number, int answeredBefore) {
    if (answer instanceof Done(Object value)) {
      if (!(value instanceof Added(int operationNumber, int place))) {
        throw CheckFailedError.fatal(
            "submit(%d) to server %d did not return the result of doOp", number, server);
      }
      if (operationNumber != number) {
        throw CheckFailedError.unsafe(
            "submit(%d) to server %d returned the result of operation %d%s",
            number, server, operationNumber, explainMixUp(operationNumber, server));
      }
      if (book.placeOf(number) != place) {
        throw CheckFailedError.unsafe(
            "submit(%d) to server %d reported that its operation was executed at"
                + " position %d, but a different operation was executed there",
            number, server, place);
      }
      if (place <= answeredBefore) {
        throw CheckFailedError.unsafe(
            "submit(%d) to server %d was executed at position %d, although the"
                + " operation at position %d had completed before this call began",
            number, server, place, answeredBefore);
      }
      lastAnswered.accumulateAndGet(place, Math::max);
      cluster.countOperation();
    }
    return answer;
  }

  /** Keeps submitting until an operation is executed. */
  public void submitUntilDone() throws InterruptedException {
    for (long limit = System.nanoTime() + ELECTION.toNanos(); System.nanoTime() < limit; ) {
      int server = awaitLeader();
      Waiting submit = last(submit(server));
      if (returns(submit, ELECTION) && submit.result.join().orElse(null) instanceof Done) {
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

  private Waiting last(int number) {
    return waiting.stream().filter(submit -> submit.number == number).findFirst().orElseThrow();
  }

  private boolean returns(Waiting submit, Duration time) throws InterruptedException {
    return Await.byDeadline(cluster, time, submit.result::isDone);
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
    Waiting submit = last(number);
    return submit.result.isDone() ? submit.result.join() : Optional.empty();
  }

  /** How long a submit() call took, once {@link #answerOf} has its result. */
  Duration durationOf(int number) {
    return last(number).aftermath.duration;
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

  /** With all servers connected, checks that every submit() call returns soon, with any result. */
  public void checkAllReturn() throws InterruptedException {
    for (Waiting submit : waiting) {
      if (!returns(submit, RETURN_DEADLINE)) {
        CheckFailedError.fatal(
            "submit(%d) to server %d still has not returned %d s after %s; %s",
            submit.number,
            submit.server,
            RETURN_DEADLINE.toSeconds(),
            servers().isRunning(submit.server)
                ? "all servers were reconnected"
                : "that server was killed",
            isExecuted(submit.number)
                ? "the operation was executed"
                : "the operation was not executed");
      }
    }
    waiting.clear();
  }

  private boolean allHave(int operations) {
    return servers().all().stream().allMatch(i -> members.get(i).ledger.size() == operations);
  }

  /** Heals all faults, and checks that the service recovers. */
  @Override
  public void agree() throws InterruptedException {
    servers().all().stream()
        .filter(server -> !servers().isRunning(server))
        .forEach(servers()::start);
    servers().connectAll();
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
    boolean agree = Await.until(RETURN_DEADLINE, () -> allHave(book.size()));
    if (!agree && newestTerm() == term) {
      throw CheckFailedError.fatal(
          "%d operations were executed, but 5 s later %s",
          book.size(),
          servers().all().stream()
              .map(i -> "server %d had executed %d".formatted(i, members.get(i).ledger.size()))
              .collect(Collectors.joining(", ")));
    }
    return agree;
  }
}
