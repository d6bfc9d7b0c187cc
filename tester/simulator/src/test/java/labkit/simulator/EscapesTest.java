package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import labkit.MoreOf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import simulated.Escapes;

/** Checks that the JVM's sources of nondeterminism do not escape the seed's control. */
@Tag("simulated")
class EscapesTest {

  static {
    Simulation.prepare("simulated.Escapes");
  }

  @ParameterizedTest
  @MethodSource("simulated.Escapes#names")
  void repeatsWithTheSameSeed(String name) {
    runSeeds(name, 0, 12);
  }

  @ParameterizedTest
  @MethodSource("simulated.Escapes#names")
  @MoreOf("repeatsWithTheSameSeed")
  void repeatsWithMoreSeeds(String name) {
    runSeeds(name, 12, 50);
  }

  private static void runSeeds(String name, int from, int to) {
    for (int seed = from; seed < to; seed++) {
      Samples.runTwice(seed, () -> Escapes.run(name));
    }
  }

  @Tag("long")
  @Test
  void repeatsInAnotherProcess() throws IOException, InterruptedException {
    assertThat(Samples.outputInAnotherJvm(EscapesTest.class)).containsExactlyElementsOf(hashes());
  }

  public static void main(String[] arguments) {
    hashes().forEach(System.out::println);
  }

  /** The hash of each sample and seed. */
  private static List<String> hashes() {
    List<String> lines = new ArrayList<>();
    for (String name : Escapes.names()) {
      for (int seed = 0; seed < 3; seed++) {
        lines.add(name + " " + seed + " " + Samples.runTwice(seed, () -> Escapes.run(name)));
      }
    }
    return lines;
  }

  @Test
  void objectsHaveDifferentHashes() {
    assertThat(Samples.result(() -> Escapes.countDistinctHashes(1000))).isGreaterThan(997);
  }

  @Test
  void hidesMachineSpecificSettings() {
    assertThat(Samples.result(Escapes::environment))
        .containsExactly(
            Map.of(), "null", "student", "none", "none", 25, 1L, false, Locale.US, "UTC");
  }

  @Test
  void reportsWhereTwoRunsDiverge() {
    int[] runs = {0}; // not reset between the two runs
    Simulation.Outcome outcome = Samples.outcome(1, () -> Escapes.log(++runs[0]));
    assertThat(outcome.difference().orElse("none"))
        .matches("event [\\d,]+: .* at \\d+\\.\\d+ s; .* at \\d+\\.\\d+ s");
  }

  @Test
  void resetsClassesInitializedByAnEarlierPrepare() {
    Simulation.prepare("simulated.Escapes");
    Samples.runTwice(1, () -> Escapes.run("static counter"));
  }

  @Test
  void allowsPrepareDuringARun() {
    Samples.runTwice(
        1,
        () -> {
          Simulation.prepare("simulated.Escapes");
          Escapes.run("static counter");
        });
  }
}
