package labkit.simulator.raced;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import labkit.simulator.Samples;
import labkit.simulator.Simulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Race detection must not change a seed's run. */
@Tag("long")
@Tag("raced")
class HashesTest {

  private static final int SEEDS = 3;

  /** Marks our lines, since the programs print too. */
  private static final String PREFIX = "hash: ";

  @Test
  void raceDetectionChangesNoHash() throws IOException, InterruptedException {
    assertThat(Simulation.raceDetectionOffReason()).isEmpty();
    List<String> printed =
        Samples.outputInAnotherJvm(HashesTest.class)
            .filter(line -> line.startsWith(PREFIX))
            .toList();
    assertThat(printed.getFirst()).contains("started without -Dsimulator.races=true");
    assertThat(printed.subList(1, printed.size()))
        .hasSizeGreaterThan(400)
        .containsExactlyElementsOf(hashes());
  }

  public static void main(String[] arguments) {
    System.out.println(PREFIX + Simulation.raceDetectionOffReason().orElse("races are looked for"));
    hashes().forEach(System.out::println);
  }

  /** The hash of each program and seed. */
  private static List<String> hashes() {
    List<String> lines = new ArrayList<>();
    for (List<Class<?>> classes : List.of(Programs.RACY, Programs.ORDERED)) {
      for (Programs.Program program : Programs.of(classes)) {
        for (int seed = 1; seed <= SEEDS; seed++) {
          lines.add(PREFIX + program + " " + seed + " " + program.run(seed).hash());
        }
      }
    }
    return lines;
  }
}
