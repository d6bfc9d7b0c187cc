package labkit.cluster.internal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.cluster.environment.RealTimeDeadlock;
import labkit.cluster.environment.RealTimeDeadlock.Kind;

/**
 * Fails a real-time test when server threads are deadlocked.
 *
 * <p>A cycle of waiting threads is fatal even if other threads still send heartbeats. Threads are
 * sampled one at a time, though, so two busy locks can look like a cycle. A cycle therefore counts
 * only if many consecutive samples show it.
 *
 * <p>In a chain, threads wait for a lock whose holder is waiting for something else. A chain may
 * still resolve, so it counts only after a long time without progress. That time is counted in
 * periods, not read from a clock, because the machine may have been busy or suspended.
 */
final class DeadlockWatch implements AutoCloseable {

  static final Duration PERIOD = Duration.ofSeconds(5);

  /** A chain counts as a deadlock after this many periods without an event that shows progress. */
  private static final int QUIET_PERIODS = 2;

  private static final int SAMPLES_TO_CONFIRM_CYCLE = 10;
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(200);

  private final RunParts run;
  private final Duration period;
  private final Thread thread;

  DeadlockWatch(RunParts run, Duration period) {
    this.run = run;
    this.period = period;
    thread = Thread.ofPlatform().daemon().name("deadlock-watch").start(this::watch);
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  /** Ends when interrupted, or when the test has its verdict. */
  private void watch() {
    long progress = run.events().progressCount();
    int quietPeriods = 0;
    List<RealTimeDeadlock> previouslyFound = List.of();
    try {
      while (!run.verdict().isDecided()) {
        Thread.sleep(period);
        quietPeriods = run.events().progressCount() == progress ? quietPeriods + 1 : 0;
        progress = run.events().progressCount();
        List<RealTimeDeadlock> found = find(run);
        RealTimeDeadlock persistent =
            RealTimeDeadlock.firstPersistent(previouslyFound, found).orElse(null);
        if (persistent != null
            && isConfirmed(persistent, quietPeriods)
            && !run.verdict().isDecided()) {
          run.verdict().fail(new DeadlockError(message(persistent)));
        }
        previouslyFound = found;
      }
    } catch (InterruptedException _) {
      // The test is over.
    }
  }

  private boolean isConfirmed(RealTimeDeadlock deadlock, int quietPeriods)
      throws InterruptedException {
    if (deadlock.kind() == Kind.CHAIN) {
      return quietPeriods >= QUIET_PERIODS;
    }
    for (int i = 0; i < SAMPLES_TO_CONFIRM_CYCLE; i++) {
      Thread.sleep(SAMPLE_INTERVAL);
      if (RealTimeDeadlock.firstPersistent(List.of(deadlock), find(run)).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private String message(RealTimeDeadlock deadlock) {
    return deadlock.kind() == Kind.CYCLE
        ? deadlock.summary()
        : "no progress for %d s; %s"
            .formatted(period.multipliedBy(QUIET_PERIODS).toSeconds(), deadlock.summary());
  }

  static List<RealTimeDeadlock> find(RunParts run) {
    return RealTimeDeadlock.find(ServerThreads.liveThreadsOf(run.owner()), run.mode().inFlightRpcs);
  }

  /** Returns a deadlock that two consecutive samples show, if any. */
  static Optional<RealTimeDeadlock> findAfterFailure(RunParts run) throws InterruptedException {
    List<RealTimeDeadlock> first = find(run);
    if (first.isEmpty()) {
      return Optional.empty();
    }
    Thread.sleep(SAMPLE_INTERVAL);
    return RealTimeDeadlock.firstPersistent(first, find(run));
  }
}
