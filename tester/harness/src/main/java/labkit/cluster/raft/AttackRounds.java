package labkit.cluster.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import labkit.cluster.environment.CrashPoints;
import labkit.cluster.environment.CrashPoints.Moment;

/**
 * Rounds in which safety depends on one server's promise: a vote, an acknowledgment of entries, or
 * stepping down as leader. If the server breaks its promise, a term gets two leaders or the servers
 * disagree.
 */
public class AttackRounds extends ClusterActions {

  static final Duration ELECTION = Duration.ofMillis(1500);
  static final Duration AGREEMENT = Duration.ofMillis(400);
  private static final Duration HEARTBEAT = Duration.ofMillis(150);

  public AttackRounds(AttackTarget target, Duration time) {
    super(target, time);
  }

  /**
   * Waits for a moment at which a crash may show a mistake, and acts in it. No weakness of the
   * server is known here, so this is a moment after anything that it does.
   *
   * @return whether the moment has come; if not, the action was not called
   */
  boolean awaitWeakMoment(int server, Duration patience, CrashPoints.Action action)
      throws InterruptedException {
    Moment moment = onceIn(3) ? Moment.SAVED : Moment.ANSWERED;
    return run()
        .crashPoints()
        .watch(List.of(server), moment, between(1, 3))
        .await(patience, action);
  }

  /** Called by each new thread of these rounds, before it acts on the cluster. */
  void threadStarts() {}

  public final void any() throws InterruptedException {
    int server = oneOf(servers().all());
    switch (between(0, 2)) {
      case 0 -> vote(server);
      case 1 -> acknowledgement(server);
      default -> leadership(server);
    }
    restartAllCrashed();
    servers().connectAll();
  }

  /**
   * Both halves of the others reach only this server, and so its vote decides. It crashes when it
   * has voted, and is asked again.
   */
  final void vote(int server) throws InterruptedException {
    int leader = awaitLeader();
    List<Integer> others = allBut(server);
    if (leader != server && !onceIn(3)) {
      // It learns what is committed only from the server for which it votes.
      servers().disconnect(server);
      execute(leader, between(1, 13), servers().size() - 1);
    }
    int half = others.size() / 2;
    List<Integer> some = others.subList(0, half);
    List<Integer> rest = others.subList(half, others.size());
    restart(leader);
    connectHalvesThrough(server, some, rest);
    holdReplies(others, server, Duration.ofMillis(1)); // its answer arrives though it crashes
    if (!onceIn(3)) {
      if (!awaitWeakMoment(server, ELECTION, servers()::crash)) {
        servers().crash(server);
      }
      servers().start(server);
      connectHalvesThrough(server, some, rest);
    }
    checkLeadersFor(ELECTION);
    holdReplies(others, server, Duration.ZERO);
  }

  private void connectHalvesThrough(int server, List<Integer> some, List<Integer> rest) {
    servers().partition(some, rest);
    servers().connect(server);
  }

  /** It acknowledges entries and crashes. Afterwards no other server runs that has them. */
  final void acknowledgement(int server) throws InterruptedException {
    int leader = awaitLeaderBut(server);
    List<Integer> others = allBut(server, leader);
    int helpers = servers().size() / 2 - 1;
    List<Integer> with = others.subList(0, helpers);
    List<Integer> without = others.subList(helpers, others.size());
    if (onceIn(2)) {
      servers().disconnect(server); // it gets them late, all together
      execute(leader, between(1, 9), servers().size() - 1);
      servers().connect(server);
    }
    without.forEach(servers()::disconnect);
    servers().holdReplies(leader, server, Duration.ofMillis(between(1, 3)));
    startApart(leader, between(1, 4));
    if (onceIn(3) || !awaitWeakMoment(server, HEARTBEAT, servers()::crash)) {
      bringOldRequests(server);
      servers().crash(server);
    }
    pauseUpTo(40); // the leader counts its answer
    servers().crash(leader);
    with.forEach(servers()::crash);
    servers().start(server);
    without.forEach(servers()::connect);
    List<Integer> majority = new ArrayList<>(without);
    majority.add(server);
    int next = awaitLeaderAmong(majority);
    execute(next, between(1, 3), majority.size());
    servers().holdReplies(leader, server, Duration.ZERO);
  }

  final void execute(int server, int commands, int servers) throws InterruptedException {
    target.execute(server, commands, servers, AGREEMENT);
  }

  /** On a thread of its own, because the server may stop or crash meanwhile. */
  private void startApart(int server, int commands) {
    run()
        .fork(
            "starter",
            () -> {
              threadStarts();
              target.execute(server, commands, 0, Duration.ZERO);
              return commands;
            });
  }

  private void bringOldRequests(int server) throws InterruptedException {
    pauseUpTo(150);
    for (int left = between(0, 4); left > 0; left--) {
      servers().bringOldRequest(server);
      pauseUpTo(2);
    }
  }

  private int awaitLeaderBut(int server) throws InterruptedException {
    int leader = awaitLeader();
    if (leader != server) {
      return leader;
    }
    servers().disconnect(server);
    int next = awaitLeaderAmong(allBut(server));
    servers().connect(server);
    pauseUpTo(300);
    return next;
  }

  /**
   * It leads, others replace it, and it comes back while clients are busy. Then all are gone except
   * one of those that know what was committed without it.
   */
  final void leadership(int server) throws InterruptedException {
    List<Integer> others = allBut(server);
    if (!makeLeader(server, others)) {
      return;
    }
    int helpers = servers().size() / 2 - 1;
    List<Integer> with = new ArrayList<>(others.subList(0, helpers));
    with.add(server);
    List<Integer> rest = others.subList(helpers, others.size());
    servers().partition(with, rest);
    startApart(server, between(1, 4));
    int next = awaitLeaderAmong(rest);
    execute(next, between(1, 3), rest.size());
    servers().connectAll();
    for (int left = between(1, 5); left > 0; left--) {
      startApart(server, 1);
      Thread.sleep(1);
    }
    pauseUpTo(5);
    List<Integer> gone = new ArrayList<>(rest);
    gone.remove(Integer.valueOf(oneOf(rest.stream().filter(it -> it != next).toList())));
    gone.forEach(servers()::crash);
    execute(awaitLeader(), 2, servers().size() - gone.size());
  }
}
