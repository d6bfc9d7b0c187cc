package labkit.cluster.raft;

import java.time.Duration;
import java.util.Optional;
import labkit.cluster.environment.CalmPeriod;
import labkit.cluster.raft.RaftCluster.Started;

/**
 * Gets one command agreed on: gives it to a leader, and waits until enough servers have applied it,
 * or until the leader must have lost it.
 */
final class Agreement {

  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration COMMIT_LIMIT = Duration.ofSeconds(2);
  private static final Duration PAUSE_WITHOUT_LEADER = Duration.ofMillis(50);
  private static final Duration COMMIT_POLL = Duration.ofMillis(20);

  private final RaftCluster cluster;
  private final Object command;
  private final int expectedServers;

  private long deadline = System.nanoTime() + LIMIT.toNanos();
  private int askFirst;

  Agreement(RaftCluster cluster, Object command, int expectedServers) {
    this.cluster = cluster;
    this.command = command;
    this.expectedServers = expectedServers;
  }

  private boolean isTimeLeft() {
    return System.nanoTime() < deadline;
  }

  private interface Attempt<T> {
    Optional<T> run() throws InterruptedException;
  }

  /** Injected faults may have used up the time, so the attempt then gets it again without them. */
  private <T> Optional<T> allowingForFaults(Attempt<T> attempt) throws InterruptedException {
    Optional<T> result = attempt.run();
    if (result.isPresent() || !cluster.cluster().hasExtraFaults()) {
      return result;
    }
    try (CalmPeriod _ = CalmPeriod.begin()) {
      deadline = System.nanoTime() + LIMIT.toNanos();
      return attempt.run();
    }
  }

  /** Tries until the command has been agreed on, or the time is up. */
  Optional<Integer> tryUntilAgreed() throws InterruptedException {
    return allowingForFaults(() -> {
      Optional<Integer> index = awaitApplied(startOnLeader());
      while (index.isEmpty() && isTimeLeft()) {
        index = awaitApplied(startOnLeader());
      }
      return index;
    });
  }

  /**
   * Gives the command to a leader once, and waits until it has been applied.
   *
   * @return the command's index; empty if there was no agreement in time, or no leader
   */
  Optional<Integer> tryOnce() throws InterruptedException {
    return awaitApplied(allowingForFaults(this::startOnLeader));
  }

  private Optional<Integer> awaitApplied(Optional<Started> started) throws InterruptedException {
    askFirst = started.map(at -> cluster.after(at.server(), 1)).orElse(0);
    return started.isPresent() && isAppliedSoon(started.get().index())
        ? started.map(Started::index)
        : Optional.empty();
  }

  /** Asks the connected servers in turn until one takes the command. */
  private Optional<Started> startOnLeader() throws InterruptedException {
    while (isTimeLeft()) {
      for (int i = 0; i < cluster.size(); i++) {
        int server = cluster.after(askFirst, i);
        Optional<Started> started =
            cluster.servers().isConnected(server)
                ? cluster.start(server, command)
                : Optional.empty();
        if (started.isPresent()) {
          return started;
        }
      }
      Thread.sleep(PAUSE_WITHOUT_LEADER);
    }
    return Optional.empty();
  }

  private boolean isAppliedSoon(int index) throws InterruptedException {
    long end = System.nanoTime() + COMMIT_LIMIT.toNanos();
    while (System.nanoTime() < end) {
      if (cluster.nCommitted(index) >= expectedServers
          && cluster.applied.command(index).equals(command)) {
        return true;
      }
      Thread.sleep(COMMIT_POLL);
    }
    return false;
  }
}
