package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ServerGroup;
import labkit.cluster.TestRun;
import labkit.cluster.environment.CalmPeriod;
import labkit.simulator.Simulation;
import labkit.simulator.choices.Fault;
import org.apiguardian.api.API;
import raft.RaftState;

/**
 * The actions that torture tests (random faults over many seeds) and {@link Attacker} perform on a
 * cluster. Every method that looks for a leader also checks Election Safety: a term never has more
 * than one leader (§5.2).
 */
@API(status = MAINTAINED)
public class ClusterActions {

  private static final Duration POLL = Duration.ofMillis(4);

  /** Twice what the lab allows, because one of many randomized elections may be unlucky. */
  private static final Duration ELECTION_LIMIT = Duration.ofSeconds(10);

  private static final double MIN_PAUSE_NANOS = 1e6;

  /** The ratio of the longest pause to the shortest. */
  private static final double MAX_PAUSE_FACTOR = 1500;

  final AttackTarget target;
  private final Random random;
  private final long deadlineNanos;
  private final Map<Integer, Integer> leaderOfTerm = new HashMap<>();

  public ClusterActions(AttackTarget target, Duration timeBudget) {
    this.target = target;
    this.random = run().random();
    this.deadlineNanos = System.nanoTime() + timeBudget.toNanos();
  }

  final TestRun run() {
    return target.cluster().run();
  }

  protected final ServerGroup servers() {
    return target.cluster().servers();
  }

  public final boolean isTimeLeft() {
    return System.nanoTime() < deadlineNanos;
  }

  // ---- random choices

  /** A random number from {@code min} to {@code max}, inclusive. */
  public final int between(int min, int max) {
    return min + random.nextInt(max - min + 1);
  }

  public final boolean onceIn(int n) {
    return random.nextInt(n) == 0;
  }

  public final <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  public final void pauseUpTo(int ms) throws InterruptedException {
    Thread.sleep(random.nextInt(ms + 1));
  }

  /** Sleeps for 1 ms to 1.5 s, log-uniformly: from less than an agreement to a whole election. */
  public final void pause() throws InterruptedException {
    double nanos = MIN_PAUSE_NANOS * Math.pow(MAX_PAUSE_FACTOR, random.nextDouble());
    Thread.sleep(Duration.ofNanos((long) nanos));
  }

  // ---- servers

  /** All servers except these, in random order. */
  public final List<Integer> allBut(Integer... excluded) {
    List<Integer> others = new ArrayList<>(servers().all());
    others.removeAll(List.of(excluded));
    Collections.shuffle(others, random);
    return others;
  }

  public final List<Integer> crashed() {
    return servers().all().stream().filter(server -> !servers().isRunning(server)).toList();
  }

  public final void restart(int server) {
    servers().crash(server);
    servers().start(server);
  }

  /** Restarts crashed servers until a majority is running, and possibly more. */
  public final void restartSome() {
    List<Integer> crashed = new ArrayList<>(crashed());
    Collections.shuffle(crashed, random);
    int maxCrashed = (servers().size() - 1) / 2;
    while (crashed.size() > maxCrashed || (!crashed.isEmpty() && onceIn(3))) {
      servers().start(crashed.removeLast());
    }
  }

  public final void restartAllCrashed() {
    crashed().forEach(servers()::start);
  }

  /** Delays the replies to future requests that the servers in {@code from} send to {@code to}. */
  final void holdReplies(List<Integer> from, int to, Duration howLong) {
    from.forEach(other -> servers().holdReplies(other, to, howLong));
  }

  private void stopHoldingReplies(List<Integer> among) {
    among.forEach(to -> holdReplies(among, to, Duration.ZERO));
  }

  // ---- leaders

  public final int highestTerm() {
    return highestTermOf(servers().all());
  }

  private int highestTermOf(List<Integer> among) {
    return among.stream()
        .flatMap(server -> target.state(server).stream())
        .mapToInt(RaftState::term)
        .max()
        .orElse(0);
  }

  public final Optional<Integer> leaderOf(int term) {
    for (int server : servers().all()) {
      Optional<RaftState> leading = target.state(server).filter(RaftState::isLeader);
      leading.ifPresent(state -> checkOnlyLeader(server, state.term()));
      if (leading.isPresent() && leading.get().term() == term) {
        return Optional.of(server);
      }
    }
    return Optional.empty();
  }

  public final void checkLeaders() {
    leaderOf(0); // no server leads term 0, so this checks Election Safety on every server
  }

  /** Keeps checking Election Safety for the given time. */
  public final void checkLeadersFor(Duration time) throws InterruptedException {
    for (long deadline = System.nanoTime() + time.toNanos(); System.nanoTime() < deadline; ) {
      checkLeaders();
      Thread.sleep(POLL);
    }
  }

  private void checkOnlyLeader(int server, int term) {
    int first = leaderOfTerm.computeIfAbsent(term, _ -> server);
    if (first != server) {
      throw CheckFailedError.unsafe(
          "term %d has 2 leaders: server %d and server %d", term, first, server);
    }
  }

  /**
   * Waits until the highest term has a leader. Disconnected servers are ignored, because they keep
   * starting elections and may be many terms ahead.
   */
  public final int awaitLeader() throws InterruptedException {
    return awaitLeaderAmong(servers().connected());
  }

  /**
   * Waits until one of these servers is connected and leads the highest term that any of them
   * knows.
   *
   * <p>The lab guarantees a leader only to a majority that can communicate. So if none emerges in
   * time, this links the connected ones to each other, isolates them from the rest, suspends the
   * simulator's faults, and waits again before it fails the test.
   */
  public final int awaitLeaderAmong(List<Integer> among) throws InterruptedException {
    Optional<Integer> leader = pollForLeader(among);
    if (leader.isPresent()) {
      return leader.get();
    }
    List<Integer> majority = among.stream().filter(servers()::isConnected).toList();
    List<Integer> others = servers().all().stream().filter(it -> !majority.contains(it)).toList();
    run()
        .step(
            "no leader yet: connecting servers "
                + majority
                + ", and suspending pauses and slow writes");
    servers().partition(majority, others);
    stopHoldingReplies(majority);
    try (CalmPeriod _ = CalmPeriod.begin()) {
      return pollForLeader(among)
          .orElseThrow(() ->
              CheckFailedError.fatal(
                  "no leader was elected within %d s, although a majority is connected%s",
                  ELECTION_LIMIT.toSeconds(),
                  Simulation.isRunning() && Simulation.faults().contains(Fault.CLOCK_SKEW)
                      ? " (clocks are still skewed)"
                      : ""));
    }
  }

  private Optional<Integer> pollForLeader(List<Integer> among) throws InterruptedException {
    for (long deadline = System.nanoTime() + ELECTION_LIMIT.toNanos();
        System.nanoTime() < deadline; ) {
      Optional<Integer> leader =
          leaderOf(highestTermOf(among))
              .filter(server -> among.contains(server) && servers().isConnected(server));
      if (leader.isPresent()) {
        return leader;
      }
      Thread.sleep(POLL);
    }
    return Optional.empty();
  }

  /** Waits until a server is the leader. Returns false on timeout. */
  public final boolean leads(int server, Duration timeout) throws InterruptedException {
    for (long deadline = System.nanoTime() + timeout.toNanos(); System.nanoTime() < deadline; ) {
      checkLeaders();
      if (target.state(server).filter(RaftState::isLeader).isPresent()) {
        return true;
      }
      Thread.sleep(POLL);
    }
    return false;
  }

  /** Cuts every link except the server's own to {@code others}. Returns whether it is elected. */
  public final boolean makeLeader(int server, List<Integer> others) throws InterruptedException {
    servers().star(server, others);
    return leads(server, Duration.ofSeconds(4));
  }

  /** Restarts and reconnects all servers, checks that they can agree, and ends the test. */
  public final void endInAgreement() throws InterruptedException {
    restartAllCrashed();
    target.cluster().network().reliable(true);
    servers().connectAll();
    stopHoldingReplies(servers().all());
    target.endInAgreement();
  }
}
