package labkit.simulator.hooks;

import org.jspecify.annotations.Nullable;

/**
 * The hooks through which a solution reports each step that it takes, and each value that it reads
 * or writes. Only the rerun of a failure has them. Numbers identify methods, sites and variables.
 */
public final class StepHooks {

  /** One call of one of the solution's methods, which keeps it in a local variable. */
  public interface Frame {

    Frame UNRECORDED = new Frame() {};

    /** Starts a straight run of instructions from one line. */
    default void step(int site) {}

    /** The owner is null for a static field. */
    default void read(@Nullable Object owner, int field) {}

    default void write(@Nullable Object owner, @Nullable Object value, int field) {}

    default void readElement(@Nullable Object array, int index) {}

    default void writeElement(@Nullable Object array, int index, @Nullable Object value) {}

    /** Is about to call code outside the solution. The receiver, or null, is the first operand. */
    default void call(@Nullable Object[] operands, int call) {}

    /** That call has returned. The result is null unless it is an object. */
    default void returned(@Nullable Object result) {}

    default void created(Object object) {}

    /** Creates a lambda with this body. */
    default void captured(@Nullable Object[] values, int method) {}

    /** Has evaluated one of its method's expressions. */
    default void evaluated(@Nullable Object result, int expression) {}

    /** Has evaluated a call's operands. */
    default void invoking(int expression) {}

    default void exit() {}
  }

  /** It must neither lock nor hash the solution's objects; see {@link #tagOf}. */
  public interface Listener {

    /** {@code captured} is null unless the method is the body of a lambda. */
    Frame enter(int method, @Nullable Object @Nullable [] captured);

    /** The running thread's innermost frame. */
    Frame current();
  }

  private static @Nullable Listener listener;

  /** Empty unless there is a listener. The race detector, which has its own, is then off. */
  static final ShadowTable SHADOWS = new ShadowTable();

  private StepHooks() {}

  public static void setStepListener(@Nullable Listener newListener) {
    listener = newListener;
    SHADOWS.clear();
  }

  public static Frame enter(@Nullable Object @Nullable [] captured, int method) {
    Listener current = listener;
    return current != null && Hooks.isActive() ? current.enter(method, captured) : Frame.UNRECORDED;
  }

  /** For an accessor, whose read counts as its caller's. */
  public static Frame callersFrame() {
    Listener current = listener;
    return current != null && Hooks.isActive() ? current.current() : Frame.UNRECORDED;
  }

  /** Turns the simulator's hooks off, so that looking inside the result cannot change the run. */
  public static void evaluated(@Nullable Object result, Frame frame, int expression) {
    if (!frame.equals(Frame.UNRECORDED)) {
      HookHandler handler = Hooks.handler;
      Hooks.handler = Hooks.REAL;
      try {
        frame.evaluated(result, expression);
      } finally {
        Hooks.handler = handler;
      }
    }
  }

  /** Likewise. */
  public static void invoking(Frame frame, int expression) {
    if (!frame.equals(Frame.UNRECORDED)) {
      HookHandler handler = Hooks.handler;
      Hooks.handler = Hooks.REAL;
      try {
        frame.invoking(expression);
      } finally {
        Hooks.handler = handler;
      }
    }
  }

  /** What the listener has attached to an object. An identity map would change the run. */
  public static @Nullable Object tagOf(Object object) {
    ShadowState shadow = SHADOWS.find(object);
    return shadow == null ? null : shadow.tag;
  }

  public static void setTag(Object object, Object tag) {
    SHADOWS.getOrCreate(object).tag = tag;
  }
}
