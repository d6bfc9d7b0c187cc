package labkit.cluster.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import labkit.cluster.TestRun;
import labkit.cluster.environment.AttackPlan;
import labkit.cluster.environment.AttackPlan.Next;
import labkit.cluster.environment.CrashPoints;
import labkit.events.EventLog;
import labkit.events.Violation;
import labkit.simulator.SimulatedHost;
import org.jspecify.annotations.Nullable;
import raft.RaftState;

/**
 * Performs targeted fault injection. In a rerun, it waits for the moment at which a monitor
 * previously found a violation, pauses the server, and takes over from the test. It then tries to
 * turn the violation into harm that clients can see. A solution that is correct in a way the
 * monitors do not anticipate suffers no harm, and passes.
 */
public final class Attacker extends AttackRounds {

  private static final int ROUNDS = 6;

  /** Longer than most messages take. */
  private static final Duration MESSAGE = Duration.ofMillis(10);

  private static final Duration POLL = Duration.ofMillis(1);

  private final Violation violation;
  private final Next next;
  private final int server;

  /** Resumes the server that was paused when its weakness was seen; null: it was not seen. */
  private volatile @Nullable Runnable resume;

  private Attacker(AttackTarget target, AttackPlan attack) {
    super(target, target.cluster().run().settings().limit());
    violation = attack.violation();
    next = attack.next();
    server = violation.servers().getFirst();
  }

  /**
   * Arms targeted fault injection if the run's settings ask for it. Call this when creating the
   * cluster.
   */
  public static void watch(AttackTarget target) {
    TestRun run = target.cluster().run();
    run.settings()
        .attack()
        .ifPresent(attack ->
            run.events().atNext(attack.violation()::isSameAs, () -> begin(target, attack)));
  }

  /** On a thread of a server, which does not go on before this returns. */
  private static void begin(AttackTarget target, AttackPlan attack) {
    TestRun run = target.cluster().run();
    Runnable[] resume = new Runnable[1];
    SimulatedHost.outside(() ->
        run.fork(
            "attack",
            () -> {
              run.takeOver();
              new Attacker(target, attack).attack(resume[0]);
              run.passAfterAttack();
              return attack;
            }));
    resume[0] = SimulatedHost.standStill();
  }

  @Override
  void threadStarts() {
    run().takeOver();
  }

  private void attack(Runnable first) throws InterruptedException {
    run().step("targeted fault injection at S%d: %s".formatted(server, violation.headline()));
    target.cluster().network().reliable(true);
    servers().all().forEach(to -> holdReplies(servers().all(), to, Duration.ZERO));
    servers().keepOldRequests();
    SuspectedWeakness weakness = SuspectedWeakness.of(violation);
    switch (weakness) {
      case VOTE -> askForVotesAgain(first);
      case LEADERSHIP -> leadOn(first);
      case COMMITMENT -> replaceLeader(first);
      case ENTRIES -> crashAfterAnswer(first);
    }
    for (int round = 0; round < ROUNDS; round++) {
      restartAllCrashed();
      servers().connectAll();
      switch (weakness) {
        case VOTE -> vote(server);
        case LEADERSHIP -> leadership(server);
        case COMMITMENT, ENTRIES -> acknowledgement(server);
      }
    }
    endInAgreement();
  }

  // ---- at the first moment; first resumes the server

  /** Only this server reaches the others. It crashes, and then all are asked for votes again. */
  private void askForVotesAgain(Runnable first) throws InterruptedException {
    List<Integer> others = allBut(server);
    startCrashedOthers();
    servers().star(server, others);
    crashServer(first);
    servers().start(server);
    servers().star(server, others);
    checkLeadersFor(ELECTION);
    commitWith(server);
  }

  private void startCrashedOthers() {
    crashed().stream().filter(it -> it != server).forEach(servers()::start);
  }

  /** What it has sent arrives before it crashes; perhaps what it does next, too. */
  private void crashServer(Runnable first) throws InterruptedException {
    if (next == Next.GOES_ON) {
      first.run();
    }
    Thread.sleep(MESSAGE);
    servers().crash(server);
    if (next == Next.CRASHES) {
      first.run();
    }
  }

  private void leadOn(Runnable first) throws InterruptedException {
    first.run();
    checkLeadersFor(next == Next.CRASHES ? POLL : MESSAGE.multipliedBy(2)); // its messages arrive
    commitWith(server);
  }

  /** It applies what it believes to be committed, while it is cut off; another server leads. */
  private void replaceLeader(Runnable first) throws InterruptedException {
    servers().disconnect(server);
    first.run();
    Thread.sleep(MESSAGE.multipliedBy(2));
    startCrashedOthers();
    List<Integer> others = allBut(server);
    for (int other : others) {
      List<Integer> rest = others.stream().filter(it -> it != other).toList();
      servers().star(other, rest);
      if (leads(other, ELECTION)) {
        execute(other, 1, others.size());
        return;
      }
    }
  }

  /** Its answer counts, but it may not have what it has acknowledged. */
  private void crashAfterAnswer(Runnable first) throws InterruptedException {
    if (next == Next.CRASHES) {
      crashServer(first);
    } else {
      first.run();
    }
    Thread.sleep(MESSAGE.multipliedBy(2)); // the leader counts it
    commitWith(server);
  }

  /** A majority of this server and those that know least commits something new. */
  private void commitWith(int some) throws InterruptedException {
    List<Integer> others = new ArrayList<>(allBut(some));
    others.sort(Comparator.comparingInt(this::knowledge));
    int half = servers().size() / 2;
    List<Integer> majority = new ArrayList<>(others.subList(0, half));
    majority.add(some);
    others.subList(half, others.size()).forEach(servers()::crash);
    majority.stream().filter(it -> !servers().isRunning(it)).forEach(servers()::start);
    servers().connectAll();
    int leader = awaitLeaderAmong(majority);
    execute(leader, 3, majority.size());
    restartAllCrashed();
    servers().connectAll();
    checkLeadersFor(AGREEMENT);
  }

  /** More for a server of a later term; most for a leader. */
  private int knowledge(int other) {
    return target
        .state(other)
        .map((RaftState state) -> state.isLeader() ? Integer.MAX_VALUE : state.term())
        .orElse(0);
  }

  // ---- later

  /** Waits until the monitor finds the same once more, or for any moment. */
  @Override
  boolean awaitWeakMoment(int which, Duration patience, CrashPoints.Action action)
      throws InterruptedException {
    if (onceIn(2)) {
      return super.awaitWeakMoment(which, patience, action);
    }
    EventLog events = run().events();
    resume = null;
    events.atNext(
        found -> found.rule().equals(violation.rule()) && found.servers().contains(which),
        () -> resume = SimulatedHost.standStill());
    for (long limit = System.nanoTime() + patience.toNanos();
        resume == null && System.nanoTime() < limit; ) {
      Thread.sleep(POLL);
    }
    events.atNext(_ -> false, () -> {});
    Runnable paused = resume;
    if (paused != null) {
      action.at(which);
      paused.run();
    }
    return paused != null;
  }
}
