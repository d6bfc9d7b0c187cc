package labkit.labs.rsm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.Await;

/**
 * Makes a server apply one of its own old operations at a log index where a newer submit() call on
 * the same server is waiting. Three servers take turns as leader, and end up with these logs:
 *
 * <pre>
 * witness  a1 a2 a3 a4 d   has the origin's first entries; leads last, and commits them
 * rival    b               has overwritten the origin's log
 * origin   b  c1 c2 c3     was reelected; three submit() calls are waiting
 * </pre>
 *
 * <p>Two more servers only vote. Servers stay down while they are not needed, so that their
 * election timers do not interfere. If the solution behaves differently, the scenario stops without
 * failing the test.
 */
public final class ReturningEntryScenario {

  public static final int SERVERS = 5;

  private static final int OLD_OPERATIONS = 4;
  private static final Duration ELECTION = Duration.ofSeconds(10);
  private static final Duration REPLICATION = Duration.ofSeconds(1);

  /** Long enough to cut a candidate off before its votes arrive; shorter than any timeout. */
  private static final Duration VOTE_DELAY = Duration.ofMillis(40);

  /** Long enough for submit() to call start(), which keeps the operations in order. */
  private static final Duration SUBMIT = Duration.ofMillis(5);

  private static final Duration CLOCK_STEP = Duration.ofMillis(20);

  private final LedgerCluster ledgers;
  private final ServerGroup servers;
  private final int origin;
  private final int witness;

  public ReturningEntryScenario(LedgerCluster ledgers) throws InterruptedException {
    this.ledgers = ledgers;
    servers = ledgers.servers();
    origin = ledgers.awaitLeader();
    witness = ledgers.allBut(origin).getFirst();
  }

  /** Returns why the scenario could not be set up, or empty on success. Some servers stay down. */
  public Optional<String> run() throws InterruptedException {
    List<Integer> old = submitToMinority();
    int rival = ledgers.awaitLeader();
    List<Integer> voters = ledgers.allBut(origin, witness, rival);
    overwriteOrigin(rival, voters);
    voters.forEach(servers::start);
    if (!electOriginUnheard(voters)) {
      return Optional.of("server %d did not win a second election".formatted(origin));
    }
    List<Integer> waiting = new ArrayList<>();
    for (int i = 1; i < OLD_OPERATIONS; i++) {
      waiting.add(ledgers.submit(origin));
      Thread.sleep(SUBMIT);
    }
    if (!commitOnWitness(voters)) {
      return Optional.of(
          "server %d did not become the leader and commit an operation in time; slow elections can cause that, and it is not a bug by itself"
              .formatted(witness));
    }
    if (!ledgers.isExecuted(old.get(1))) {
      return Optional.of(
          "the leader did not replicate a second operation while its first was uncommitted; that is not a bug if your design holds operations back to batch them");
    }
    if (waiting.stream().allMatch(number -> ledgers.answerOf(number).isPresent())) {
      return Optional.of(
          "the old leader abandoned its submit() calls before a new leader was elected, which is allowed");
    }
    // The origin must learn of the new term from the request that brings the old entries back. If
    // it learned earlier from a reply, it would have time to abandon its submit() calls.
    servers.connectMuted(origin);
    Await.until(REPLICATION, () -> ledgers.executedBy(origin).contains(old.get(1)));
    servers.connectAll();
    ledgers.checkAllReturn();
    return Optional.empty();
  }

  /** Gives the origin operations that reach only the witness, and crashes both. */
  private List<Integer> submitToMinority() throws InterruptedException {
    servers.partition(List.of(origin, witness), ledgers.allBut(origin, witness));
    List<Integer> numbers = new ArrayList<>();
    for (int i = 0; i < OLD_OPERATIONS; i++) {
      int before = servers.raftStateSize(witness);
      numbers.add(ledgers.submit(origin));
      Await.until(REPLICATION, () -> servers.raftStateSize(witness) > before);
    }
    servers.crash(origin);
    servers.crash(witness);
    return numbers;
  }

  /** Lets the rival replace the origin's operations with one of its own, and crashes it. */
  private void overwriteOrigin(int rival, List<Integer> voters) throws InterruptedException {
    voters.forEach(servers::crash);
    ledgers.submit(rival);
    int before = servers.raftStateSize(origin);
    servers.start(origin);
    // This is rejected, but an ID that counts calls since the restart now gives c1 the same ID as
    // a2.
    ledgers.submit(origin);
    Await.until(REPLICATION, () -> servers.raftStateSize(origin) < before);
    Thread.sleep(SUBMIT); // some Rafts persist the truncated log before the new entry
    servers.crash(rival);
  }

  /**
   * Makes the origin win an election, after which its voters never hear from it again. If they had
   * its log, they would not vote for the witness.
   */
  private boolean electOriginUnheard(List<Integer> voters) throws InterruptedException {
    voters.forEach(voter -> servers.holdReplies(origin, voter, VOTE_DELAY));
    long deadline = System.nanoTime() + ELECTION.toNanos();
    boolean isElected = false;
    while (!isElected && System.nanoTime() - deadline < 0) {
      int term = ledgers.term(origin);
      servers.star(origin, voters);
      if (Await.until(ELECTION, () -> areInNewTerm(voters, term))) {
        servers.star(origin, List.of());
        isElected = Await.until(VOTE_DELAY.multipliedBy(2), () -> ledgers.isLeader(origin));
      }
    }
    voters.forEach(voter -> servers.holdReplies(origin, voter, Duration.ZERO));
    return isElected;
  }

  private boolean areInNewTerm(List<Integer> voters, int oldTerm) {
    int term = ledgers.term(origin);
    return term > oldTerm && voters.stream().allMatch(voter -> ledgers.term(voter) == term);
  }

  /**
   * Elects the witness and lets it commit its log. In a simulation, its clock runs fast until it is
   * elected, so that an origin with check-quorum has no time to step down.
   */
  private boolean commitOnWitness(List<Integer> voters) throws InterruptedException {
    servers.start(witness, voters);
    servers.star(witness, voters);
    boolean isElected =
        Await.until(
            ELECTION,
            () -> {
              servers.hasten(witness, CLOCK_STEP);
              return ledgers.isLeader(witness);
            });
    int number = ledgers.submit(witness);
    return isElected && Await.until(REPLICATION, () -> ledgers.isExecuted(number));
  }
}
