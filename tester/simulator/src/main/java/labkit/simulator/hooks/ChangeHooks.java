package labkit.simulator.hooks;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The hooks with which {@code FIELD=} follows a solution. Those that return a boolean say whether a
 * debugger should stop there.
 *
 * <p>The listener runs with the simulator's and the race detector's hooks turned off, so nothing
 * that it does takes virtual time, assigns an identity hash or orders two threads.
 */
public final class ChangeHooks {

  /** What the solution is doing with an object. */
  public enum Use {
    /** Is about to access a recorded field of the object, or has just constructed it. */
    ACCESS,
    /** May have changed one of its fields or elements. */
    CHANGE,
    /** Has entered a method that deals with messages. There is no object. */
    ENTER,
    /** Has passed it to a method; it is of a type that RPCs carry. */
    MESSAGE,
    /** Has unwrapped it in a method, or got it from a call; it is of a type that RPCs return. */
    REPLY,
    /** Has received it as the result of an RPC. */
    CALL_RESULT
  }

  public interface Listener {
    /** A quick test, which runs with the other hooks still on. */
    boolean mayTrack(Class<?> type);

    /** The object is a {@code Class} for static fields. Returns whether a debugger should stop. */
    boolean onUse(Use use, @Nullable Object object, String method);
  }

  /** Thrown instead of running the solution's code for the listener, which could change the run. */
  public static final class SolutionCalledException extends RuntimeException {

    SolutionCalledException() {
      super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }

  public static final int READ_CACHE_SIZE = 64;

  /** The last object read, for each class. It keeps a busy loop's reads from the listener. */
  private static final @Nullable Object[] LAST_READ = new Object[READ_CACHE_SIZE];

  private static @Nullable Listener listener;
  private static boolean isInListener;

  private ChangeHooks() {}

  public static void setChangeListener(@Nullable Listener newListener) {
    listener = newListener;
    Arrays.fill(LAST_READ, null);
  }

  public static void onSolutionMethod() {
    if (isInListener) {
      throw new SolutionCalledException();
    }
  }

  @SuppressWarnings("ReferenceEquality")
  public static boolean beforeRecordedRead(@Nullable Object owner, int cacheSlot) {
    if (listener == null || LAST_READ[cacheSlot] == owner) {
      return false;
    }
    LAST_READ[cacheSlot] = owner;
    return report(Use.ACCESS, owner, "");
  }

  public static boolean beforeRecordedWrite(@Nullable Object owner) {
    return report(Use.ACCESS, owner, "");
  }

  public static boolean afterConstruction(Object object) {
    Arrays.fill(LAST_READ, null); // a decoder may be about to set the fields by reflection
    return report(Use.ACCESS, object, "");
  }

  public static boolean afterChange(@Nullable Object object) {
    Listener current = listener;
    return current != null
        && object != null
        && current.mayTrack(object.getClass())
        && report(Use.CHANGE, object, "");
  }

  public static void onMessageMethod(String method) {
    report(Use.ENTER, null, method);
  }

  public static boolean onMessageParameter(@Nullable Object message, String method) {
    return report(Use.MESSAGE, message, method);
  }

  public static void onReplyInHand(@Nullable Object reply, String method) {
    report(Use.REPLY, reply, method);
  }

  public static void afterRpcCall(Object result) {
    report(Use.CALL_RESULT, result, "");
  }

  private static boolean report(Use use, @Nullable Object object, String method) {
    Listener current = listener;
    if (current == null || !Hooks.isActive()) {
      return false;
    }
    HookHandler handler = Hooks.handler;
    ThreadState raceState = RaceDetector.running;
    Hooks.handler = Hooks.REAL;
    RaceDetector.running = null;
    isInListener = true;
    try {
      return current.onUse(use, object, method);
    } finally {
      isInListener = false;
      RaceDetector.running = raceState;
      Hooks.handler = handler;
    }
  }
}
