package labkit.grader.marks;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How often known mistakes fail the test that is to find them. From this follows how many seeds a
 * test needs: a test that each mistake fails with every seed needs few of them.
 *
 * <p>The file {@code power.txt} has a line for each mistake. {@code make power} writes it.
 *
 * @param failed how many of the runs have failed
 * @param runs how many seeds were tried
 */
public record TestPower(String test, int failed, int runs, String mistake) {

  /** A mistake must be found with this probability. */
  private static final double SURE = 0.99;

  private static final String FILE = "power.txt";
  private static final Pattern LINE = Pattern.compile("(\\w+) (\\d+) of (\\d+) ([a-z0-9-]+)");

  /** All mistakes that were measured. */
  public static List<TestPower> all() {
    return Known.ALL;
  }

  private static final class Known {

    private static final List<TestPower> ALL =
        KnownTest.lines(FILE).stream().map(TestPower::parse).toList();
  }

  private static TestPower parse(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException(FILE + " contains an invalid line: " + line);
    }
    return new TestPower(
        parts.group(1),
        Integer.parseInt(parts.group(2)),
        Integer.parseInt(parts.group(3)),
        parts.group(4));
  }

  /** The line of the file. */
  public String toLine() {
    return "%s %d of %d %s".formatted(test, failed, runs, mistake);
  }

  /** How many seeds find the mistake almost certainly. */
  public int seeds() {
    double rate = (failed + 0.5) / (runs + 1); // neither 0 nor 1
    return (int) Math.ceil(Math.log(1 - SURE) / Math.log(1 - rate));
  }

  static boolean isMeasured(String test) {
    return all().stream().anyMatch(power -> power.test.equals(test));
  }

  /** How many seeds a test needs for all mistakes that it has to find, within these limits. */
  static int seeds(String test, int fewest, int most) {
    int needed =
        all().stream()
            .filter(power -> power.test.equals(test))
            .mapToInt(TestPower::seeds)
            .max()
            .orElse(0);
    return Math.clamp(needed, fewest, most);
  }
}
