package labkit.events;

import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Prints for the kit while a test runs. {@link System#out} itself is not safe: the code under test
 * may replace it, or print so much that the rest is cut.
 */
public final class TestOutput {

  /** What System.out was when the test began. */
  private static volatile PrintStream out = System.out;

  /** The kit's own stream; null if it prints to {@link #out}. */
  private static volatile @Nullable PrintStream harness;

  private static final List<String> explanation = new CopyOnWriteArrayList<>();
  private static volatile boolean explains;

  private TestOutput() {}

  /** Lets the kit print to a stream of its own from now on; to that of the tests if it is null. */
  public static void harnessPrintsTo(@Nullable PrintStream stream) {
    harness = stream;
  }

  /**
   * Remembers {@link System#out} and forgets the last explanation. Call before any code of the test
   * runs.
   */
  public static void begin() {
    out = System.out;
    explains = false;
    explanation.clear();
  }

  /**
   * The test has failed: what the kit prints from now on explains the failure. If the kit has a
   * stream of its own, these lines are kept, so that the failure's report can print them or those
   * of a simpler run.
   */
  public static void explainFailure() {
    explains = true;
  }

  /** The lines that explain the last failure and are not printed yet. */
  public static List<String> explanation() {
    return List.copyOf(explanation);
  }

  /** These lines explain the last failure, instead of those that were kept. */
  public static void explain(List<String> lines) {
    explanation.clear();
    explanation.addAll(lines);
  }

  /** Prints a line of the kit, or keeps it for {@link #explanation}. */
  public static void print(String line) {
    PrintStream own = harness;
    if (own != null && explains) {
      explanation.add(line);
    } else {
      (own == null ? out : own).println(line);
    }
  }

  /**
   * Like {@link #print}, but after a failure the line always becomes part of {@link #explanation}.
   * That way it reaches the result even in a sweep, which discards the output.
   */
  public static void printNote(String line) {
    print(line);
    if (explains && harness == null) {
      explanation.add(line);
    }
  }

  /** Prints a line that a server logs. It never goes to the kit's own stream. */
  public static void printOfServer(String line) {
    out.println(line);
  }
}
