package labkit.simulator.rewriting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which jars on the class path are simulated. */
class SolutionJarsTest {

  @TempDir private Path folder;

  @Test
  void underMakeJarsAfterTheKitBelongToTheSolution() throws IOException {
    Path kit = jar("kit.jar");
    Path before = jar("gson.jar");
    Path after = jar("pauses.jar");
    SolutionJars jars = new SolutionJars(before + ":" + kit + ":classes:" + after, kit);
    assertThat(jars.contains(after)).isTrue();
    assertThat(jars.contains(before)).isFalse();
    assertThat(jars.contains(kit)).isFalse();
    // Referenced by another jar's manifest, or by one of the solution's class loaders.
    assertThat(jars.contains(jar("loaded.jar"))).isTrue();
  }

  @Test
  void inAnEditorOnlyListedJarsBelongToTheSolution() throws IOException {
    Path kit = jar("kit.jar");
    Path editors = jar("idea_rt.jar");
    Path pauses = jar("pauses.jar");
    Files.writeString(folder.resolve("solution.jars"), pauses.toString());
    SolutionJars jars = new SolutionJars(editors + ":" + pauses + ":target/classes", kit);
    assertThat(jars.contains(pauses)).isTrue();
    assertThat(jars.contains(editors)).isFalse();
  }

  private Path jar(String name) throws IOException {
    return Files.writeString(folder.resolve(name), "");
  }
}
