package handout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import labkit.Sampled;
import labkit.runner.ChildProcess;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts a handout's {@code lab} program in each of the ways that students do. */
@Tag("long")
@Tag("concurrent")
class LabProgramTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Shared by the tests that edit no source, so that the lab is compiled once. */
  private static final HandoutCopy UNEDITED = HandoutCopy.shared().copy("unedited").withJvmCaches();

  @TempDir private Path scratch;

  @Test
  void needsNothingButAJdk() throws Exception {
    ProcessBuilder builder =
        ChildProcess.of(
            List.of(java(), "-jar", "lib/kit.jar", "SIM=1", "SEED=1", "rsm1", "-run", "Basic4A"));
    builder.environment().clear();
    builder.environment().putAll(Map.of("AOT", "", "PATH", scratch.toString()));
    Path out = scratch.resolve("out");
    Process process =
        builder
            .directory(UNEDITED.folder().toFile())
            .redirectErrorStream(true)
            .redirectOutput(out.toFile())
            .start();
    assertThat(process.waitFor()).isEqualTo(1);
    assertThat(Files.readString(out))
        .contains("expected 0 instead of 0")
        .contains("replay: java -jar lib/kit.jar SIM=1 SEED=1 ");
  }

  /** A JVM does not notice that its cache has another jar's classes. */
  @Test
  void anotherKitDiscardsTheJvmCachesEvenIfItIsOlder() {
    HandoutCopy handout = HandoutCopy.shared().copy("updated").withJvmCaches();
    Path cache = handout.folder().resolve("target/lab.aot");

    handout.run("AOT= ./lab -unknown");
    assertThat(cache).exists();
    handout.run("echo >>lib/kit.jar && touch -t 202001010000 lib/kit.jar && AOT= ./lab -unknown");
    assertThat(cache).doesNotExist();
  }

  @Test
  void namesABuildFileThatIsNotUtf8() {
    HandoutCopy handout = HandoutCopy.shared().copy("encoding");

    assertThat(handout.run("printf '\\374' >>build/lab-tests && ./lab rsm1").text())
        .contains("build/lab-tests: the file is not UTF-8 text")
        .doesNotContain("Exception");
  }

  @Test
  void refusesAPlanWithADuplicateKey() {
    HandoutCopy handout = HandoutCopy.shared().copy("duplicate-key");

    assertThat(
            handout
                .run("echo '{\"changes\": 1, \"changes\": 2}' >build/plan.json && ./lab rsm1")
                .text())
        .contains("duplicate key changes");
  }

  /** Paths are relative to the user's folder, and the replay command works from there. */
  @Test
  void canBeCalledFromAnotherFolder() throws Exception {
    UNEDITED.run("mkdir -p other && cp -R src/main/java other/mine");
    String replay = "";
    for (String command : List.of("../lab SOLUTION=mine SIM=1 SEED=1 rsm1 -run Basic4A", "")) {
      String commandLine = command.isEmpty() ? replay : command;
      HandoutCopy.Output output = UNEDITED.run("cd other && " + commandLine);
      assertThat(output.out()).anyMatch(line -> line.contains("expected 0 instead of 0"));
      replay =
          output.out().stream()
              .filter(line -> line.contains(" replay: "))
              .findFirst()
              .orElseThrow()
              .replaceFirst(".* replay: ", "");
    }
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  @ParameterizedTest
  @CsvSource({"make, 2", "./lab, 1"})
  @Sampled("lab,")
  void makeAndLabRunTheSameTestsAndNoteAnEditedKitFile(String command, int status)
      throws IOException {
    HandoutCopy handout = HandoutCopy.shared().copy("edited").withJvmCaches();
    Path contract = Path.of("src/main/java/raft/ApplyMsg.java");
    String edited = Files.readString(contract) + "class Mine {}\n";
    Files.writeString(handout.folder().resolve(contract), edited);

    HandoutCopy.Output output =
        handout.run(command + " SIM=1 SEED=1 RUN='-run ^TestBasic4A$' rsm1");

    assertThat(output.out()).contains("=== RUN   TestBasic4A", "FAIL");
    assertThat(output.status()).isEqualTo(status);
    assertThat(output.err()).contains("note: " + contract + " ");
  }

  @Test
  void makeAndLabPrintTheSameHelp() {
    assertThat(UNEDITED.run("./lab help").out()).isEqualTo(UNEDITED.run("make").out());
    assertThat(UNEDITED.run("./lab rsm2").err()).contains("rsm2", "./lab help");
  }

  @Test
  void watchRunsAgainAfterEachSave() throws Exception {
    HandoutCopy handout = HandoutCopy.shared().copy("watched").withJvmCaches();
    Path out = scratch.resolve("out");
    ProcessBuilder builder =
        ChildProcess.of(List.of("sh", "lab", "rsm1", "-watch", "-run", "Basic4A"));
    Process process =
        builder
            .directory(handout.folder().toFile())
            .redirectErrorStream(true)
            .redirectOutput(out.toFile())
            .start();
    try {
      awaitText(out, "FAIL: 0 tests passed, 1 failed: TestBasic4A");
      // An editor or Git may remove files for a moment, in the middle of a build.
      Path tests = handout.folder().resolve("src/test");
      Path away = Files.move(tests, tests.resolveSibling("away"));
      // The exact error depends on whether the next round had been prepared by then.
      awaitText(out, "Compilation failed. Waiting for the next save.");
      handout.withReference();
      Path contract = Path.of("src/main/java/raft/ApplyMsg.java");
      Files.writeString(
          handout.folder().resolve(contract), Files.readString(contract) + "class Mine {}");
      Files.move(away, tests);
      awaitText(out, "PASS: 1 tests passed");
      assertThat(StringUtils.substringAfterLast(Files.readString(out), "Compilation failed"))
          .contains("note: " + contract);
      Files.writeString(handout.folder().resolve("src/main/java/rsm/Mine.java"), "no Java");
      awaitText(out, "Mine.java:1: error:");
    } finally {
      process.destroy();
      process.waitFor();
    }
    assertThat(process.descendants()).isEmpty();
  }

  private static void awaitText(Path file, String text) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(file).content(UTF_8).contains(text));
  }
}
