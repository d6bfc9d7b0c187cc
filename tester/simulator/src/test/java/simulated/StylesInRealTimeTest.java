package simulated;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the styles' expected results are also what real threads produce.
 *
 * <p>The styles use sleeps to order their threads. That is reliable in simulation but not on a busy
 * machine, so this test only requires one of several attempts to give the expected result.
 */
@Tag("long")
class StylesInRealTimeTest {

  private static final int TRIES = 5;

  @ParameterizedTest
  @MethodSource("simulated.Styles#all")
  @Timeout(value = 60, unit = TimeUnit.SECONDS)
  void givesTheExpectedResult(Style style) throws Exception {
    for (int i = 1; i < TRIES; i++) {
      try {
        style.run();
        return;
      } catch (AssertionError _) {
        // Try again.
      }
    }
    style.run();
  }
}
