package labkit.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import labkit.UserCode;
import labkit.simulator.hooks.HeldLocks;

/**
 * Remembers where each held {@code ReentrantLock} was taken. Unlike a monitor, it can outlast the
 * method that took it, so its holder's stack may not show that.
 */
@SuppressWarnings("ReferenceEquality") // locks go by identity
final class LockOrigins {

  private record Origin(Object lock, SimulatedThread thread, long nanos, Throwable stack) {}

  private final List<Origin> held = new ArrayList<>();

  void onAcquired(Object lock, SimulatedThread thread) {
    if (HeldLocks.isReentrantSync(lock)) {
      held.add(new Origin(lock, thread, thread.nanosSinceRunStart(), new Throwable()));
    }
  }

  void onReleased(Object lock) {
    for (int i = held.size() - 1; i >= 0; i--) {
      if (held.get(i).lock == lock) {
        held.remove(i);
      }
    }
  }

  /** Describes the locks that have been held for some time, and that a thread is waiting for. */
  Stream<String> describeWanted(SimulatedThreads threads, long nowNanos, Duration atLeast) {
    return held.stream()
        .filter(it -> nowNanos - it.nanos >= atLeast.toNanos())
        .filter(it ->
            threads.alive().anyMatch(waiter -> LockSupport.getBlocker(waiter.thread()) == it.lock))
        .flatMap(it ->
            UserCode.solutionFrames(it.stack.getStackTrace()).stream()
                .limit(1)
                .filter(frame -> UserCode.jarOf(frame.getClassName()).isEmpty())
                .map(frame ->
                    String.format(
                        Locale.ROOT,
                        "%s took a lock in %s at %.3f s, and still held it %.1f s later",
                        it.thread,
                        UserCode.describeMethod(frame),
                        it.nanos / 1e9,
                        (nowNanos - it.nanos) / 1e9)));
  }
}
