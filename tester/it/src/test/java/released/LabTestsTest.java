package released;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import architecture.ApiStatus;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.FileTree;
import labkit.MoreOf;
import labkit.Sampled;
import labkit.runner.ShellCommand;
import labkit.solution.Compilation;
import labkit.solution.KitFiles;
import mutants.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Released lab tests, which instructors copy into their custom labs, work with this kit. */
class LabTestsTest {

  /** The last release whose test helpers were in the labs' own packages. */
  private static final Path BEFORE_HELPERS_MOVED = Release.testArchive("b9469a4");

  @TempDir private Path folder;

  static List<Path> archives() {
    return Release.sortedEntries(Release.TEST_ARCHIVES);
  }

  @ParameterizedTest
  @MethodSource("archives")
  @Sampled("2a5a5ba")
  void compileAndPassWithTheirOwnHelpers(Path archive) throws Exception {
    Path sources = unpack(archive, folder.resolve("sources"));
    assertThat(errors(FileTree.files(sources))).isEmpty();
    assertThat(ApiStatus.internalsUsedBy(folder.resolve("classes"))).isEmpty();

    // The first release brings its own harness, which predates the simulator.
    boolean isSimulated = !Files.exists(sources.resolve("harness"));
    ShellCommand.Result output =
        ShellCommand.run(
            "'%s' @build/jvm.args %s -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '%s:%s' labkit.runner.Main %s -target rsm1 -run TestConcurrent4A rsm.RsmTest"
                .formatted(
                    Path.of(System.getProperty("java.home"), "bin", "java"),
                    isSimulated ? "@build/sim.args" : "",
                    folder.resolve("classes"),
                    System.getProperty("java.class.path"),
                    isSimulated ? "-sim -seed 1" : ""));

    assertPassed("TestConcurrent4A", output);
  }

  @Test
  @Tag("long")
  void compileWithoutTheirHelpers() throws IOException {
    Path sources = unpack(BEFORE_HELPERS_MOVED, folder.resolve("sources"));
    List<Path> tests =
        FileTree.files(sources).stream()
            .filter(file -> file.toString().matches(".*(?<!Generic)Test\\.java"))
            .toList();

    assertThat(errors(tests)).isEmpty();
    assertThat(folder.resolve("classes/rsm/CounterCluster.class")).exists();
    assertThat(ApiStatus.internalsUsedBy(folder.resolve("classes"))).isEmpty();
  }

  /** The tests in {@code rsm} lose their helpers and need kit.jar's; the others keep theirs. */
  @Test
  @MoreOf("compileAndPassWithTheirOwnHelpers")
  void passInAHandoutWithOrWithoutTheirHelpers() throws Exception {
    assertThat(ShellCommand.run("make handout PARTS='3 4' OUT='%s'".formatted(folder)).status())
        .isZero();
    Path handout = folder.resolve("raft-labs");
    Path tests = handout.resolve(CURRENT.testSources());
    FileTree.delete(tests);
    for (Path file : FileTree.files(unpack(BEFORE_HELPERS_MOVED, tests).resolve("rsm"))) {
      if (!file.toString().endsWith("Test.java")) {
        Files.delete(file);
      }
    }

    ShellCommand.Result output =
        ShellCommand.run(
            "make -C '%s' SOLUTION='%s' SIM=1 SEED=1 RUN='-run ContractSubmit4A|TestBasic4B' rsm1 kvraft1"
                .formatted(handout, CURRENT.mainSources().toAbsolutePath()));

    assertPassed("TestContractSubmit4A", output);
    assertPassed("TestBasic4B", output);
  }

  @Tag("long")
  @Test
  void aSolutionMayIncludeOldTestsAndReuseAHelpersName() throws Exception {
    Path solution = unpack(BEFORE_HELPERS_MOVED, folder.resolve("java"));
    SolutionSources.writeReference(solution);
    Files.writeString(
        solution.resolve("rsm/Counter.java"), "package rsm; class Counter { int n; }");
    Files.writeString(
        solution.resolve("rsm/Ids.java"), "package rsm; class Ids { int n = new Counter().n; }");

    ShellCommand.Result output =
        ShellCommand.run(
            "make SOLUTION='%s' SIM=1 RUN='-run TestBasic4A' rsm1".formatted(solution));

    assertPassed("TestBasic4A", output);
  }

  private static void assertPassed(String test, ShellCommand.Result output) {
    assertThat(output.text()).contains("--- PASS: " + test);
    assertThat(output.status()).as(output.text()).isZero();
  }

  private static Path unpack(Path archive, Path destination) throws IOException {
    try (FileSystem files = FileSystems.newFileSystem(archive)) {
      FileTree.copy(files.getPath("/"), Files.createDirectories(destination));
    }
    return destination;
  }

  private Optional<String> errors(List<Path> files) throws IOException {
    Path classes = Files.createDirectories(folder.resolve("classes"));
    String sourcePath = KitFiles.testSourcePath(List.of());
    return Compilation.compileSilently(
        files,
        List.of(),
        List.of("-proc:none", "-d", classes.toString(), "-sourcepath", sourcePath));
  }
}
