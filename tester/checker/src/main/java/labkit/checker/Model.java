package labkit.checker;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Objects;
import org.apiguardian.api.API;

/**
 * The sequential specification of a service: how it behaves when operations run one at a time. A
 * history of concurrent operations is <em>linearizable</em> if the model gives the same outputs for
 * some order of them, in which each takes effect between its call and its return.
 *
 * <p>This model specifies a counter whose only operation adds a number and returns the total:
 *
 * <pre>{@code
 * record Add(int amount) {}
 *
 * class CounterModel implements Model<Integer, Add, Integer> {
 *   public Integer initial() {
 *     return 0;
 *   }
 *
 *   public Step<Integer, Integer> step(Integer total, Add add) {
 *     int next = total + add.amount();
 *     return new Step<>(next, next);
 *   }
 * }
 * }</pre>
 *
 * <p>To check a service against a model, record its calls in a {@code labkit.cluster.ModelHistory}
 * (in a lab test) or a {@code labkit.junit.SimulatedHistory} (in a test without a cluster).
 *
 * <p><b>States, inputs and outputs are values.</b> They must not be null, must never be modified,
 * and need {@code equals}, {@code hashCode} and a readable {@code toString}. Records, enums,
 * strings, numbers, {@code Optional}, {@code List}, {@code Set} and {@code Map} all work; arrays
 * and {@code ArrayDeque} do not. If the model throws, returns null, or is caught modifying a state,
 * the check throws an {@link IllegalStateException} that blames the model instead of the service.
 *
 * <p><b>The search has a fixed budget,</b> because its cost can grow exponentially with the number
 * of overlapping operations. A history that exceeds it is <em>undecided</em>: the run neither
 * passes nor fails. To stay within the budget, use a handful of clients, retry calls instead of
 * leaving many pending, and choose operations whose outputs soon reveal the order of earlier
 * writes. For example, alternate adding to a collection with reading or removing from it, instead
 * of filling it first.
 *
 * @param <S> the state of the service, or of one {@linkplain #partition partition}
 * @param <I> an operation and its arguments; usually a sealed interface with a record per operation
 * @param <O> an operation's result
 */
@API(status = STABLE)
public interface Model<S, I, O> {

  /**
   * Returns the state before any operation.
   *
   * @return the state in which the service, or each of its partitions, starts
   */
  S initial();

  /**
   * Executes one operation. This must be a pure function, and must accept any input in any state,
   * because the checker also tries orders that never happened. If the operation is impossible in
   * this state, return the same state and an output that says so.
   *
   * @param state the state before the operation; copy it instead of modifying it
   * @param input the operation
   * @return the next state and the correct output
   */
  Step<S, O> step(S state, I input);

  /**
   * Names the independent part of the service that an operation uses, such as its key. Each
   * partition has its own state and is checked separately, which is much faster. Do not override
   * this if any operation, such as a transaction, spans partitions.
   *
   * @param input the operation
   * @return a value that is equal for operations in the same partition; by default, a constant
   */
  default Object partition(I input) {
    return "";
  }

  /**
   * Tells whether a recorded output, such as ErrMaybe or a timeout, leaves the outcome unknown. The
   * operation then counts as <em>pending</em>, like one that never returned: it may take effect
   * once, at any time after its call, or not at all. {@link #step} never needs to return such an
   * output.
   *
   * @param output what a client received
   * @return whether the operation may or may not have been executed; by default, false
   */
  default boolean isAmbiguous(O output) {
    return false;
  }

  /**
   * The effect of one operation.
   *
   * @param <S> the type of the state
   * @param <O> the type of the output
   * @param state the state after the operation
   * @param output what the client must receive, compared with {@code equals}; for an operation
   *     without a result, use a constant such as {@code "OK"}
   */
  record Step<S, O>(S state, O output) {

    /** Rejects a null state or output. */
    public Step {
      Objects.requireNonNull(state, "a state must not be null; use Optional");
      Objects.requireNonNull(output, "an output must not be null; use Optional or a constant");
    }
  }
}
