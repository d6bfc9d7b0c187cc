package labkit.grader.student;

import java.util.Properties;
import labkit.Resources;
import labkit.TestName;
import org.apache.commons.lang3.math.NumberUtils;

/** How much CPU time each of the kit's tests takes for each bug that it is known to catch. */
final class TestYields {

  /** About as long as a typical script or contract test takes. */
  private static final double MAX_QUICK_MILLIS = 100;

  private static final Properties MILLIS_PER_BUG =
      Resources.properties(TestYields.class, "yields.properties");

  private TestYields() {}

  /** The tests of other labs all get the same figure, and so keep the plan's order. */
  static double millisPerBug(String test) {
    return NumberUtils.toDouble(MILLIS_PER_BUG.getProperty(test), MAX_QUICK_MILLIS);
  }

  /** A torture test or an exploration never is, because a worker needs a second to switch to it. */
  static boolean isQuick(String test) {
    TestName name = TestName.of(test);
    return !name.isTorture() && !name.isExploration() && millisPerBug(test) <= MAX_QUICK_MILLIS;
  }
}
