package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.runner.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes of a cluster share the kit's folder, but cannot see each other's processes. */
class BuildLockTest {

  @Test
  void waitsForABuildOnAnotherHost(@TempDir Path kit) throws Exception {
    Path lock = FileTree.withParents(kit.resolve("target/kit.lock"));
    Files.createSymbolicLink(lock, Path.of("99999999@node7"));
    Process build =
        ChildProcess.of(List.of("sh", Path.of("build", "kit").toAbsolutePath().toString()))
            .directory(kit.toFile())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(build.inputReader().readLine()).startsWith("Waiting for the build on node7");
      assertThat(lock).isSymbolicLink();
    } finally {
      build.destroyForcibly().waitFor();
    }
  }
}
