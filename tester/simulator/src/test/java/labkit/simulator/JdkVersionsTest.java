package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import labkit.GoldenFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.JdkVersions;

/** The expected values come from JDK 25. The hosted workflow also runs this on a later one. */
@Tag("simulated")
class JdkVersionsTest {

  @BeforeAll
  static void prepare() {
    Simulation.prepare("simulated.JdkVersions");
  }

  private static String valueOf(Callable<Object> sample) {
    List<Object> values = new ArrayList<>();
    Simulation.Outcome outcome =
        Simulation.run(1, SimulationOptions.DEFAULT, () -> values.add(sample.call()));
    return String.valueOf(outcome.failure() == null ? values.getFirst() : outcome.failure());
  }

  @Test
  void everyJdkGivesTheSameValues() {
    List<String> lines = new ArrayList<>();
    JdkVersions.samples().forEach((name, sample) -> lines.add(name + ": " + valueOf(sample)));

    GoldenFile.assertMatches("jdk-versions", String.join("\n", lines));
  }

  @Test
  void soDoesEveryRunInOneJvm() {
    JdkVersions.samples()
        .forEach((name, sample) -> assertThat(valueOf(sample)).as(name).isEqualTo(valueOf(sample)));
  }
}
