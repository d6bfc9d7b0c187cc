package trace;

import java.util.Arrays;
import java.util.IllegalFormatException;

/**
 * Lets a solution write log lines and annotate a run's timeline. The kit adds the server's name and
 * the time, which is virtual in a simulated run.
 *
 * <pre>{@code
 * Trace.log("election", "%d of %d votes for term %d", votes, peers.size(), currentTerm);
 * Trace.annotate("gave up: S%d has a newer log", peer);
 * }</pre>
 *
 * <p>A log line is printed, and shown on the timeline, only if its topic is enabled, as in {@code
 * make TRACE=election,append raft1} or {@code TRACE=all}. Otherwise the line is not even formatted,
 * so it costs almost nothing. Annotations always appear on the timeline, so save them for rare
 * events.
 *
 * <p>Threading: any thread may call these methods, even while holding a lock. They never block.
 */
public final class Trace {

  private Trace() {}

  /**
   * Logs a line under a topic.
   *
   * @param topic any word you choose
   */
  public static void log(String topic, String text) {
    Probe probe = Probe.installed();
    if (probe.wants(topic)) {
      probe.logged(topic, text);
    }
  }

  /** Logs a line under a topic, formatting it with {@link String#format}. */
  public static void log(String topic, String format, Object... args) {
    Probe probe = Probe.installed();
    if (probe.wants(topic)) {
      probe.logged(topic, text(format, args));
    }
  }

  /** Whether a topic is enabled. Check this before computing an expensive log message. */
  public static boolean isOn(String topic) {
    return Probe.installed().wants(topic);
  }

  /** Adds an annotation to this server's lane of the timeline, at the current time. */
  public static void annotate(String text) {
    Probe.installed().annotated(text);
  }

  /** Adds an annotation, formatting it with {@link String#format}. */
  public static void annotate(String format, Object... args) {
    Probe probe = Probe.installed();
    if (probe.takesAnnotations()) {
      probe.annotated(text(format, args));
    }
  }

  /** A bad format string must not change the solution's behavior. */
  private static String text(String format, Object[] args) {
    try {
      return String.format(format, args);
    } catch (IllegalFormatException e) {
      return format + " " + Arrays.toString(args) + " (" + e.getMessage() + ")";
    }
  }
}
