package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Records the calls and returns of clients' operations on an object as they happen.
 *
 * <p>A call has to be recorded before the operation begins, and its return after it has ended.
 * Events are ordered by a counter, not by a clock: clocks may differ or be too coarse. Then
 * operations that overlap could seem to follow each other, and a correct history would be judged
 * wrong.
 *
 * <p>Threading: any number of threads.
 */
public final class History<I, O> {

  private final LongSupplier nanoClock;
  private final long startNanos;

  // Guarded by this.
  private final List<Operation<I, O>> operations = new ArrayList<>();
  private long nextStamp;

  /** Creates an empty history whose seconds count from now. */
  public History() {
    this(System::nanoTime, System.nanoTime());
  }

  /**
   * Creates an empty history.
   *
   * @param nanoClock the time in nanoseconds
   * @param startNanos the time on that clock from which seconds count
   */
  public History(LongSupplier nanoClock, long startNanos) {
    this.nanoClock = nanoClock;
    this.startNanos = startNanos;
  }

  /** Records that a client calls an operation now. The result records its return. */
  public Call call(int client, I input) {
    synchronized (this) {
      int id = operations.size();
      operations.add(new Operation<>(id, client, input, nextStamp++, seconds(), Optional.empty()));
      return new Call(id);
    }
  }

  /** All operations so far, in the order of their calls. Those without a return are pending. */
  public synchronized List<Operation<I, O>> operations() {
    return List.copyOf(operations);
  }

  private double seconds() {
    return (nanoClock.getAsLong() - startNanos) / 1e9;
  }

  /** An operation that was called; it stays pending until {@link #returned} is called. */
  public final class Call {

    private final int id;

    private Call(int id) {
      this.id = id;
    }

    /** The operation's id, unique in its history. */
    public int id() {
      return id;
    }

    /**
     * Records that the operation returns now.
     *
     * @throws IllegalStateException if it has returned already
     */
    public void returned(O output) {
      synchronized (History.this) {
        Operation<I, O> called = operations.get(id);
        if (!called.isPending()) {
          throw new IllegalStateException(
              "operation %d of client %d has already returned %s"
                  .formatted(id, called.client(), called.output().orElseThrow()));
        }
        operations.set(
            id, called.with(Optional.of(new Operation.Return<>(output, nextStamp++, seconds()))));
      }
    }
  }
}
