package labkit.events;

import java.util.Locale;

/**
 * Formats the parts of a log line, the same way for live output as for the saved text log:
 *
 * <pre>
 *   1.305213s S2 [election] got 2 votes
 * </pre>
 */
public final class LogLine {

  public static final int TIME_WIDTH = 11;

  private static final int MAX_TEXT_LENGTH = 1000;
  private static final long NANOS_PER_MICRO = 1000;
  private static final long MICROS_PER_SECOND = 1_000_000;

  private LogLine() {}

  /** A line that the student's code logs, as printed while the test runs. */
  public static String studentLine(long nanos, int server, String topic, String text) {
    return time(nanos) + " " + server(server) + " " + topicAndText(topic, text);
  }

  /** The time in seconds, padded to {@link #TIME_WIDTH} characters. */
  // Formatted by hand, because String.format would take seconds for a long log.
  public static String time(long nanos) {
    long micros = nanos / NANOS_PER_MICRO;
    // Adding a million and dropping the leading 1 pads the fraction with zeros.
    String fraction =
        Long.toString(MICROS_PER_SECOND + Math.floorMod(micros, MICROS_PER_SECOND)).substring(1);
    String time = Math.floorDiv(micros, MICROS_PER_SECOND) + "." + fraction + "s";
    return " ".repeat(Math.max(0, TIME_WIDTH - time.length())) + time;
  }

  /** A time for a sentence, with the same digits as in the log: {@code 1.305213 s}. */
  public static String seconds(long nanos) {
    return time(nanos).strip().replace("s", " s");
  }

  /** A time for a sentence, to the millisecond: {@code 1.305 s}. */
  public static String shortSeconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }

  public static String server(int server) {
    return server == Caller.TESTER ? "test" : "S" + server;
  }

  /** For example, {@code [election] got 2 votes}. */
  public static String topicAndText(String topic, String text) {
    String line = topic.isEmpty() ? text : "[" + topic + "] " + text;
    return OneLine.of(line.stripTrailing(), MAX_TEXT_LENGTH);
  }
}
