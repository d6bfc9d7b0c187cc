package labkit.simulator.raced;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.MoreOf;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import labkit.simulator.raced.Programs.Program;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import simulated.Styles;

/** Every seed must find the race in a racy program, and none in a correctly synchronized one. */
@Tag("long")
@Tag("raced")
class ProgramsTest {

  private static final int SEEDS = 4;
  private static final int WEEKLY_SEEDS = 20;
  private static final int SEEDS_PER_STYLE = 5;

  @ParameterizedTest
  @MethodSource
  void racy(Program program) {
    assertAlwaysRaces(program, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("racy")
  @MoreOf("racy")
  void racyWithMoreSeeds(Program program) {
    assertAlwaysRaces(program, WEEKLY_SEEDS);
  }

  private static void assertAlwaysRaces(Program program, int seeds) {
    for (int seed = 1; seed <= seeds; seed++) {
      assertThat(program.run(seed).races()).as("%s, seed %d", program, seed).isNotEmpty();
    }
  }

  static List<Program> racy() {
    return Programs.of(Programs.RACY);
  }

  @ParameterizedTest
  @MethodSource
  void ordered(Program program) {
    assertNeverRaces(program, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("ordered")
  @MoreOf("ordered")
  void orderedWithMoreSeeds(Program program) {
    assertNeverRaces(program, WEEKLY_SEEDS);
  }

  private static void assertNeverRaces(Program program, int seeds) {
    for (int seed = 1; seed <= seeds; seed++) {
      assertThat(program.run(seed).races()).as("%s, seed %d", program, seed).isEmpty();
    }
  }

  static List<Program> ordered() {
    return Programs.of(Programs.ORDERED);
  }

  @ParameterizedTest
  @MethodSource
  void styles(String style) {
    for (int seed = 1; seed <= SEEDS_PER_STYLE; seed++) {
      Simulation.Outcome outcome =
          Simulation.run(seed, SimulationOptions.DEFAULT, () -> Styles.run(style));
      assertThat(outcome.races()).as("seed %d", seed).isEmpty();
    }
  }

  static List<String> styles() {
    Programs.of(List.of()); // triggers Simulation.prepare
    return Styles.names();
  }
}
