package labkit.timeline;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An excerpt of what a solution's code did in a failed run, for the timeline's Code view. Items
 * refer to each other by their indexes in these lists, or by {@link #ABSENT} or {@link #OMITTED}.
 *
 * @param steps in the order in which they ran
 * @param starts where to begin looking, best first; never empty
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
   */
  public record Site(int method, int line, int loopEnd, List<Edge> guards, boolean isEmpty) {}

  public record Edge(int from, int to) {}

  /**
   * One call of a method.
   *
   * @param incarnation how often its server had crashed
   * @param caller the step that made the call, sent the request or created the lambda
   * @param length how many steps it took, including the omitted ones
   */
  public record Call(
      int server, int incarnation, int thread, int caller, int length, boolean hasReturned) {}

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
      @Nullable Access access) {}

  /**
   * A value's place in a field's history on one server.
   *
   * @param owner tells apart the objects that have this field; 0 if unknown
   * @param changes how often the field had changed, including this time if {@code isChange}
   * @param guards the last steps that tested a condition that guards a change
   */
  public record Access(int field, int owner, int changes, boolean isChange, List<Integer> guards) {}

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

  /** {@code remark} is what the report says about a suspect line, and otherwise empty. */
  public record Start(Reason reason, int step, String remark) {}

  public enum Reason {
    EXCEPTION,
    FAILED_CALL,
    WRONG_EVENT,
    STUCK_THREAD,
    SUSPECT,
    LAST_MESSAGE,
    WAITING_THREAD,
    LAST_STEP
  }

  /** The steps that sent a request and that began to handle it. */
  public record Rpc(long id, int sender, int handler) {}
}
