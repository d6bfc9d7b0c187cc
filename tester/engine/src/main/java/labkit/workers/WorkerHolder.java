package labkit.workers;

import java.util.Optional;
import org.apache.commons.lang3.function.FailableSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds at most one {@link Worker}, which its owner replaces when it has ended or no longer suits
 * the next task. It makes sure that no process is left behind.
 *
 * <p>One thread starts and uses the workers; any thread may call the other methods.
 */
public final class WorkerHolder implements AutoCloseable {
  private record Held(Worker worker, Runnable closer) {}

  // Written only while holding this object's lock.
  private volatile @Nullable Held held;
  private volatile boolean isClosed;

  /** The latest worker, which may have ended; empty once it has been discarded. */
  public Optional<Worker> current() {
    return Optional.ofNullable(held).map(Held::worker);
  }

  /** The current worker, or a new one if it has ended. */
  public <E extends Exception> Worker ensure(FailableSupplier<Worker, E> starter) throws E {
    Optional<Worker> running = current().filter(it -> !it.hasEnded());
    if (running.isPresent()) {
      return running.get();
    }
    discard();
    Worker next = starter.get();
    return hold(next, next::close);
  }

  /**
   * Replaces the current worker. {@code closer} ends the new one, with anything that belongs to it.
   */
  public synchronized Worker hold(Worker next, Runnable closer) {
    discard();
    held = new Held(next, closer);
    if (isClosed) { // by another thread, while the worker was starting
      discard();
    }
    return next;
  }

  public synchronized void discard() {
    Held old = held;
    held = null;
    if (old != null) {
      old.closer.run();
    }
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Ends the current worker, and any later one at once. */
  @Override
  public synchronized void close() {
    isClosed = true;
    discard();
  }
}
