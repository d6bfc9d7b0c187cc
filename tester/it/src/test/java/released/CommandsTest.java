package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.runner.ShellCommand;
import mutants.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Commands that follow the released docs keep their meaning. The Lab 3 commands must work even for
 * a student whose Lab 4 does not compile yet.
 */
class CommandsTest {

  private static final String WITH_PROCESSES = " PROCESS=";

  /** Shared, so that each lab is compiled once. */
  @TempDir private static Path folder;

  private static Stream<String> commands() throws IOException {
    return Files.readAllLines(Path.of("src/test/fixtures/released-commands.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        // One seed makes a sweep, and the others would only test the reference again.
        .map(command -> command.replaceFirst("SEEDS=1-\\d+", "SEEDS=1-1"))
        .distinct();
  }

  static Stream<String> inOneProcess() throws IOException {
    return commands().filter(command -> !command.contains(WITH_PROCESSES));
  }

  static Stream<String> withProcesses() throws IOException {
    return commands().filter(command -> command.contains(WITH_PROCESSES));
  }

  private static boolean needsLab4(String command) throws IOException {
    List<String> words = List.of(command.split(" "));
    return Lab.all(ProjectLayout.CURRENT).stream()
        .anyMatch(lab -> lab.packages().contains("rsm") && words.contains(lab.name()));
  }

  @ParameterizedTest
  @MethodSource("inOneProcess")
  @Sampled("RAFT=|-stale")
  void releasedCommandsStillPass(String command) throws Exception {
    assertPasses(needsLab4(command) ? command : command + " " + unfinishedLab4());
  }

  @Tag("exclusive")
  @ParameterizedTest
  @MethodSource("withProcesses")
  @MoreOf("releasedCommandsStillPass")
  void releasedCommandsWithProcessesStillPass(String command) throws Exception {
    releasedCommandsStillPass(command);
  }

  // Confirms that the other tests would fail if their commands needed Lab 4.
  @Test
  @Tag("long")
  void theUnfinishedLab4DoesNotCompile() throws Exception {
    String command = "make SIM=1 SEED=1 RUN='-run ^TestTortureStarts3B$' torture4 ";
    ShellCommand.Result output = ShellCommand.run(command + unfinishedLab4());
    assertThat(output.text()).contains("Rsm.java:1: error:");
    assertThat(output.status()).isEqualTo(2);
  }

  private static String unfinishedLab4() throws IOException {
    SolutionSources.writeReference(folder);
    Files.writeString(folder.resolve("rsm/Rsm.java"), "package rsm; class Rsm { half of it");
    return "SOLUTION=" + folder;
  }

  private static void assertPasses(String command) throws IOException, InterruptedException {
    ShellCommand.Result output = ShellCommand.run(command);
    assertThat(output.text()).contains("\nok  \t").doesNotContain("FAIL");
    assertThat(output.status()).isZero();
  }
}
