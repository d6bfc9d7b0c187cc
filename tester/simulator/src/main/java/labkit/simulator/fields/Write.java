package labkit.simulator.fields;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import labkit.UserCode;
import labkit.events.FieldChange;

/** A change to a field, with the solution's frames that made it, innermost first. */
record Write(FieldChange change, List<StackFrame> stack, ThreadPath thread) {

  /** A short helper, such as a setter, says little without its caller. */
  private static final int MAX_FRAMES = 2;

  long nanos() {
    return change.nanos();
  }

  boolean isInConstructorOf(Object holder) {
    StackFrame frame = stack.getFirst();
    return frame.getMethodName().equals("<init>") && frame.getDeclaringClass().isInstance(holder);
  }

  /** Such as {@code Raft.commit (Raft.java:90), called from Raft.append (Raft.java:31)}. */
  String place() {
    return stack.stream()
        .limit(MAX_FRAMES)
        .map(frame -> UserCode.describeMethod(frame.toStackTraceElement()))
        .collect(Collectors.joining(", called from "));
  }

  /** Such as {@code at 1.250 s in Raft.commit (Raft.java:90)}. */
  String whenAndWhere() {
    return "at " + seconds(nanos()) + " in " + place();
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }
}
