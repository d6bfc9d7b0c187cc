package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.BuggyPrograms;

/** Checks that few seeds are needed to expose the bugs in small concurrent programs. */
@Tag("simulated")
class BuggyProgramsTest {

  private static final int TRIALS = 11;
  private static final int MAX_SEEDS = 500;
  private static final int MAX_MEDIAN_SEEDS = 10;

  static {
    Simulation.prepare("simulated.BuggyPrograms");
  }

  /**
   * How many seeds it takes to expose a program's bug.
   *
   * @param sorted the results of several trials, each starting where the previous one ended
   */
  private record Trials(String program, int[] sorted) {

    static Trials of(String program) {
      int[] needed = new int[TRIALS];
      int seed = 1;
      for (int i = 0; i < TRIALS; i++) {
        int first = seed;
        while (passes(program, seed++)) {
          assertThat(seed - first).as(program).isLessThan(MAX_SEEDS);
        }
        needed[i] = seed - first;
      }
      Arrays.sort(needed);
      return new Trials(program, needed);
    }

    int median() {
      return sorted[TRIALS / 2];
    }

    @Override
    public String toString() {
      return "| %s | %d | %d |".formatted(program, median(), sorted[TRIALS - 1]);
    }
  }

  private static boolean passes(String program, long seed) {
    return Simulation.run(seed, SimulationOptions.DEFAULT, () -> BuggyPrograms.run(program))
            .failure()
        == null;
  }

  @Test
  void findsEachBugWithinAFewSeeds() {
    List<Trials> all = BuggyPrograms.names().stream().map(Trials::of).toList();
    all.forEach(System.out::println);
    int[] medians = all.stream().mapToInt(Trials::median).sorted().toArray();
    assertThat(medians).hasSize(10);
    assertThat(medians[medians.length / 2]).isLessThanOrEqualTo(MAX_MEDIAN_SEEDS);
  }
}
