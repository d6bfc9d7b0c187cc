package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import labkit.grader.compilation.KitClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the grader watches in the built kit. {@code ChangedKitTest} checks what a change does. */
@Tag("long") // opening the kit may compile the labs' tests
class KitSnapshotTest {

  @Test
  void coversTheJarsTheFlagsAndTheCompiledTests() throws Exception {
    KitClasses kit = SampleSettings.open().kit();

    assertThat(kit.snapshot().stamps().keySet())
        .contains(Path.of("target", "kit.jar"), Path.of("build", "sim.args"))
        .contains(kit.testClasses().resolve("raft"), kit.folder().resolve("solution/raft"))
        .doesNotContain(kit.folder());
  }
}
