package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import labkit.events.OneLine;
import org.jspecify.annotations.Nullable;

/**
 * A {@link History} of an author's own values, which gives no verdict if they cannot be trusted.
 * This class is internal to the kit: tests use {@code ModelHistory} or {@code SimulatedHistory}.
 *
 * <p>Thread-safe. It never runs the author's code while holding a lock.
 */
public final class GuardedHistory<I, O> {

  /** The failure message for a history that {@link #provesNothing}. */
  public static final String PROVES_NOTHING =
      "no operation has a known result, so the history proves nothing; check it after at least one call has succeeded";

  private record Recorded(int operation, String role, Object value, long fingerprint) {}

  private final Model<?, I, O> model;
  private final History<I, O> history;
  private final List<Recorded> values = new ArrayList<>(); // guarded by this

  /** The first null value's error, kept because an executor may swallow it. */
  private volatile @Nullable IllegalArgumentException rejection;

  public GuardedHistory(Model<?, I, O> model, LongSupplier nanoClock) {
    this.model = model;
    history = new History<>(nanoClock, /* startNanos= */ 0);
  }

  /** Records that a client is calling an operation. */
  public History<I, O>.Call call(int client, @Nullable I input) {
    if (input == null) {
      throw reject("client " + client + "'s input is null");
    }
    History<I, O>.Call call = history.call(client, input);
    remember(new Recorded(call.id(), "input", input, Fingerprint.of(input)));
    return call;
  }

  /** Records an operation's result. */
  public void returned(History<I, O>.Call call, @Nullable O output) {
    if (output == null) {
      throw reject(
          describe(call.id())
              + " returned null; if that is a correct result, record it as an Optional");
    }
    remember(new Recorded(call.id(), "output", output, Fingerprint.of(output)));
    call.returned(output);
  }

  public List<Operation<I, O>> operations() {
    return history.operations();
  }

  /** Whether no result is known, so that any service would pass. */
  public boolean provesNothing() {
    return operations().stream().allMatch(it -> it.output().map(model::isAmbiguous).orElse(true));
  }

  /**
   * Checks the operations so far.
   *
   * @param onStep called before each of the model's steps
   * @throws AssertionError if an input or output was null
   * @throws IllegalStateException if one has been modified, or the model breaks its contract
   */
  public ModelVerdict check(Runnable onStep) {
    IllegalArgumentException rejected = rejection;
    if (rejected != null) {
      throw new AssertionError(rejected.getMessage(), rejected);
    }
    List<Operation<I, O>> operations = operations();
    for (Recorded recorded : recordedValues()) {
      if (Fingerprint.of(recorded.value) != recorded.fingerprint) {
        throw new IllegalStateException(
            "cannot check the history: the %s of %s was modified after it was recorded, and is now %s; record a copy"
                .formatted(
                    recorded.role,
                    describe(recorded.operation),
                    OneLine.of(recorded.value.toString())));
      }
    }
    return ModelChecker.check(model, operations, onStep);
  }

  private synchronized void remember(Recorded value) {
    values.add(value);
  }

  private synchronized List<Recorded> recordedValues() {
    return List.copyOf(values);
  }

  private synchronized IllegalArgumentException reject(String message) {
    IllegalArgumentException error = new IllegalArgumentException(message);
    if (rejection == null) {
      rejection = error;
    }
    return error;
  }

  private String describe(int id) {
    Operation<I, O> operation = operations().get(id);
    return "client %d's call %s"
        .formatted(operation.client(), OneLine.of(operation.input().toString()));
  }
}
