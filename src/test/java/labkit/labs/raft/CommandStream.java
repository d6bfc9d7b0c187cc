package labkit.labs.raft;

import static labkit.cluster.Expect.expect;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import labkit.Requirement;
import labkit.cluster.clients.Rounds;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Started;

/**
 * Gives the leader one command after another without waiting for any, and checks that the servers
 * make progress meanwhile. A server may fall behind, because the lab demands no throughput, but it
 * must not stand still. Use this only in a calm period.
 */
public final class CommandStream {

  /** An election can happen by chance, but not every time that the commands resume. */
  private static final int MAX_NEW_LEADERS = 3;

  /** A Raft may send the first commands at once, and only then begin to hold them back. */
  private static final int FIRST_COMMANDS = 20;

  private static final Duration COMMIT_DEADLINE = Requirement.COMMIT.limit(); // 2 s
  private static final Duration CATCH_UP_DEADLINE = Requirement.FOLLOWER_PROGRESS.limit(); // 10 s
  private static final Duration POLL = Duration.ofMillis(10);

  /** Longer than the time between two commands, so new ones arrive while a request is in flight. */
  private static final Duration REPLY_DELAY = Duration.ofMillis(15);

  /** The sizes of the commands that a follower misses, in too short a time to time out. */
  private static final List<Integer> MISSED_SIZES = List.of(10, 2_000, 10, 10_000, 10);

  /** Few enough for a leader that backtracks by one entry per heartbeat. */
  private static final int MISSED_COMMANDS = 3;

  private final RaftCluster cluster;
  private final TortureSteps torture;
  private final Duration interval;

  private int leader;
  private int term;
  private int lastIndex;

  /** For each server, the last index that it has applied, and when that last changed. */
  private final int[] applied;

  private final long[] progressNanos;

  public CommandStream(RaftCluster cluster, Duration interval) {
    this.cluster = cluster;
    this.interval = interval;
    torture = new TortureSteps(cluster, Duration.ZERO);
    applied = new int[cluster.size()];
    progressNanos = new long[cluster.size()];
  }

  /** A part of a test, which returns false as soon as the leader has changed. */
  private interface Attempt {
    boolean run() throws InterruptedException;
  }

  /** Runs for at least this long, and until every connected server applies the new commands. */
  public void checkProgress(Duration time) throws InterruptedException {
    underOneLeader(() -> flow(time, 0, COMMIT_DEADLINE));
  }

  /** Runs until the leader's log has this many entries, and returns the last one. */
  public Started fillLog(int entries) throws InterruptedException {
    underOneLeader(() -> flow(Duration.ZERO, entries, CATCH_UP_DEADLINE));
    return new Started(leader, term, lastIndex);
  }

  /** Has a follower miss a few commands, and checks that it catches up while more arrive. */
  public void checkCatchUp() throws InterruptedException {
    underOneLeader(() -> {
      int follower = torture.allBut(leader).getFirst();
      cluster.disconnect(follower);
      boolean leads = true;
      for (int size : MISSED_SIZES) {
        leads &= start(cluster.randomCommand() + "x".repeat(size));
        Thread.sleep(interval);
      }
      cluster.connect(follower);
      return leads && flow(Duration.ZERO, 0, CATCH_UP_DEADLINE);
    });
  }

  /**
   * Checks that a new leader repairs a log while commands arrive. It needs that server for its
   * majority. The log is too short or, on a former leader, has conflicting entries.
   */
  public void checkRepair() throws InterruptedException {
    underOneLeader(() -> {
      int behind = torture.onceIn(2) ? leader : torture.allBut(leader).getFirst();
      cluster.disconnect(behind);
      torture.startSome(behind, MISSED_COMMANDS);
      for (int i = 0; i < MISSED_COMMANDS; i++) {
        cluster.oneWithRetry(cluster.randomCommand(), cluster.size() - 1);
      }
      int old = torture.awaitLeader();
      cluster.disconnect(old);
      cluster.connect(behind);
      followLeader();
      boolean leads = flow(Duration.ZERO, 0, CATCH_UP_DEADLINE);
      cluster.connect(old);
      return leads;
    });
  }

  private void underOneLeader(Attempt attempt) throws InterruptedException {
    for (int newLeaders = 0; ; newLeaders++) {
      expect(
          newLeaders <= MAX_NEW_LEADERS,
          "%d leaders in a row were deposed while a command arrived every %d ms, although they could reach a majority; does each follower keep hearing from a busy leader?",
          newLeaders,
          interval.toMillis());
      cluster.oneWithRetry(cluster.randomCommand(), cluster.connectedServers().size());
      delayReplies(REPLY_DELAY);
      followLeader();
      // Where replies are RPCs too, the network duplicates them. A leader that retries on each
      // would multiply its traffic for as long as the stream lasts, which the lab does not forbid.
      Runnable resumeDuplicates = cluster.cluster().suspendDuplicates();
      boolean hasOneLeader = attempt.run();
      resumeDuplicates.run();
      delayReplies(Duration.ZERO);
      if (hasOneLeader) {
        return;
      }
    }
  }

  /** Returns before a new leader can have received a reply to its first requests. */
  private void followLeader() throws InterruptedException {
    leader = torture.awaitLeader();
    term = cluster.term(leader);
    cluster.step("S%d gets a command every %d ms".formatted(leader, interval.toMillis()));
  }

  /** A disconnected server's elections do not count. */
  private boolean hasNewerTerm() {
    return cluster.connectedServers().stream().anyMatch(server -> cluster.term(server) > term);
  }

  private void delayReplies(Duration delay) {
    for (int from : cluster.allServers()) {
      cluster.allServers().forEach(to -> cluster.holdReplies(from, to, delay));
    }
  }

  /**
   * Starts commands for at least this long, and at least up to this index. Ends with a wait for the
   * backlog, so that it does not count against a later deadline.
   */
  private boolean flow(Duration time, int minIndex, Duration deadline) throws InterruptedException {
    long beginNanos = System.nanoTime();
    Arrays.fill(progressNanos, beginNanos);
    int goal = Integer.MAX_VALUE;
    for (int count = 1;
        System.nanoTime() - beginNanos < time.toNanos()
            || lastIndex < minIndex
            || leastApplied() < goal;
        count++) {
      if (hasNewerTerm() || !start(cluster.randomCommand())) {
        return false;
      }
      goal = count == FIRST_COMMANDS ? lastIndex : goal;
      Thread.sleep(interval);
      checkEachServer(
          deadline, "while a command arrived every %d ms".formatted(interval.toMillis()));
    }
    while (leastApplied() < lastIndex && Rounds.isTimeLeft()) {
      if (hasNewerTerm()) {
        return false;
      }
      Thread.sleep(POLL);
      checkEachServer(deadline, "after a steady stream of commands");
    }
    return true;
  }

  private boolean start(Object command) {
    Optional<Started> started = cluster.start(leader, command).filter(it -> it.term() == term);
    started.ifPresent(it -> lastIndex = it.index());
    return started.isPresent();
  }

  private int leastApplied() {
    return cluster.connectedServers().stream()
        .mapToInt(cluster.servers()::applied)
        .min()
        .orElseThrow();
  }

  private void checkEachServer(Duration deadline, String when) {
    for (int server : cluster.connectedServers()) {
      int index = cluster.servers().applied(server);
      if (index > applied[server] || index >= lastIndex) {
        applied[server] = index;
        progressNanos[server] = System.nanoTime();
      }
      expect(
          System.nanoTime() - progressNanos[server] <= deadline.toNanos() || hasNewerTerm(),
          "server %d applied nothing for %d s %s; it is at index %d, and the log of the leader, server %d, ends at index %d",
          server,
          deadline.toSeconds(),
          when,
          index,
          leader,
          lastIndex);
    }
  }
}
