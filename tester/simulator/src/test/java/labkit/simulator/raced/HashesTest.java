package labkit.simulator.raced;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import labkit.simulator.Samples;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import labkit.simulator.SimulationOptions.Preemption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.races.FirstUse;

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

  /** The JDK fills such caches when it first links a lambda or loads a class. */
  @Test
  void fillingACacheOfTheJdkChangesNoHash() {
    Programs.prepare();
    SimulationOptions options = SimulationOptions.DEFAULT.with(Preemption.BEFORE_UNLOCKED_ACCESS);
    for (int seed = 1; seed <= SEEDS; seed++) {
      // These keys share a bin. This class is not rewritten, so its map is like the JDK's own.
      Map<String, Integer> cache = new ConcurrentHashMap<>(Map.of("AaAa", 0));
      Simulation.Body body =
          () -> {
            Iterator<String> keys = List.of("AaBB", "BBBB").iterator();
            FirstUse.readAround(() -> fill(cache, keys.next()));
          };
      Simulation.Outcome first = Simulation.run(seed, options, body);

      assertThat(first.failure()).isNull();
      assertThat(Simulation.run(seed, options, body).hash())
          .as("seed %d", seed)
          .isEqualTo(first.hash());
    }
  }

  private static void fill(Map<String, Integer> cache, String key) {
    if (!cache.containsKey(key)) {
      cache.put(key, 0);
    }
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
