package labkit.simulator;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import simulated.Styles;

/** Every style of threaded code must give the same result in simulation as in real time. */
@Tag("simulated")
class StylesTest {

  private static final int SEEDS = 20;

  static {
    Simulation.prepare("simulated.Styles");
  }

  @ParameterizedTest
  @MethodSource("simulated.Styles#names")
  void givesTheExpectedResultForEverySeed(String style) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Samples.runTwice(seed, () -> Styles.run(style));
    }
  }
}
