package labkit.logging;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.apache.commons.lang3.ClassUtils;
import trace.Probe;

/**
 * Passes on log records below INFO if {@code TRACE} enables their logger. A logger named {@code
 * raft.Raft} has the topics {@code raft.Raft}, {@code raft} and {@code Raft}. {@code System.Logger}
 * writes to {@code java.util.logging} by itself, and {@link Slf4jProvider} makes SLF4J do so.
 */
public final class DebugLogging extends Handler {

  /** Kept in a field, because an unreferenced logger loses its level. */
  private static final List<Logger> NOT_THE_SOLUTIONS =
      Stream.of("java", "javax", "jdk", "sun", "com.sun", "org.junit")
          .map(Logger::getLogger)
          .toList();

  private static final DebugLogging HANDLER = new DebugLogging();

  private final Formatter formatter = new SimpleFormatter();

  private DebugLogging() {}

  /** Call this before the solution's classes are initialized. Does nothing if there is no topic. */
  public static void showFor(Set<String> topics) {
    if (topics.isEmpty()) {
      return;
    }
    // By name, because SLF4J is usually absent.
    System.setProperty("slf4j.provider", "labkit.logging.Slf4jProvider");
    System.setProperty("slf4j.internal.verbosity", "WARN");
    NOT_THE_SOLUTIONS.forEach(logger -> logger.setLevel(Level.INFO));
    Logger root = Logger.getLogger("");
    root.setLevel(Level.ALL);
    root.removeHandler(HANDLER);
    root.addHandler(HANDLER);
  }

  @Override
  public void publish(LogRecord record) {
    if (record.getLevel().intValue() >= Level.INFO.intValue()) {
      return; // the console already prints it
    }
    String name = String.valueOf(record.getLoggerName());
    Probe probe = Probe.installed();
    if (topicsOf(name).stream().anyMatch(probe::wants)) {
      String thrown = record.getThrown() == null ? "" : ": " + record.getThrown();
      probe.logged(
          ClassUtils.getShortCanonicalName(name), formatter.formatMessage(record) + thrown);
    }
  }

  private static List<String> topicsOf(String logger) {
    List<String> topics =
        new ArrayList<>(List.of(logger, ClassUtils.getShortCanonicalName(logger)));
    for (int dot = logger.indexOf('.'); dot >= 0; dot = logger.indexOf('.', dot + 1)) {
      topics.add(logger.substring(0, dot));
    }
    return topics;
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
