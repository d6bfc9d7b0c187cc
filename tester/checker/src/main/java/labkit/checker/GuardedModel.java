package labkit.checker;

import java.util.function.Supplier;
import labkit.events.OneLine;

/** Detects bugs in an author's model, which would otherwise be blamed on the service. */
final class GuardedModel<S, I, O> implements Model<S, I, O> {

  /** Repeating every step would double the cost, and most bugs show in the first few. */
  private static final int REPEATED_STEPS = 32;

  private static final String NOT_A_VALUE =
      "gave unequal results when called twice; it must be deterministic, and states and outputs"
          + " need equals and hashCode (arrays and ArrayDeque lack them; use a List)";

  private final Model<S, I, O> model;
  private final Runnable onStep;
  private final long modelFingerprint;
  private long steps;

  GuardedModel(Model<S, I, O> model, Runnable onStep) {
    this.model = model;
    this.onStep = onStep;
    modelFingerprint = Fingerprint.ofFields(model);
  }

  /** Call this before blaming the service. Backtracking cannot undo changes to a model's fields. */
  void requireUnchangedFields() {
    if (Fingerprint.ofFields(model) != modelFingerprint) {
      throw bug(
          "it",
          "modified its own fields; keep everything in the state that step returns, or mark a harmless field transient");
    }
  }

  @Override
  public S initial() {
    S state = call(model::initial, () -> "initial()");
    if (!isSameValue(state, model.initial())) {
      throw bug("initial()", NOT_A_VALUE);
    }
    return state;
  }

  @Override
  public Step<S, O> step(S state, I input) {
    return steps++ < REPEATED_STEPS ? stepTwice(state, input) : stepOnce(state, input);
  }

  /** Like {@link #step}, but always checks that the result is repeatable. */
  Step<S, O> stepTwice(S state, I input) {
    Step<S, O> step = stepOnce(state, input);
    if (!isSameValue(step, stepOnce(state, input))) {
      throw bug(describeStep(state, input), NOT_A_VALUE);
    }
    return step;
  }

  private Step<S, O> stepOnce(S state, I input) {
    onStep.run();
    long stateFingerprint = Fingerprint.of(state);
    long inputFingerprint = Fingerprint.of(input);
    Step<S, O> step = call(() -> model.step(state, input), () -> describeStep(state, input));
    if (Fingerprint.of(state) != stateFingerprint) {
      throw bug("step for " + show(input), "modified the state; it must return a modified copy");
    }
    if (Fingerprint.of(input) != inputFingerprint) {
      throw bug("step for " + show(input), "modified its input");
    }
    return step;
  }

  @Override
  public Object partition(I input) {
    Supplier<String> description = () -> "partition(" + show(input) + ")";
    Object partition = call(() -> model.partition(input), description);
    if (!isSameValue(partition, model.partition(input))) {
      throw bug(description.get(), "must return a value with equals and hashCode, such as a key");
    }
    return partition;
  }

  @Override
  public boolean isAmbiguous(O output) {
    return call(() -> model.isAmbiguous(output), () -> "isAmbiguous(" + show(output) + ")");
  }

  private static <T> T call(Supplier<T> method, Supplier<String> description) {
    T result;
    try {
      result = method.get();
    } catch (RuntimeException | AssertionError e) {
      IllegalStateException bug = bug(description.get(), "threw " + show(e));
      bug.initCause(e);
      throw bug;
    }
    if (result == null) {
      throw bug(description.get(), "returned null");
    }
    return result;
  }

  private static boolean isSameValue(Object first, Object second) {
    return first.equals(second) && first.hashCode() == second.hashCode();
  }

  private String describeStep(S state, I input) {
    return "step(" + show(state) + ", " + show(input) + ")";
  }

  private static String show(Object value) {
    return OneLine.of(value.toString());
  }

  private static IllegalStateException bug(String call, String problem) {
    return new IllegalStateException("bug in the test's model: " + call + " " + problem);
  }
}
