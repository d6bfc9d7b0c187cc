package labkit.events;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import labkit.CodeOrigin;
import labkit.UserCode;
import org.jspecify.annotations.Nullable;

/**
 * The thread that caused an event, and the lines of the student's code that it was in, innermost
 * first, such as {@code Journal.java:31}.
 */
public record CodePosition(String thread, List<String> lines) {

  private static final int MAX_LINES = 3;
  private static final String IN_THREAD = ", in ";

  /** The name of the threads that run RPC handlers. */
  private static final String HANDLER = "handler";

  private static final StackWalker STACK = StackWalker.getInstance();

  /**
   * Whether a class is the student's. A cache, because each frame of each event needs the answer.
   */
  private static final Map<String, Boolean> OF_USER = new ConcurrentHashMap<>();

  public CodePosition {
    lines = List.copyOf(lines);
  }

  /** The position of the calling thread; null if none of the student's code is on its stack. */
  static @Nullable CodePosition here() {
    List<String> lines = STACK.walk(CodePosition::userLines);
    return lines.isEmpty() ? null : new CodePosition(Thread.currentThread().getName(), lines);
  }

  /** What a thread has thrown, with the lines of the student's code: in one line. */
  public static String ofThrown(Thread thread, Throwable thrown) {
    List<String> lines = linesOf(thrown);
    String what = thrown.toString().lines().findFirst().orElse("").replaceFirst("^[a-z.]+\\.", "");
    return lines.isEmpty() ? what : what + IN_THREAD + new CodePosition(thread.getName(), lines);
  }

  /** Whether {@link #ofThrown} wrote this text for an RPC handler's thread. */
  public static boolean isThrownByHandler(String thrown) {
    return thrown.contains(IN_THREAD + HANDLER);
  }

  /** The innermost line of the student's code where it was thrown; empty if there is none. */
  public static String firstOf(Throwable thrown) {
    return linesOf(thrown).stream().findFirst().orElse("");
  }

  private static List<String> linesOf(Throwable thrown) {
    List<StackTraceElement> users =
        Stream.of(thrown.getStackTrace()).filter(frame -> isOfUser(frame.getClassName())).toList();
    return UserCode.withSource(users).stream().limit(MAX_LINES).map(UserCode::place).toList();
  }

  /** The lines whose source the student has; if there are none, the innermost compiled one. */
  private static List<String> userLines(Stream<StackFrame> frames) {
    List<String> lines = new ArrayList<>();
    String compiled = "";
    for (Iterator<StackFrame> all = frames.iterator();
        all.hasNext() && lines.size() < MAX_LINES; ) {
      StackFrame frame = all.next();
      if (isOfUser(frame.getClassName())) {
        String place =
            UserCode.place(frame.getClassName(), frame.getFileName(), frame.getLineNumber());
        if (UserCode.jarOf(frame.getClassName()).isEmpty()) {
          lines.add(place);
        } else if (compiled.isEmpty()) {
          compiled = place;
        }
      }
    }
    return lines.isEmpty() && !compiled.isEmpty() ? List.of(compiled) : lines;
  }

  // Not with computeIfAbsent, which may lock: most classes are already in the map.
  private static boolean isOfUser(String className) {
    Boolean known = OF_USER.get(className);
    if (known == null) {
      known = CodeOrigin.of(className) == CodeOrigin.USER;
      OF_USER.put(className, known);
    }
    return known;
  }

  /** For example {@code raft-1-applier at Applier.java:31}. */
  @Override
  public String toString() {
    String callers = String.join(", ", lines.subList(1, lines.size()));
    String where = "at " + lines.getFirst() + (callers.isEmpty() ? "" : ", called at " + callers);
    return thread.isEmpty() ? where : thread + " " + where;
  }
}
