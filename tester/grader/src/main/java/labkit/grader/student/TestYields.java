package labkit.grader.student;

import static java.util.stream.Collectors.toUnmodifiableMap;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import labkit.TestName;

/** How much CPU time each of the kit's tests takes for each bug that it is known to catch. */
final class TestYields {

  /** About as long as a typical script or contract test takes. */
  private static final double MAX_QUICK_MILLIS = 100;

  private static final Map<String, Double> MILLIS_PER_BUG = read();

  private TestYields() {}

  private static Map<String, Double> read() {
    Properties table = new Properties();
    try (InputStream file = TestYields.class.getResourceAsStream("yields.properties")) {
      table.load(Objects.requireNonNull(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return table.stringPropertyNames().stream()
        .collect(toUnmodifiableMap(test -> test, test -> Double.valueOf(table.getProperty(test))));
  }

  /** The tests of other labs all get the same figure, and so keep the plan's order. */
  static double millisPerBug(String test) {
    return MILLIS_PER_BUG.getOrDefault(test, MAX_QUICK_MILLIS);
  }

  /** A torture test or an exploration never is, because a worker needs a second to switch to it. */
  static boolean isQuick(String test) {
    TestName name = TestName.of(test);
    return !name.isTorture() && !name.isExploration() && millisPerBug(test) <= MAX_QUICK_MILLIS;
  }
}
