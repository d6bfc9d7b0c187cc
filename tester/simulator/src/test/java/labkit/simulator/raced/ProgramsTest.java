package labkit.simulator.raced;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import labkit.simulator.raced.Programs.Program;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import simulated.Styles;

/** What has a race is found with each seed, and what only looks so is never taken for one. */
@Tag("long")
@Tag("raced")
class ProgramsTest {

  private static final int SEEDS = 20;
  private static final int SEEDS_OF_A_STYLE = 5;

  @ParameterizedTest
  @MethodSource
  void racy(Program program) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(program.run(seed).races()).as("seed %d", seed).isNotEmpty();
    }
  }

  static List<Program> racy() {
    return Programs.of(Programs.RACY);
  }

  @ParameterizedTest
  @MethodSource
  void ordered(Program program) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(program.run(seed).races()).as("seed %d", seed).isEmpty();
    }
  }

  static List<Program> ordered() {
    return Programs.of(Programs.ORDERED);
  }

  @ParameterizedTest
  @MethodSource
  void styles(String style) {
    for (int seed = 1; seed <= SEEDS_OF_A_STYLE; seed++) {
      Simulation.Outcome outcome =
          Simulation.run(seed, SimulationOptions.DEFAULT, () -> Styles.run(style));
      assertThat(outcome.races()).as("seed %d", seed).isEmpty();
    }
  }

  static List<String> styles() {
    Programs.of(List.of()); // prepares
    return Styles.names();
  }
}
