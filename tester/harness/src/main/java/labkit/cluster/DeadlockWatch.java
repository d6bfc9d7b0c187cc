package labkit.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.cluster.environment.RealTimeDeadlock;
import labkit.cluster.environment.RealTimeDeadlock.Kind;

/**
 * Ends a test in real time when threads of servers wait for each other.
 *
 * <p>If they wait in a circle, they wait for ever, even if other threads still send heartbeats. But
 * the threads are read one after the other, so two locks in much use may look like a circle. So a
 * circle counts only if each of many samples shows it.
 *
 * <p>If there is no circle, the last thread may still go on. That counts only after a long time
 * without events. Time alone proves nothing, since the computer may have been busy or suspended. So
 * this class counts its own samples instead.
 */
final class DeadlockWatch implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofSeconds(5);

  /** After this many periods without an event, nothing goes on any more. */
  private static final int QUIET_PERIODS = 2;

  private static final int SAMPLES_OF_A_CIRCLE = 10;
  private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(200);

  private final TestRun run;
  private final Thread thread;

  DeadlockWatch(TestRun run) {
    this.run = run;
    thread = Thread.ofPlatform().daemon().name("deadlock-watch").start(this::watch);
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  /** Ends when interrupted, or when the test has its verdict. */
  private void watch() {
    long moves = run.events().moves();
    int quiet = 0;
    List<RealTimeDeadlock> suspected = List.of();
    try {
      while (!run.isDecided()) {
        Thread.sleep(PERIOD);
        quiet = run.events().moves() == moves ? quiet + 1 : 0;
        moves = run.events().moves();
        List<RealTimeDeadlock> found = find(run);
        Optional<RealTimeDeadlock> lasting = RealTimeDeadlock.lasting(suspected, found);
        if (lasting.isPresent() && isProven(lasting.get(), quiet) && !run.isDecided()) {
          run.fail(new DeadlockError(message(lasting.get())));
        }
        suspected = found;
      }
    } catch (InterruptedException _) {
      // The test is over.
    }
  }

  private boolean isProven(RealTimeDeadlock deadlock, int quiet) throws InterruptedException {
    if (deadlock.kind() == Kind.CHAIN) {
      return quiet >= QUIET_PERIODS;
    }
    for (int i = 0; i < SAMPLES_OF_A_CIRCLE; i++) {
      Thread.sleep(BETWEEN_SAMPLES);
      if (RealTimeDeadlock.lasting(List.of(deadlock), find(run)).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private static String message(RealTimeDeadlock deadlock) {
    return deadlock.kind() == Kind.CIRCLE
        ? deadlock.what()
        : "no progress for %d s; %s"
            .formatted(PERIOD.multipliedBy(QUIET_PERIODS).toSeconds(), deadlock.what());
  }

  static List<RealTimeDeadlock> find(TestRun run) {
    return RealTimeDeadlock.find(ServerThreads.of(run), run.time.openRpcs);
  }

  /** A deadlock at the end of a failed test, if two samples show it. */
  static Optional<RealTimeDeadlock> atTheEndOf(TestRun run) throws InterruptedException {
    List<RealTimeDeadlock> first = find(run);
    if (first.isEmpty()) {
      return Optional.empty();
    }
    Thread.sleep(BETWEEN_SAMPLES);
    return RealTimeDeadlock.lasting(first, find(run));
  }
}
