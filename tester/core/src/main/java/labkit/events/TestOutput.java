package labkit.events;

import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Prints the kit's own output while a test runs. {@link System#out} is not safe for that, because
 * the code under test may replace it, or print so much that the rest is truncated.
 */
public final class TestOutput {

  /** What System.out was when the test began. */
  private static volatile PrintStream testStream = System.out;

  /** The kit's separate stream; null if it prints to {@link #testStream}. */
  private static volatile @Nullable PrintStream kitStream;

  /** Where {@link #printServerLine} prints; null for {@link #testStream}. */
  private static volatile @Nullable PrintStream logStream;

  private static final List<String> explanation = new CopyOnWriteArrayList<>();
  private static volatile boolean isExplaining;

  private TestOutput() {}

  /**
   * Keeps the kit's output, and the servers' log lines, which already have a time, apart from other
   * output. Null stands for the test's stream.
   */
  public static void setStreams(@Nullable PrintStream forKit, @Nullable PrintStream forLogLines) {
    kitStream = forKit;
    logStream = forLogLines;
  }

  /** Remembers {@link System#out} and forgets the last explanation. Call before the test runs. */
  public static void begin() {
    testStream = System.out;
    isExplaining = false;
    explanation.clear();
  }

  /**
   * Marks all further output as the explanation of a failure. If the kit has a separate stream,
   * these lines are held back, because the report may show the explanation of a rerun with fewer
   * faults instead.
   */
  public static void beginExplanation() {
    isExplaining = true;
  }

  /** The lines that explain the last failure; see {@link #beginExplanation}. */
  public static List<String> explanation() {
    return List.copyOf(explanation);
  }

  /** Prints one of the kit's lines, or holds it back for {@link #explanation}. */
  public static void print(String line) {
    PrintStream stream = kitStream;
    if (stream != null && isExplaining) {
      explanation.add(line);
    } else {
      (stream == null ? testStream : stream).println(line);
    }
  }

  /**
   * Like {@link #print}, but after a failure the line always becomes part of {@link #explanation}.
   * That way it reaches the result even when many seeds are tried, which discards the output.
   */
  public static void printNote(String line) {
    print(line);
    if (isExplaining && kitStream == null) {
      explanation.add(line);
    }
  }

  /** Prints a line that a server logs. It never goes to the kit's own stream. */
  public static void printServerLine(String line) {
    PrintStream stream = logStream;
    (stream == null ? testStream : stream).println(line);
  }
}
