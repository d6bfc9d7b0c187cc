package labkit.junit;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Objects;
import java.util.function.Supplier;
import labkit.checker.GuardedHistory;
import labkit.checker.History;
import labkit.checker.Model;
import labkit.checker.ModelVerdict;
import labkit.simulator.Simulation;
import labkit.simulator.UntimedWork;
import org.apiguardian.api.API;

/**
 * Records the concurrent operations of a {@link SimulatedTest}, and checks that they are
 * linearizable with respect to a {@link Model}.
 *
 * <pre>{@code
 * var history = new SimulatedHistory<>(new CounterModel());
 * try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
 *   threads.execute(() -> history.call(0, new Add(1), () -> counter.addAndGet(1)));
 *   threads.execute(() -> history.call(1, new Add(2), () -> counter.addAndGet(2)));
 * }
 * history.checkLinearizable();
 * }</pre>
 *
 * <p>This class is thread-safe, but the race detector does not see its lock, so recording neither
 * causes nor hides a data race. A test with a cluster uses {@code labkit.cluster.ModelHistory}
 * instead, which also draws a timeline.
 *
 * @param <I> the model's input: an operation and its arguments
 * @param <O> the model's output: an operation's result
 */
@API(status = STABLE)
public final class SimulatedHistory<I, O> {

  private final GuardedHistory<I, O> history;

  /**
   * Creates an empty history.
   *
   * @param model the specification of the object under test, which must be in its initial state
   */
  public SimulatedHistory(Model<?, I, O> model) {
    history =
        new GuardedHistory<>(
            Objects.requireNonNull(model, "model"), SimulatedHistory::virtualNanos);
  }

  /**
   * Performs one operation on the calling thread, and records its call and its result. If it
   * throws, the exception propagates and the operation stays <em>pending</em>: it may take effect
   * once, at any later time, or not at all.
   *
   * @param client a number that identifies the caller in a failure's explanation
   * @param input the operation, as the model sees it
   * @param call performs the operation, and returns the model's output, which must not be null
   * @return what {@code call} returned
   * @throws IllegalStateException outside a {@link SimulatedTest}
   */
  public O call(int client, I input, Supplier<O> call) {
    requireSimulation();
    History<I, O>.Call recorded = UntimedWork.call(() -> history.call(client, input));
    O output = call.get();
    UntimedWork.run(() -> history.returned(recorded, output));
    return output;
  }

  /**
   * Checks the history so far. Calls still in progress count as pending. The check takes no virtual
   * time. If the search exceeds its budget, the test goes on, and is reported as aborted unless it
   * fails.
   *
   * @throws AssertionError if the history is not linearizable, a call returned null, or no call has
   *     a known result
   * @throws IllegalStateException if the model breaks its contract, or a recorded value has been
   *     modified, or outside a {@link SimulatedTest}
   */
  public void checkLinearizable() {
    requireSimulation();
    switch (UntimedWork.call(() -> history.check(UntimedWork::countStep))) {
      case ModelVerdict.Legal _ -> {
        if (UntimedWork.call(history::provesNothing)) {
          throw new AssertionError(GuardedHistory.PROVES_NOTHING);
        }
      }
      case ModelVerdict.Illegal illegal -> throw new AssertionError(illegal.message());
      case ModelVerdict.Undecided _ -> UntimedWork.markOverBudget();
    }
  }

  // JUnit's own JVM also runs a test's field initializers, and it cannot link to Simulation.
  private static long virtualNanos() {
    return Simulation.nanosSinceStart();
  }

  private static void requireSimulation() {
    if (System.getProperty(Simulation.SEED_PROPERTY) == null) {
      throw new IllegalStateException("a SimulatedHistory works only in a @SimulatedTest");
    }
  }
}
