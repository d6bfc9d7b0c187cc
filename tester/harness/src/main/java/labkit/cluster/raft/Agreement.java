package labkit.cluster.raft;

import java.time.Duration;
import java.util.Optional;
import labkit.Requirement;
import labkit.cluster.environment.CalmPeriod;
import labkit.cluster.raft.RaftCluster.Started;
import labkit.cluster.requirements.Backtracking;

/**
 * Reaches agreement on one command: gives it to a leader, and waits until enough servers have
 * applied it or a timeout suggests that the leader has lost it.
 */
final class Agreement {

  private static final Duration TOTAL_TIMEOUT = Requirement.AGREEMENT.limit();
  private static final Duration COMMIT_TIMEOUT = Requirement.COMMIT.limit();
  private static final Duration LEADER_POLL = Duration.ofMillis(50);
  private static final Duration COMMIT_POLL = Duration.ofMillis(20);

  private final RaftCluster cluster;
  private final Object command;
  private final int minServers;

  private long deadlineNanos = System.nanoTime() + TOTAL_TIMEOUT.toNanos();
  private int firstServerToAsk;
  private boolean wasAccepted;

  /** How long this agreement may take if a leader has to backtrack. */
  private Duration extendedTimeout = TOTAL_TIMEOUT;

  Agreement(RaftCluster cluster, Object command, int minServers) {
    this.cluster = cluster;
    this.command = command;
    this.minServers = minServers;
  }

  /** Whether any leader has accepted the command. */
  boolean wasAccepted() {
    return wasAccepted;
  }

  private boolean isTimeLeft() {
    return System.nanoTime() < deadlineNanos;
  }

  private interface Attempt<T> {
    Optional<T> run() throws InterruptedException;
  }

  /** Runs an attempt. If it fails under extra faults (make FAULTS=...), retries without them. */
  private <T> Optional<T> runOrRetryWithoutFaults(Attempt<T> attempt) throws InterruptedException {
    Optional<T> result = attempt.run();
    if (result.isPresent() || !cluster.cluster().hasExtraFaults()) {
      return result;
    }
    try (CalmPeriod _ = CalmPeriod.begin()) {
      deadlineNanos = System.nanoTime() + TOTAL_TIMEOUT.toNanos();
      return attempt.run();
    }
  }

  /** Retries until the command is applied, and returns its log index; empty if time runs out. */
  Optional<Integer> tryUntilAgreed() throws InterruptedException {
    Optional<Integer> index = runOrRetryWithoutFaults(this::tryUntilDeadline);
    if (index.isPresent() || extendedTimeout.equals(TOTAL_TIMEOUT)) {
      return index;
    }
    try (CalmPeriod _ = CalmPeriod.begin()) {
      deadlineNanos += extendedTimeout.minus(TOTAL_TIMEOUT).toNanos();
      return tryUntilDeadline();
    }
  }

  private Optional<Integer> tryUntilDeadline() throws InterruptedException {
    Optional<Integer> index;
    do {
      Optional<Started> started = startOnLeader();
      started.ifPresent(this::allowForBacktracking);
      index = awaitApplied(started);
    } while (index.isEmpty() && isTimeLeft());
    return index;
  }

  private void allowForBacktracking(Started started) {
    Backtracking backtracking = cluster.run().backtracking();
    for (int server : cluster.servers().connected()) {
      extendedTimeout =
          backtracking.extend(
              extendedTimeout, started.term(), started.index(), cluster.servers().applied(server));
    }
  }

  /** Like {@link #tryUntilAgreed}, but gives the command to a leader only once. */
  Optional<Integer> tryOnce() throws InterruptedException {
    return awaitApplied(runOrRetryWithoutFaults(this::startOnLeader));
  }

  private Optional<Integer> awaitApplied(Optional<Started> started) throws InterruptedException {
    // A retry asks the next server first, in case this one is a deposed leader.
    firstServerToAsk = started.map(it -> cluster.after(it.server(), 1)).orElse(0);
    return started.isPresent() && awaitAppliedAt(started.get().index())
        ? started.map(Started::index)
        : Optional.empty();
  }

  /** Tries the connected servers in turn until one accepts the command. */
  private Optional<Started> startOnLeader() throws InterruptedException {
    while (isTimeLeft()) {
      for (int i = 0; i < cluster.size(); i++) {
        int server = cluster.after(firstServerToAsk, i);
        Optional<Started> started =
            cluster.servers().isConnected(server)
                ? cluster.start(server, command)
                : Optional.empty();
        if (started.isPresent()) {
          wasAccepted = true;
          return started;
        }
      }
      Thread.sleep(LEADER_POLL);
    }
    return Optional.empty();
  }

  private boolean awaitAppliedAt(int index) throws InterruptedException {
    long endNanos = System.nanoTime() + COMMIT_TIMEOUT.toNanos();
    while (System.nanoTime() < endNanos) {
      if (cluster.nCommitted(index) >= minServers
          && cluster.appliedLog.command(index).equals(command)) {
        return true;
      }
      Thread.sleep(COMMIT_POLL);
    }
    return false;
  }
}
