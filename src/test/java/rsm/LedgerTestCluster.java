package rsm;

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
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import labkit.cluster.CalmPeriod;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.Await;
import labkit.cluster.raft.AttackTarget;
import labkit.cluster.raft.Attacker;
import labkit.processes.remote.ServerPrograms;
import labrpc.ClientEnd;
import labrpc.Service;
import raft.Persister;
import raft.RaftPeer;
import raft.RaftState;
import rsm.LedgerTestService.Added;
import rsm.LedgerTestService.LedgerAdd;
import rsm.SubmitResult.Done;

/**
 * Three replicas of a {@link LedgerTestService}. Every answer of a submit is checked: it must be
 * that of its own operation, and all that was answered before the submit began must come before it.
 */
final class LedgerTestCluster implements AttackTarget {

  static final int SERVERS = 3;

  /** How long submits may wait and replicas may lag after all faults end; lab4.md states it. */
  private static final Duration RETURNS_WITHIN = Duration.ofSeconds(5);

  private static final Duration ELECTION = Duration.ofSeconds(10);
  private static final Duration RIGGED_ELECTION = Duration.ofSeconds(4);
  private static final int MOST_LEADERS = 5;

  private record Member(RsmPeer rsm, RaftPeer raft, LedgerTestService ledger) {}

  /** A submit that has not returned. */
  private record Waiting(
      int number, int server, CompletableFuture<Optional<SubmitResult>> result) {}

  private final RsmPeer.Factory factory;
  private final int maxRaftState;
  private final LedgerTestService.Book book = new LedgerTestService.Book();
  private final AtomicReferenceArray<Member> members;
  private final Cluster cluster;
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicInteger lastAnswered = new AtomicInteger();
  private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

  LedgerTestCluster(RsmPeer.Factory factory, int maxRaftState, String title) {
    this(factory, SERVERS, maxRaftState, title);
  }

  LedgerTestCluster(RsmPeer.Factory factory, int servers, int maxRaftState, String title) {
    this.factory = ServerPrograms.servers(RsmPeer.Factory.class, factory, servers);
    this.maxRaftState = maxRaftState;
    members = new AtomicReferenceArray<>(servers);
    cluster = new Cluster(servers, Net.RELIABLE, this::startReplica);
    Attacker.watch(this);
    cluster.servers().startAll();
    cluster.begin(title);
  }

  private Replica startReplica(List<ClientEnd> peers, int me, Persister disk) {
    LedgerTestService ledger = new LedgerTestService(me, book);
    RsmPeer rsm =
        CheckFailedError.answered(
            factory.make(peers, me, disk, maxRaftState, ledger), "making the Rsm of server %d", me);
    RaftPeer raft = CheckFailedError.answered(rsm.raft(), "raft() of server %d", me);
    members.set(me, new Member(rsm, raft, ledger));
    return new Replica(List.of(Service.of("Raft", raft)), raft, rsm::kill);
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  Random random() {
    return cluster.run().random();
  }

  /** All servers but these, in any order. */
  List<Integer> allBut(Integer... some) {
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
   * The newest term of the servers that are connected. Those that are cut off may be ahead by many
   * terms, in which they have tried to get elected.
   */
  int newestTerm() {
    return servers().connected().stream().mapToInt(this::term).max().orElse(0);
  }

  /** Waits until the newest term has a leader that is connected. */
  int awaitLeader() throws InterruptedException {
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
          "no leader within %d s, though a majority is connected", ELECTION.toSeconds());
    }
    return leader.get();
  }

  /** Makes a server the leader: only it reaches the others. Whether it leads in time. */
  boolean makeLeader(int server) throws InterruptedException {
    servers().star(server, allBut(server));
    return Await.until(RIGGED_ELECTION, () -> isLeader(server));
  }

  // ---- submits

  /** Submits an operation to a server, and does not wait for the answer. */
  int submit(int server) {
    int number = numbers.incrementAndGet();
    int answeredBefore = lastAnswered.get();
    CompletableFuture<Optional<SubmitResult>> result =
        cluster
            .run()
            .fork(
                "submit-" + number,
                () ->
                    servers()
                        .ask(server, () -> submitTo(server, number))
                        .map(answer -> checked(answer, server, number, answeredBefore)));
    waiting.add(new Waiting(number, server, result));
    return number;
  }

  /** Submits an operation to a server that was shut down: it must return, too. */
  void submitAfterKill(int server) {
    int number = numbers.incrementAndGet();
    waiting.add(
        new Waiting(
            number,
            server,
            cluster
                .run()
                .fork(
                    "submit-" + number,
                    () -> ServerGroup.askTheDead(() -> submitTo(server, number)))));
  }

  /** On a thread of the server's life, and so to the Rsm of that. */
  private SubmitResult submitTo(int server, int number) {
    return CheckFailedError.answered(
        members.get(server).rsm.submit(new LedgerAdd(number)),
        "submit(%d) to server %d",
        number,
        server);
  }

  /** Why a server may have mistaken this operation for the one that it was waiting for. */
  private String ofAnother(int number, int server) {
    return waiting.stream()
        .filter(submit -> submit.number == number)
        .findFirst()
        .map(submit ->
            submit.server == server
                ? ", which the same server had begun: each Op needs an id of its own, also across"
                    + " terms and restarts"
                : ", which server %d had begun: Rsm does not tell them apart"
                    .formatted(submit.server))
        .orElse("");
  }

  private SubmitResult checked(SubmitResult answer, int server, int number, int answeredBefore) {
    if (answer instanceof Done(Object value)) {
      if (!(value instanceof Added(int itsNumber, int place))) {
        throw CheckFailedError.fatal(
            "submit(%d) to server %d did not return what doOp had returned", number, server);
      }
      if (itsNumber != number) {
        throw CheckFailedError.unsafe(
            "submit(%d) to server %d returned the result of operation %d%s",
            number, server, itsNumber, ofAnother(itsNumber, server));
      }
      if (book.placeOf(number) != place) {
        throw CheckFailedError.unsafe(
            "submit(%d) to server %d returned that it was executed as number %d, but another operation"
                + " was executed there",
            number, server, place);
      }
      if (place <= answeredBefore) {
        throw CheckFailedError.unsafe(
            "submit(%d) to server %d was executed as number %d, though number %d had been answered"
                + " before this submit began",
            number, server, place, answeredBefore);
      }
      lastAnswered.accumulateAndGet(place, Math::max);
      cluster.countOperation();
    }
    return answer;
  }

  /** Submits until an operation is executed, and waits for it. */
  void submitUntilDone() throws InterruptedException {
    for (long limit = System.nanoTime() + ELECTION.toNanos(); System.nanoTime() < limit; ) {
      int server = awaitLeader();
      Waiting submit = last(submit(server));
      if (returns(submit, ELECTION) && submit.result.join().orElse(null) instanceof Done) {
        return;
      }
    }
    throw CheckFailedError.fatal(
        "no server executed an operation within %d s, though a majority is connected",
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

  /** Does a submit wait for as long as its server leads, though no majority is in reach? */
  void checkPatience(Duration patience) throws InterruptedException {
    int leader = awaitLeader();
    allBut(leader).forEach(servers()::disconnect);
    Optional<RaftState> before = state(leader).filter(RaftState::isLeader);
    int term = before.map(RaftState::term).orElse(0);
    int number = submit(leader);
    Thread.sleep(patience);
    Optional<SubmitResult> answer = answerOf(number);
    if (answer.isPresent() && before.isPresent() && state(leader).equals(before)) {
      throw CheckFailedError.fatal(
          "submit(%d) to server %d returned %s without a majority, and the server leads term %d as"
              + " before: %s",
          number,
          leader,
          answer.get().getClass().getSimpleName(),
          term,
          term > Byte.MAX_VALUE
              ? "does your code compare Integers with ==?"
              : "the operation may be executed yet");
    }
    servers().connectAll();
    checkAllReturn();
  }

  /** What a submit was answered; nothing if it has not been, or its server has crashed. */
  Optional<SubmitResult> answerOf(int number) {
    Waiting submit = last(number);
    return submit.result.isDone() ? submit.result.join() : Optional.empty();
  }

  /** The operations that a server has executed since it started, or read from a snapshot. */
  List<Integer> executedBy(int server) {
    return members.get(server).ledger.numbers();
  }

  /** From now on the service takes its time in doOp and in snapshot. */
  void slowDownService() {
    book.slowDown();
  }

  boolean isExecuted(int number) {
    return book.placeOf(number) > 0;
  }

  /** All servers reach each other: every submit must return soon, whatever it says. */
  void checkAllReturn() throws InterruptedException {
    for (Waiting submit : waiting) {
      if (!returns(submit, RETURNS_WITHIN)) {
        CheckFailedError.fatal(
            "submit(%d) to server %d has not returned, %d s after %s; %s",
            submit.number,
            submit.server,
            RETURNS_WITHIN.toSeconds(),
            servers().isRunning(submit.server)
                ? "all servers were connected again"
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

  /** All goes well again: does the service, too? */
  @Override
  public void agree() throws InterruptedException {
    servers().all().stream()
        .filter(server -> !servers().isRunning(server))
        .forEach(servers()::start);
    servers().connectAll();
    try (CalmPeriod _ = CalmPeriod.begin()) {
      for (int tries = 1; !agreeInOneTerm(); tries++) {
        if (tries == MOST_LEADERS) {
          throw CheckFailedError.fatal(
              "the leader has changed %d times, though all servers run and are connected", tries);
        }
      }
    }
  }

  /**
   * Whether all replicas agree after one more operation.
   *
   * <p>If not, the leader must have changed meanwhile: the new one may have the last operations
   * without being allowed to commit them before it has one of its own term (§5.4.2).
   */
  private boolean agreeInOneTerm() throws InterruptedException {
    int term = newestTerm();
    submitUntilDone();
    checkAllReturn();
    boolean agree = Await.until(RETURNS_WITHIN, () -> allHave(book.size()));
    if (!agree && newestTerm() == term) {
      throw CheckFailedError.fatal(
          "%d operations were executed, but 5 s later %s",
          book.size(),
          servers().all().stream()
              .map(i -> "server %d has executed %d".formatted(i, members.get(i).ledger.size()))
              .collect(Collectors.joining(", ")));
    }
    return agree;
  }
}
