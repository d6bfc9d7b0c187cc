package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only one command builds the kit at a time, and no other waits silently or forever. */
class BuildLockTest {

  /** Ends a build that spins. */
  private static final String CPU_LIMIT = "ulimit -t 2; ";

  private static final String FAST_CLOCK =
      "now=0; date() { echo $now; }; sleep() { now=$((now + 250)); }; ";

  private static final String BUILDING = "Building the kit...";

  @TempDir private Path kit;

  @BeforeEach
  void copyTheScripts() throws IOException {
    for (String file : "pom.xml build/kit build/kit-files build/jdk".split(" ", -1)) {
      FileTree.copy(Path.of(file), kit.resolve(file));
    }
    Files.createDirectory(kit.resolve("target"));
  }

  /** Builds with a Maven that does nothing, after running these commands in the same shell. */
  private ShellCommand.Result build(String setup) throws Exception {
    return ShellCommand.runIn(kit, CPU_LIMIT + FAST_CLOCK + "MVN=true; " + setup + " . build/kit");
  }

  /** The nodes of a cluster share the kit's folder, but cannot see each other's processes. */
  @ParameterizedTest
  @ValueSource(strings = {"99999999@node7", "$$@$(uname -n)"})
  void saysWhichBuildItIsWaitingForAndGivesUp(String owner) throws Exception {
    ShellCommand.Result printed = build("echo \"%s\" >target/kit.lock;".formatted(owner));

    assertThat(printed.text())
        .containsOnlyOnce("Waiting for another build")
        .contains("Gave up", "delete target/kit.lock")
        .doesNotContain(BUILDING);
    assertThat(printed.status()).isEqualTo(2);
    assertThat(kit.resolve("target/kit.lock")).exists();
  }

  @Test
  void takesOverTheLockOfABuildThatHasDied() throws Exception {
    assertThat(build("echo \"99999999@$(uname -n)\" >target/kit.lock;").text()).contains(BUILDING);

    Path lock = Files.writeString(kit.resolve("target/kit.lock"), "99999999@node7");
    Files.setLastModifiedTime(lock, FileTime.fromMillis(0));
    assertThat(build("").text()).contains(BUILDING);
    assertThat(lock).doesNotExist();
  }

  @Test
  void buildsOnADiskWithoutSymbolicLinks() throws Exception {
    assertThat(build("ln() { return 1; };").text()).contains(BUILDING);
  }

  /** A limit on file sizes stands in for a full disk, so the output must go to a pipe. */
  @Test
  void stopsOnAFullDisk() throws Exception {
    ShellCommand.Result printed =
        ShellCommand.runIn(
            kit, CPU_LIMIT + "(trap '' XFSZ; ulimit -f 0; MVN=true sh build/kit 2>&1) | cat");

    assertThat(printed.text()).contains("Cannot write to target/").doesNotContain(BUILDING);
    assertThat(kit.resolve("target")).isEmptyDirectory();
  }

  @Test
  void stopsIfItCannotRemoveAStaleLock() throws Exception {
    Path lock = Files.createDirectory(kit.resolve("target/kit.lock"));
    Files.setLastModifiedTime(lock, FileTime.fromMillis(0));

    ShellCommand.Result printed = build("");

    assertThat(printed.text()).contains("Cannot remove target/kit.lock");
    assertThat(printed.status()).isEqualTo(2);
  }
}
