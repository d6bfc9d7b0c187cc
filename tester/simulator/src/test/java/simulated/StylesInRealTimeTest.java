package simulated;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What the samples are compared with: they have their outcome on real threads, too.
 *
 * <p>A sample sleeps until others have come to where it wants them. In simulation they always have;
 * on real threads of a busy machine not always. So it is asked whether real threads can have the
 * outcome, and a sample may try more than once.
 */
@Tag("long")
class StylesInRealTimeTest {

  private static final int TRIES = 5;

  @ParameterizedTest
  @MethodSource("simulated.Styles#all")
  @Timeout(value = 60, unit = TimeUnit.SECONDS)
  void hasItsOutcome(Style style) throws Exception {
    for (int i = 1; i < TRIES; i++) {
      try {
        style.run();
        return;
      } catch (AssertionError _) {
        // Another try.
      }
    }
    style.run();
  }
}
