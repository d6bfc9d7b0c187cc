package labkit.simulator;

import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Stops the running simulation while a thread outside of it looks at its threads and events, which
 * would change meanwhile. Virtual time stops, too, so the run stays the same.
 */
final class Halt {

  private static final long LOOK_EVERY_NANOS = 1_000_000;

  /** A simulated thread may compute for long before it lets others run. */
  private static final long MAX_NANOS = 1_000_000_000;

  /** Held by the thread of the simulation, except while somebody looks. */
  private final ReentrantLock turn = new ReentrantLock();

  private volatile boolean isAsked;

  /** A simulation begins on the calling thread. */
  void begin() {
    turn.lock();
  }

  void end() {
    turn.unlock();
  }

  /** Called by the thread of the simulation when no simulated thread runs. */
  void awaitIfAsked() {
    if (isAsked) {
      turn.unlock();
      while (isAsked) {
        LockSupport.parkNanos(LOOK_EVERY_NANOS);
      }
      turn.lock();
    }
  }

  /**
   * Looks while the simulation stands still. If a simulated thread does not let others run, looks
   * all the same.
   */
  <T> T during(Supplier<T> look) {
    isAsked = true;
    long end = System.nanoTime() + MAX_NANOS;
    boolean isHalted = turn.tryLock();
    while (!isHalted && System.nanoTime() < end) {
      LockSupport.parkNanos(LOOK_EVERY_NANOS);
      isHalted = turn.tryLock();
    }
    try {
      return look.get();
    } finally {
      isAsked = false;
      if (isHalted) {
        turn.unlock();
      }
    }
  }
}
