package labkit.events;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import labkit.usercode.CodeOrigin;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;

/**
 * The thread that caused an event, and up to three of the student's frames on its stack, innermost
 * first.
 */
public record CodePosition(String thread, List<StackTraceElement> frames) {

  private static final int MAX_LINES = 3;

  private static final StackWalker STACK = StackWalker.getInstance();

  /** Cached by class name, because it is looked up for every frame of every event. */
  private static final Map<String, Boolean> IS_USER_CLASS = new ConcurrentHashMap<>();

  public CodePosition {
    frames = List.copyOf(frames);
  }

  /** The position of the calling thread; null if none of the student's code is on its stack. */
  static @Nullable CodePosition current() {
    List<StackTraceElement> lines = STACK.walk(CodePosition::userLines);
    return lines.isEmpty() ? null : new CodePosition(ThreadNames.of(Thread.currentThread()), lines);
  }

  /** Describes an exception in one line, with the thread and the student's source lines. */
  public static String describeThrown(Thread thread, Throwable thrown) {
    List<StackTraceElement> lines = linesOf(thrown);
    // The first line, without the exception's package.
    String summary =
        thrown.toString().lines().findFirst().orElse("").replaceFirst("^[a-z.]+\\.", "");
    return lines.isEmpty()
        ? summary
        : summary + ", in " + new CodePosition(ThreadNames.of(thread), lines);
  }

  /** The student's innermost method and line in the stack trace; empty if there is none. */
  public static String throwSite(Throwable thrown) {
    return linesOf(thrown).stream().findFirst().map(UserCode::describeMethod).orElse("");
  }

  private static List<StackTraceElement> linesOf(Throwable thrown) {
    List<StackTraceElement> userFrames =
        Stream.of(thrown.getStackTrace())
            .filter(frame -> isUserClass(frame.getClassName()))
            .toList();
    return UserCode.preferFramesWithSource(userFrames).stream().limit(MAX_LINES).toList();
  }

  /** The lines that the student has source for, or else the innermost line in a solution's jar. */
  private static List<StackTraceElement> userLines(Stream<StackFrame> frames) {
    List<StackTraceElement> lines = new ArrayList<>();
    StackTraceElement lineInJar = null;
    for (Iterator<StackFrame> all = frames.iterator();
        all.hasNext() && lines.size() < MAX_LINES; ) {
      StackFrame frame = all.next();
      // A hook at the very start of a method has no line.
      if (isUserClass(frame.getClassName()) && frame.getLineNumber() > 0) {
        StackTraceElement place = frame.toStackTraceElement();
        if (UserCode.jarOf(frame.getClassName()).isEmpty()) {
          lines.add(place);
        } else if (lineInJar == null) {
          lineInJar = place;
        }
      }
    }
    return lines.isEmpty() && lineInJar != null ? List.of(lineInJar) : lines;
  }

  // Avoids computeIfAbsent, which may lock even though most classes are already cached.
  private static boolean isUserClass(String className) {
    Boolean known = IS_USER_CLASS.get(className);
    if (known == null) {
      known = CodeOrigin.of(className) == CodeOrigin.USER;
      IS_USER_CLASS.put(className, known);
    }
    return known;
  }

  /** For example {@code raft-1-applier in Applier.run (Applier.java:31)}. */
  public String describeMethods() {
    return (thread.isEmpty() ? "in " : thread + " in ") + UserCode.describeCalls(frames, MAX_LINES);
  }

  /** The short form for a log, such as {@code raft-1-applier at Applier.java:31}. */
  @Override
  public String toString() {
    // A lambda and its caller may share a line.
    List<String> lines = frames.stream().map(UserCode::describeLocation).distinct().toList();
    String callers = String.join(", ", lines.subList(1, lines.size()));
    String where = "at " + lines.getFirst() + (callers.isEmpty() ? "" : ", called at " + callers);
    return thread.isEmpty() ? where : thread + " " + where;
  }
}
