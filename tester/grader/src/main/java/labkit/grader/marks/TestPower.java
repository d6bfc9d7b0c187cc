package labkit.grader.marks;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A test's statistical power: how often it catches a mutant, which is a copy of the reference
 * solution with one planted bug. These rates determine how many seeds each test needs. {@code make
 * power} measures them and writes {@code power.txt}.
 *
 * @param failed the number of seeds that failed, out of {@code runs}
 */
public record TestPower(String test, int failed, int runs, String mutant) {

  private static final double DETECTION_PROBABILITY = 0.99;

  private static final String FILE = "power.txt";
  private static final Pattern LINE = Pattern.compile("(\\w+) (\\d+) of (\\d+) ([a-z0-9-]+)");

  public static List<TestPower> all() {
    return Table.ALL;
  }

  /** Loads the file on first use. */
  private static final class Table {

    private static final List<TestPower> ALL =
        TestMetadata.readTable(FILE).stream().map(TestPower::parse).toList();
  }

  private static TestPower parse(String line) {
    Matcher matcher = LINE.matcher(line);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(FILE + " contains an invalid line: " + line);
    }
    return new TestPower(
        matcher.group(1),
        Integer.parseInt(matcher.group(2)),
        Integer.parseInt(matcher.group(3)),
        matcher.group(4));
  }

  /** Formats this as a line of {@code power.txt}. */
  public String toLine() {
    return "%s %d of %d %s".formatted(test, failed, runs, mutant);
  }

  /** How many seeds it takes to catch the mutant with 99% probability. */
  public int seedsNeeded() {
    double rate = (failed + 0.5) / (runs + 1); // smoothed, so never 0 or 1
    return (int) Math.ceil(Math.log(1 - DETECTION_PROBABILITY) / Math.log(1 - rate));
  }

  static boolean hasMutants(String test) {
    return all().stream().anyMatch(power -> power.test.equals(test));
  }

  /** How many seeds a test needs to catch all of its mutants, clamped to these limits. */
  static int seedsNeeded(String test, int min, int max) {
    int needed =
        all().stream()
            .filter(power -> power.test.equals(test))
            .mapToInt(TestPower::seedsNeeded)
            .max()
            .orElse(0);
    return Math.clamp(needed, min, max);
  }
}
