package labkit.grader;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Lends out the workers that repeat runs to check their determinism. Checks are rare, so threads
 * that grade the same code can share a few warm workers. Thread-safe.
 */
final class CheckWorkers implements AutoCloseable {

  private final IntSupplier maxCount;

  // Guarded by this.
  private final Deque<CachedWorker> idle = new ArrayDeque<>();
  private int lent;

  /** Takes the number of workers that may run. Call {@link #resize} when it changes. */
  CheckWorkers(IntSupplier maxCount) {
    this.maxCount = maxCount;
  }

  /** Prefers a suitable worker, and then the one that was used last, because it is the warmest. */
  synchronized CachedWorker borrow(
      Predicate<CachedWorker> isSuitable, Supplier<CachedWorker> newWorker) {
    try {
      while (idle.isEmpty() && lent > 0 && lent >= maxCount.getAsInt()) {
        wait();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    }
    lent++;
    Optional<CachedWorker> found =
        idle.stream().filter(isSuitable).findFirst().or(() -> idle.stream().findFirst());
    found.ifPresent(idle::remove);
    return found.orElseGet(newWorker);
  }

  /** Takes back a borrowed worker, or another in its place. */
  synchronized void giveBack(CachedWorker worker) {
    lent--;
    idle.push(worker);
    resize();
  }

  /** Lets waiting threads start a worker, or ends the processes of surplus idle workers. */
  synchronized void resize() {
    notifyAll();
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
