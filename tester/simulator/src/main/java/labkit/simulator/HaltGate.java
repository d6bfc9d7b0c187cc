package labkit.simulator;

import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Pauses the running simulation so that an outside thread can inspect its threads and events
 * safely. Virtual time stops too, so the run is unaffected.
 */
final class HaltGate {

  private static final long POLL_NANOS = 1_000_000;

  /** A simulated thread may compute for a long time before it yields. */
  private static final long MAX_WAIT_NANOS = 1_000_000_000;

  /** Held by the scheduler's thread throughout a run, except while it is halted. */
  private final ReentrantLock runLock = new ReentrantLock();

  private volatile boolean isHaltRequested;

  /** The scheduler's thread calls this when a run starts, and {@link #end} when it ends. */
  void begin() {
    runLock.lock();
  }

  void end() {
    runLock.unlock();
  }

  /** Called on the scheduler's thread between two time slices. */
  void haltIfRequested() {
    if (isHaltRequested) {
      runLock.unlock();
      while (isHaltRequested) {
        LockSupport.parkNanos(POLL_NANOS);
      }
      runLock.lock();
    }
  }

  /** Runs the inspection during a halt, or anyway if the run does not halt within a second. */
  <T> T whileHalted(Supplier<T> inspection) {
    isHaltRequested = true;
    long deadline = System.nanoTime() + MAX_WAIT_NANOS;
    boolean isHalted = runLock.tryLock();
    while (!isHalted && System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_NANOS);
      isHalted = runLock.tryLock();
    }
    try {
      return inspection.get();
    } finally {
      isHaltRequested = false;
      if (isHalted) {
        runLock.unlock();
      }
    }
  }
}
