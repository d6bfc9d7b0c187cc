package labkit.simulator.fields;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import labkit.UserCode;
import labkit.events.FieldChange;

/**
 * A change to a field, with the solution's frames that made it, innermost first.
 *
 * @param trail what the thread went on to do, from the given step
 */
record Write(FieldChange change, List<StackFrame> stack, ThreadPath thread, Trail trail, int step) {

  /** A short helper, such as a setter, says little without its caller. */
  private static final int MAX_FRAMES = 2;

  static Write of(FieldChange change, List<StackFrame> stack, ThreadPath thread) {
    Trail trail = thread.trails.onWrite(change.nanos());
    return new Write(change, stack, thread, trail, trail.stepCount());
  }

  long nanos() {
    return change.nanos();
  }

  boolean isInConstructorOf(Object holder) {
    StackFrame frame = stack.getFirst();
    return frame.getMethodName().equals("<init>") && frame.getDeclaringClass().isInstance(holder);
  }

  /** Such as {@code Raft.commit (Raft.java:90), called from append (line 31)}. */
  String place() {
    return UserCode.describeCalls(frames(), MAX_FRAMES);
  }

  private List<StackTraceElement> frames() {
    return stack.stream().limit(MAX_FRAMES).map(StackFrame::toStackTraceElement).toList();
  }

  /** The signal that followed, if any did, or else the other methods that could have sent one. */
  Optional<String> describeAftermath() {
    Optional<CodeSites.Site> signal = trail.signalAfter(step);
    if (signal.isPresent()) {
      return signal.map(it ->
          "the thread that made that change then called %s() in %s, but that did not wake the waiting thread"
              .formatted(it.name(), UserCode.describeMethod(it.place())));
    }
    List<String> named = frames().stream().map(UserCode::methodName).toList();
    return Optional.of(trail.describeAfter(step, it -> !named.contains(UserCode.methodName(it))))
        .filter(methods -> !methods.isEmpty())
        .map(
            (trail.hasEndedAtUnlock
                    ? "before it unlocked, the thread that made that change also ran "
                    : "the thread that made that change went on to run ")
                ::concat);
  }

  /** Such as {@code at 1.250 s in Raft.commit (Raft.java:90)}. */
  String whenAndWhere() {
    return "at " + seconds(nanos()) + " in " + place();
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }
}
