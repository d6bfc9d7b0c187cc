package labkit.grader;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Lends out the workers that repeat runs to check their determinism. Checks are rare, so threads
 * that grade the same code can share a few warm workers. Thread-safe.
 */
final class CheckWorkers implements AutoCloseable {

  /** With this many, waiting for one is usually quicker than warming up another. */
  private static final int USUAL_COUNT = 2;

  /** After this long, they are probably all busy with slow runs. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  private final IntSupplier maxCount;

  // Guarded by this.
  private final Deque<CachedWorker> idle = new ArrayDeque<>();
  private int lent;

  /** Takes the number of workers that there is memory for, which may change. */
  CheckWorkers(IntSupplier maxCount) {
    this.maxCount = maxCount;
  }

  /** Prefers the worker that was used last, because it is the warmest. */
  synchronized CachedWorker borrow(Supplier<CachedWorker> newWorker) {
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    try {
      while (idle.isEmpty() && lent > 0) {
        long nanosLeft = deadline - System.nanoTime();
        if (lent >= maxCount.getAsInt()) {
          wait();
        } else if (lent >= USUAL_COUNT && nanosLeft > 0) {
          TimeUnit.NANOSECONDS.timedWait(this, nanosLeft);
        } else {
          break;
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    }
    lent++;
    return idle.isEmpty() ? newWorker.get() : idle.pop();
  }

  /** Takes back a borrowed worker, or another in its place. */
  synchronized void giveBack(CachedWorker worker) {
    lent--;
    idle.push(worker);
    notifyAll();
    trim();
  }

  /** Ends the idle workers' processes that there is no longer memory for. */
  synchronized void trim() {
    idle.stream().skip(Math.max(0, maxCount.getAsInt() - lent)).forEach(CachedWorker::discard);
  }

  /** Call this once every worker has been given back. */
  @Override
  public synchronized void close() throws IOException {
    while (!idle.isEmpty()) {
      idle.pop().close();
    }
  }
}
