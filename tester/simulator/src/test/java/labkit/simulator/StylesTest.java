package labkit.simulator;

import labkit.MoreOf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import simulated.Styles;

/** Every style of threaded code must give the same result in simulation as in real time. */
@Tag("simulated")
class StylesTest {

  static {
    Simulation.prepare("simulated.Styles");
  }

  @ParameterizedTest
  @MethodSource("simulated.Styles#names")
  void givesTheExpectedResultForEverySeed(String style) {
    runSeeds(style, 0, 4);
  }

  @ParameterizedTest
  @MethodSource("simulated.Styles#names")
  @MoreOf("givesTheExpectedResultForEverySeed")
  void givesTheExpectedResultForMoreSeeds(String style) {
    runSeeds(style, 4, 20);
  }

  private static void runSeeds(String style, int from, int to) {
    for (int seed = from; seed < to; seed++) {
      Samples.runTwice(seed, () -> Styles.run(style));
    }
  }
}
