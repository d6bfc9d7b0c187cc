package labkit.timeline;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An excerpt of what a solution's code did in a run, for the timeline's Code view. Items refer to
 * each other by their indexes in these lists, or by {@link #ABSENT} or {@link #OMITTED}.
 *
 * @param steps in the order in which they ran
 * @param starts where to begin looking, best first; never empty
 * @param states the objects whose fields or elements can be shown
 * @param waiting the steps at which threads were blocked when the recording stopped
 * @param lockWaits the blocked threads that were waiting for a lock
 * @param startMicros the recorder has dropped all but a few steps before this time
 * @param endMicros when the recording stopped
 * @param isSameRun false if an experiment has changed the run's timing
 */
public record CodeTrace(
    List<SourceFile> files,
    List<Method> methods,
    List<Site> sites,
    List<String> fields,
    List<Call> calls,
    List<Step> steps,
    List<Value> values,
    List<Start> starts,
    List<Rpc> rpcs,
    List<State> states,
    List<Integer> waiting,
    List<LockWait> lockWaits,
    long startMicros,
    long endMicros,
    boolean isSameRun) {

  /** The run had no such item. */
  public static final int ABSENT = -1;

  /** The item is not part of the excerpt. */
  public static final int OMITTED = -2;

  public record SourceFile(String name, String text) {}

  /** A lambda has the name of the method that contains it. */
  public record Method(String name, int file, boolean isLambda) {}

  /**
   * A straight run of instructions from one line.
   *
   * @param loopEnd if a loop starts here, its last site
   * @param guards the ways out of branches that lead here
   * @param isEmpty whether it only leaves a block
   * @param isSilent whether it ends the block above its line, so that the line has not run
   * @param callees the methods that it may call or start
   * @param enders if it may block, the sites that could end that wait
   * @param lastRuns one for each server on which it ran, and one more if it ever failed to finish
   */
  public record Site(
      int method,
      int line,
      int loopEnd,
      List<Edge> guards,
      boolean isEmpty,
      boolean isSilent,
      List<Integer> callees,
      @Nullable List<Integer> enders,
      List<LastRun> lastRuns) {}

  public record LastRun(int server, int step, long micros) {}

  public record Edge(int from, int to) {}

  /**
   * One call of a method.
   *
   * @param client the client whose operation it is part of, or {@link #ABSENT}
   * @param incarnation how often its server had crashed
   * @param caller the step that made the call, sent the request or created the lambda
   * @param length how many steps it took, including the omitted ones
   * @param self the state of the server or clerk that it belongs to
   */
  public record Call(
      int server,
      int client,
      int incarnation,
      int thread,
      int caller,
      int length,
      boolean hasReturned,
      int self) {}

  /**
   * One execution of a site.
   *
   * @param position how many steps its call had taken before it
   * @param exit the site at which the call continued
   */
  public record Step(int site, int call, int position, long micros, int exit) {}

  /**
   * Something that a step read, computed or wrote.
   *
   * @param name the expression, as far as the bytecode shows it
   * @param from the value to which {@code origin} refers
   * @param producer the value at the end of that chain of plain copies
   * @param route the least certain link in that chain
   * @param change if it is an object, its last change up to then
   * @param state if it is a collection that {@code text} abridges, its elements
   */
  public record Value(
      int step,
      Role role,
      String name,
      String text,
      Origin origin,
      int from,
      int producer,
      Origin route,
      int change,
      int state,
      @Nullable Access access) {}

  /**
   * A value's place in a field's history on one server.
   *
   * @param owner tells apart the objects that have this field; 0 if unknown
   * @param changes how often the field had changed, including this time if {@code isChange}
   * @param guards the last steps that tested a condition that guards a change
   */
  public record Access(int field, int owner, int changes, boolean isChange, List<Integer> guards) {}

  /** An object's history. It has no parts if there was no room for them. */
  public record State(String type, Shape shape, List<Part> parts) {}

  public enum Shape {
    OBJECT,
    LIST,
    SET,
    MAP,
    ATOMIC,
    FUTURE
  }

  /**
   * What a field or an element held from one moment until another. Moment {@code 2n} is when step
   * {@code n} begins, and moment {@code 2n + 1} is just before any thread takes another step.
   *
   * @param key empty for a collection's size, and for the value of a future or an atomic variable
   * @param text empty if it has a {@code state} of its own
   * @param writer a step
   */
  public record Part(String key, String text, int state, int writer, int from, int until) {}

  public enum Role {
    ARGUMENT,
    READ,
    WRITE,
    RESULT,
    /** Only a link in another value's chain. */
    LINK
  }

  /** Where a value came from. The first four are links, with the most certain one first. */
  public enum Origin {
    COPY,
    /** It was inside the other value. */
    PART,
    /** It was read from an object, and the other value is that object's last change. */
    LAST_CHANGE,
    /** It passed through unrecorded code, to which an equal value had been given. */
    LOOKALIKE,
    COMPUTED,
    /** From the test, a library or precompiled code. */
    OUTSIDE,
    /** From a field or an element that no recorded step has written. */
    UNWRITTEN,
    /** The recorder has dropped its past. */
    FORGOTTEN
  }

  /**
   * A place to begin looking.
   *
   * @param remark what the report says about a suspect line, or the script's latest lines
   * @param wrong the value that the failure is about
   */
  public record Start(Reason reason, int step, String remark, int wrong) {}

  public enum Reason {
    EXCEPTION,
    FAILED_CALL,
    /** Where the failed call is blocked. */
    WAITING_CALL,
    /** The failed call's last decision to try again, or to keep waiting. */
    RETRY,
    WRONG_EVENT,
    /** The report describes its event, but does not call it wrong. */
    NAMED_EVENT,
    /** The test failed just after this step returned to it. */
    LAST_CALL,
    /** A rerun has shown that waking this thread ends the hang. */
    UNWOKEN,
    SUSPECT,
    LONG_WAIT,
    LAST_STEP,
    /** In a run that has passed, something that a line of its script set off. */
    STAGE
  }

  /**
   * A step at which a thread is waiting for a lock.
   *
   * @param holder the name of the thread that has the lock
   * @param taken the step at which it took the lock
   * @param position the step that it has reached
   */
  public record LockWait(int step, String holder, int taken, int position) {}

  /** The steps that sent a request and that began to handle it. */
  public record Rpc(long id, int sender, int handler) {}
}
