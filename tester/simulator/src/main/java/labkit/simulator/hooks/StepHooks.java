package labkit.simulator.hooks;

import org.jspecify.annotations.Nullable;

/**
 * The hooks through which a solution reports each step that it takes, and each value that it reads
 * or writes. Only a rerun that explains a run has them. Numbers identify methods, sites and
 * variables.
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

    default void writeElement(@Nullable Object array, int index, @Nullable Object value) {}

    /** Is about to call code outside the solution. The receiver, or null, is the first operand. */
    default void call(@Nullable Object[] operands, int call) {}

    /** That call has returned. The result is null unless it is an object. */
    default void returned(@Nullable Object result) {}

    default void created(Object object) {}

    /**
     * Is about to let the next call change this object, through a reference like {@code log::add}.
     */
    default void mayChange(Object object) {}

    /** The write or call that it has announced is complete. */
    default void changed() {}

    /** Another thread may run now, although a change may not have been reported yet. */
    default void beforeYield() {}

    /** Whether a debugger should stop here. */
    default boolean shouldStop() {
      return false;
    }

    /** Has evaluated one of its method's expressions. */
    default void evaluated(@Nullable Object result, int expression) {}

    /** Has evaluated a call's operands. */
    default void invoking(int expression) {}

    default void exit() {}
  }

  /** It must neither lock nor hash the solution's objects; see {@link #tagOf}. */
  public interface Listener {

    /** The arguments start with the receiver, except in a constructor. */
    Frame enter(int method, @Nullable Object[] arguments);

    /** The running thread's innermost frame. */
    Frame current();
  }

  /** Thrown instead of running the solution's code for the listener, which could change the run. */
  private static final class SolutionCalledException extends RuntimeException {

    private static final long serialVersionUID = 1;

    SolutionCalledException() {
      super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }

  /** Empty unless there is a listener. */
  private static final ShadowTable SHADOWS = new ShadowTable();

  private static @Nullable Listener listener;
  private static boolean isUnobserved;

  private StepHooks() {}

  public static void setStepListener(@Nullable Listener newListener) {
    listener = newListener;
    SHADOWS.clear();
  }

  public static Frame enter(@Nullable Object[] arguments, int method) {
    if (isUnobserved) {
      throw new SolutionCalledException();
    }
    Listener current = listener;
    return current != null && Hooks.isActive()
        ? current.enter(method, arguments)
        : Frame.UNRECORDED;
  }

  /** For an accessor, whose read counts as its caller's. */
  public static Frame callersFrame() {
    Listener current = listener;
    return current != null && Hooks.isActive() ? current.current() : Frame.UNRECORDED;
  }

  static void beforeYield() {
    if (listener != null) {
      callersFrame().beforeYield();
    }
  }

  /** Fills in an argument for a hook. The race detector would track a store by the solution. */
  public static @Nullable Object[] with(@Nullable Object[] array, int i, @Nullable Object value) {
    array[i] = value;
    return array;
  }

  /**
   * Lets the listener look inside the solution's objects. Nothing that it does meanwhile takes
   * virtual time, assigns an identity hash, orders two threads or runs the solution's code.
   */
  public static void runUnobserved(Runnable inspection) {
    HookHandler handler = Hooks.handler;
    ThreadState raceState = RaceDetector.running;
    Hooks.handler = Hooks.REAL;
    RaceDetector.running = null;
    isUnobserved = true;
    try {
      inspection.run();
    } finally {
      isUnobserved = false;
      RaceDetector.running = raceState;
      Hooks.handler = handler;
    }
  }

  /** An object's header has room for only one ID, so the race detector's table is shared. */
  static ShadowTable shadows() {
    RaceDetector detector = RaceDetector.current;
    return detector == null ? SHADOWS : detector.shadows;
  }

  /** What the listener has attached to an object. An identity map would change the run. */
  public static @Nullable Object tagOf(Object object) {
    ShadowState shadow = shadows().find(object);
    return shadow == null ? null : shadow.tag;
  }

  public static void setTag(Object object, Object tag) {
    shadows().getOrCreate(object).tag = tag;
  }
}
