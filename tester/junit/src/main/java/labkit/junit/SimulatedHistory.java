package labkit.junit;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Objects;
import java.util.function.Supplier;
import labkit.checker.History;
import labkit.checker.Model;
import labkit.checker.ModelChecker;
import labkit.checker.ModelVerdict;
import labkit.simulator.Simulation;
import labkit.simulator.hooks.HappensBeforeHooks;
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

  private final Model<?, I, O> model;
  private final History<I, O> history =
      new History<>(SimulatedHistory::virtualNanos, /* startNanos= */ 0);

  /**
   * Creates an empty history.
   *
   * @param model the specification of the object under test, which must be in its initial state
   */
  public SimulatedHistory(Model<?, I, O> model) {
    this.model = Objects.requireNonNull(model, "model");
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
    History<I, O>.Call recorded = history.call(client, input);
    O output = call.get();
    recorded.returned(output);
    return output;
  }

  /**
   * Checks the history so far. Calls still in progress count as pending.
   *
   * @throws AssertionError if the history is not linearizable, or the search exceeds its budget
   * @throws IllegalStateException if the model breaks its contract, or outside a {@link
   *     SimulatedTest}
   */
  public void checkLinearizable() {
    requireSimulation();
    // The model reads values that other threads handed over through the history's invisible lock.
    HappensBeforeHooks.ignoreEdges();
    try {
      switch (ModelChecker.check(model, history.operations())) {
        case ModelVerdict.Legal _ -> {}
        case ModelVerdict.Illegal illegal -> throw new AssertionError(illegal.message());
        case ModelVerdict.Undecided(String message) -> throw new AssertionError(message);
      }
    } finally {
      HappensBeforeHooks.stopIgnoringEdges();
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
