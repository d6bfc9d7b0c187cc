package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import labkit.cluster.clients.Await;
import labkit.cluster.environment.CalmPeriod;
import labkit.cluster.environment.CrashPoints;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.scripts.ScriptedNetwork;
import labkit.cluster.scripts.ScriptedServers;
import org.apiguardian.api.API;
import raft.RaftState;

/**
 * Fault-injection scenarios in which safety depends on one server keeping a promise: its vote, its
 * acknowledgment of entries, its description of its log, or stepping down as leader. If it breaks
 * the promise, a term gets two leaders or the servers disagree.
 */
@API(status = MAINTAINED)
public class AttackRounds extends ClusterActions {

  static final Duration ELECTION_TIME = Duration.ofMillis(1500);
  static final Duration AGREEMENT_TIME = Duration.ofMillis(400);
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(150);

  /** Long enough to cut a candidate off before its votes arrive; shorter than any timeout. */
  private static final Duration VOTE_DELAY = Duration.ofMillis(40);

  private static final Duration CLOCK_STEP = Duration.ofMillis(20);
  private static final int MAX_CAMPAIGNS = 5;

  /** More entries than most leaders send at once. */
  private static final int BACKLOG = 300;

  /** Long enough to back up over the {@link #BACKLOG} one entry at a time. */
  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(40);

  /** How a server's log comes to lack committed entries, although it has only just changed. */
  enum Lag {
    /** A new leader sends it only the first of many entries from an earlier term. */
    PARTIAL,
    /** A leader replaces several of its entries with one, and then commits more without it. */
    TRUNCATED
  }

  public AttackRounds(AttackTarget target, Duration timeBudget) {
    super(target, timeBudget);
  }

  /**
   * Waits for a moment at which a crash may expose a bug, by default one of the server's next three
   * saves or replies, and runs the action then. Returns false, without running it, on a timeout.
   */
  boolean awaitCrashPoint(int server, Duration timeout, CrashPoints.Action action)
      throws InterruptedException {
    Moment moment = onceIn(3) ? Moment.SAVED : Moment.ANSWERED;
    return run().crashPoints().watch(List.of(server), moment, between(1, 3)).await(timeout, action);
  }

  /** Called by each new thread of these rounds, before it acts on the cluster. */
  void onThreadStart() {}

  /** Runs a random scenario against a random server, then heals the cluster. */
  public final void any() throws InterruptedException {
    int server = oneOf(servers().all());
    switch (between(0, 2)) {
      case 0 -> attackVote(server);
      case 1 -> attackAcknowledgment(server);
      default -> attackLeadership(server);
    }
    restartAllCrashed();
    servers().connectAll();
  }

  /**
   * Splits the other servers into halves that cannot reach each other, but can both reach this
   * server, so that its vote decides the election. In most rounds, the server crashes and restarts
   * meanwhile, and may vote again.
   */
  final void attackVote(int server) throws InterruptedException {
    int leader = awaitLeader();
    List<Integer> others = allBut(server);
    if (leader != server && !onceIn(3)) {
      // The server will learn what is committed only from the candidate that it votes for.
      servers().disconnect(server);
      submitAndWait(leader, between(1, 13), servers().size() - 1);
    }
    int half = others.size() / 2;
    List<Integer> firstHalf = others.subList(0, half);
    List<Integer> rest = others.subList(half, others.size());
    restart(leader);
    connectHalvesThrough(server, firstHalf, rest);
    holdReplies(others, server, Duration.ofMillis(1)); // so its vote survives a crash
    if (!onceIn(3)) {
      if (!awaitCrashPoint(server, ELECTION_TIME, servers()::crash)) {
        servers().crash(server);
      }
      servers().start(server);
      connectHalvesThrough(server, firstHalf, rest);
    }
    checkLeadersFor(ELECTION_TIME);
    holdReplies(others, server, Duration.ZERO);
  }

  private void connectHalvesThrough(int server, List<Integer> firstHalf, List<Integer> rest) {
    servers().partition(firstHalf, rest);
    servers().connect(server);
  }

  /**
   * A bare majority, including the leader and this server, stores new entries, and then all its
   * members crash. Only this server restarts, so the entries survive only if it persisted them.
   */
  final void attackAcknowledgment(int server) throws InterruptedException {
    int leader = awaitLeaderOtherThan(server);
    List<Integer> others = allBut(server, leader);
    int extraHolders = servers().size() / 2 - 1;
    List<Integer> holders = others.subList(0, extraHolders);
    List<Integer> nonHolders = others.subList(extraHolders, others.size());
    if (onceIn(2)) {
      servers().disconnect(server); // it gets the entries late, in one batch
      submitAndWait(leader, between(1, 9), servers().size() - 1);
      servers().connect(server);
    }
    nonHolders.forEach(servers()::disconnect);
    servers().holdReplies(leader, server, Duration.ofMillis(between(1, 3)));
    submitInBackground(leader, between(1, 4));
    if (onceIn(3) || !awaitCrashPoint(server, HEARTBEAT_INTERVAL, servers()::crash)) {
      redeliverOldRequests(server);
      servers().crash(server);
    }
    pauseUpTo(40); // ms, for the leader to count the server's reply
    servers().crash(leader);
    holders.forEach(servers()::crash);
    servers().start(server);
    nonHolders.forEach(servers()::connect);
    List<Integer> majority = new ArrayList<>(nonHolders);
    majority.add(server);
    int newLeader = awaitLeaderAmong(majority);
    submitAndWait(newLeader, between(1, 3), majority.size());
    servers().holdReplies(leader, server, Duration.ZERO);
  }

  /**
   * A bare majority commits an entry, but this server does not learn of the commit. It then leads
   * unheard, so that its log diverges, and the old leader returns and begins to repair it. Before
   * the repair is complete, all other servers that hold the entry crash.
   */
  final void attackLogRepair(int server) throws InterruptedException {
    int leader = awaitLeaderOtherThan(server);
    submitAndWait(leader, 1, servers().size());
    List<Integer> others = allBut(server, leader);
    List<Integer> nonHolders = others.subList(servers().size() / 2 - 1, others.size());
    servers().partition(allBut(nonHolders.toArray(Integer[]::new)), nonHolders);
    submitAndWait(leader, 1, 1);
    servers().star(leader, List.of());
    submitInBackground(leader, 1);
    if (electUnheard(server, nonHolders)) {
      submitInBackground(server, onceIn(4) ? 0 : 2); // its log is too short, or it conflicts
    }
    if (electUnheard(leader, nonHolders)) {
      servers().holdReplies(leader, server, ELECTION_TIME);
      servers().star(leader, List.of(server));
      Thread.sleep(HEARTBEAT_INTERVAL.multipliedBy(2));
    }
    List<Integer> majority = new ArrayList<>(nonHolders);
    majority.add(server);
    allBut(majority.toArray(Integer[]::new)).forEach(servers()::crash);
    servers().connectAll();
    submitAndWait(awaitLeaderAmong(majority), 2, majority.size());
  }

  /**
   * The server campaigns while it lacks committed entries, so it can win only by overstating its
   * log. Nothing crashes, because a restart would rebuild whatever the server has cached.
   */
  final void attackClaim(int server, Lag lag) throws InterruptedException {
    try (CalmPeriod _ = CalmPeriod.begin()) { // a random fault would spoil the sequence
      int leader = awaitLeaderOtherThan(server);
      submitAndWait(leader, 1, servers().size());
      switch (lag) {
        case PARTIAL -> catchUpPartly(server, leader);
        case TRUNCATED -> truncateLog(server);
      }
      leadWithOwnLog(server);
    }
  }

  private void catchUpPartly(int server, int leader) throws InterruptedException {
    List<Integer> others = allBut(server);
    servers().disconnect(server);
    target.execute(leader, BACKLOG, others.size(), ELECTION_TIME);
    electUnopposed(allBut(server, leader).getFirst());
    int applied = servers().applied(server);
    holdReplies(others, server, VOTE_DELAY); // leaves time to cut it off between two batches
    servers().connect(server);
    Await.until(CATCH_UP_TIME, () -> servers().applied(server) > applied);
    servers().disconnect(server);
    holdReplies(others, server, Duration.ZERO);
  }

  private void truncateLog(int server) throws InterruptedException {
    List<Integer> others = allBut(server);
    electUnopposed(server);
    servers().disconnect(server);
    submitInBackground(server, 10);
    submitAndWait(awaitLeaderAmong(others), 1, others.size());
    int applied = servers().applied(server);
    servers().connect(server);
    Await.until(ELECTION_TIME, () -> servers().applied(server) > applied);
    servers().disconnect(server);
    submitAndWait(awaitLeaderAmong(others), 2, others.size());
  }

  /**
   * Tries to elect the server with the log that it has now. If it wins, it commits new entries with
   * the servers that have applied the least, before those that know better can object.
   */
  final void leadWithOwnLog(int server) throws InterruptedException {
    servers().connectAll();
    if (electUnopposed(server)) {
      List<Integer> followers =
          allBut(server).stream()
              .sorted(Comparator.comparingInt(servers()::applied))
              .limit(servers().size() / 2)
              .toList();
      servers().star(server, followers);
      submitInBackground(server, 3);
      checkLeadersFor(AGREEMENT_TIME);
    }
  }

  /** Also ends the faults of a running script, whose watcher of requests this replaces. */
  private boolean electUnopposed(int server) throws InterruptedException {
    return new ScriptedServers(List.of(target), new ScriptedNetwork(target.cluster()))
        .electUnopposed(servers().id(server));
  }

  /** Tries to elect a server, and cuts all links while its votes are on their way. */
  private boolean electUnheard(int candidate, List<Integer> voters) throws InterruptedException {
    voters.forEach(voter -> servers().holdReplies(candidate, voter, VOTE_DELAY));
    boolean isElected = false;
    for (int attempt = 0; attempt < MAX_CAMPAIGNS && !isElected; attempt++) {
      int oldTerm = termOf(candidate);
      servers().star(candidate, voters);
      boolean haveHeard =
          Await.until(
              ELECTION_TIME,
              () -> {
                servers().hasten(candidate, CLOCK_STEP);
                int term = termOf(candidate);
                return term > oldTerm && voters.stream().allMatch(voter -> termOf(voter) == term);
              });
      servers().star(candidate, List.of());
      isElected = haveHeard && leads(candidate, VOTE_DELAY.multipliedBy(2));
    }
    voters.forEach(voter -> servers().holdReplies(candidate, voter, Duration.ZERO));
    return isElected;
  }

  private int termOf(int server) {
    return target.state(server).map(RaftState::term).orElse(0);
  }

  /** Submits commands to a server, and waits briefly until enough servers have applied them. */
  final void submitAndWait(int server, int commandCount, int serverCount)
      throws InterruptedException {
    target.execute(server, commandCount, serverCount, AGREEMENT_TIME);
  }

  /** Uses a separate thread, because the server may be paused or crash during the call. */
  private void submitInBackground(int server, int commandCount) {
    run()
        .fork(
            "starter",
            () -> {
              onThreadStart();
              target.execute(server, commandCount, 0, Duration.ZERO);
              return commandCount; // unused, but fork() needs a result
            });
  }

  private void redeliverOldRequests(int server) throws InterruptedException {
    pauseUpTo(/* ms= */ 150);
    for (int remaining = between(0, 4); remaining > 0; remaining--) {
      servers().bringOldRequest(server);
      pauseUpTo(2);
    }
  }

  /** Waits for a leader other than this server, deposing it if necessary. */
  private int awaitLeaderOtherThan(int server) throws InterruptedException {
    int leader = awaitLeader();
    if (leader != server) {
      return leader;
    }
    servers().disconnect(server);
    int newLeader = awaitLeaderAmong(allBut(server));
    servers().connect(server);
    pauseUpTo(300);
    return newLeader;
  }

  /**
   * The server leads, is replaced, and rejoins while clients are busy. Then all but one of the
   * servers that committed entries without it crash.
   */
  final void attackLeadership(int server) throws InterruptedException {
    List<Integer> others = allBut(server);
    if (!makeLeader(server, others)) {
      return;
    }
    int minorityPeers = servers().size() / 2 - 1;
    List<Integer> minority = new ArrayList<>(others.subList(0, minorityPeers));
    minority.add(server);
    List<Integer> rest = others.subList(minorityPeers, others.size());
    servers().partition(minority, rest);
    submitInBackground(server, between(1, 4));
    int newLeader = awaitLeaderAmong(rest);
    submitAndWait(newLeader, between(1, 3), rest.size());
    servers().connectAll();
    for (int remaining = between(1, 5); remaining > 0; remaining--) {
      submitInBackground(server, 1);
      Thread.sleep(1);
    }
    pauseUpTo(5);
    List<Integer> toCrash = new ArrayList<>(rest);
    toCrash.remove(Integer.valueOf(oneOf(rest.stream().filter(it -> it != newLeader).toList())));
    toCrash.forEach(servers()::crash);
    submitAndWait(awaitLeader(), 2, servers().size() - toCrash.size());
  }
}
