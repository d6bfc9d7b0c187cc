package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Records the calls and returns of client operations as they happen. Thread-safe.
 *
 * <p>Record a call before the operation starts, and its return after it ends. Events are ordered by
 * a counter because clocks can be skewed or too coarse. With a clock, overlapping operations could
 * appear sequential, and a correct history could be rejected.
 */
public final class History<I, O> {

  private final LongSupplier nanoClock;
  private final long startNanos;

  private final List<Operation<I, O>> operations = new ArrayList<>(); // guarded by this

  /** The counter that orders calls and returns; see {@link Operation}. Guarded by this. */
  private long nextStamp;

  public History() {
    this(System::nanoTime, System.nanoTime());
  }

  /** Times are measured from {@code startNanos} on this clock. */
  public History(LongSupplier nanoClock, long startNanos) {
    this.nanoClock = nanoClock;
    this.startNanos = startNanos;
  }

  /** Records that a client is calling an operation. Use the result to record its return. */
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

  /** An operation in progress. It stays pending until {@link #returned} is called. */
  public final class Call {

    private final int id;

    private Call(int id) {
      this.id = id;
    }

    public int id() {
      return id;
    }

    /** Records that the operation has returned. Throws IllegalStateException the second time. */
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
