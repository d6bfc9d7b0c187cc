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
import labkit.runner.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program in a handout, started as students start it. */
@Tag("long")
class LabProgramTest {

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String BASIC = "-run ^TestBasic4A$ rsm1";

  @TempDir private Path outside;

  @Test
  void needsNothingButAJdk() throws Exception {
    Repository handout = Repository.whole().copy("jdk-only");
    ProcessBuilder builder =
        ChildProcess.of(
            List.of(java(), "-jar", "lib/kit.jar", "SIM=1", "SEED=1", "rsm1", "-run", "4A"));
    builder.environment().clear();
    builder.environment().putAll(Map.of("AOT", "", "PATH", outside.toString()));
    Path out = outside.resolve("out");
    Process process =
        builder
            .directory(handout.folder().toFile())
            .redirectErrorStream(true)
            .redirectOutput(out.toFile())
            .start();
    assertThat(process.waitFor()).isEqualTo(1);
    assertThat(Files.readString(out))
        .contains("expected 0 instead of 0")
        .contains("replay: java -jar lib/kit.jar SIM=1 SEED=1 ");
  }

  /** Paths are those of the user's folder, and what is printed can be typed there. */
  @Test
  void canBeCalledFromAnotherFolder() throws Exception {
    Repository handout = Repository.whole().copy("away");
    handout.type("mkdir -p other && cp -R src/main/java other/mine");
    String replay = "";
    for (String command : List.of("../lab SOLUTION=mine SIM=1 SEED=1 rsm1 -run Basic4A", "")) {
      String typed = command.isEmpty() ? replay : command;
      Repository.Printed printed = handout.type("cd other && " + typed);
      assertThat(printed.out()).anyMatch(line -> line.contains("expected 0 instead of 0"));
      replay =
          printed.out().stream()
              .filter(line -> line.contains(" replay: "))
              .findFirst()
              .orElseThrow()
              .replaceFirst(".* replay: ", "");
    }
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  @Test
  void makeAndLabDoTheSame() {
    Repository handout = Repository.whole().copy("same");
    for (String command : List.of("make", "./lab", "build/lab")) {
      Repository.Printed printed =
          handout.type(command + " SIM=1 SEED=1 RUN='-run ^TestBasic4A$' rsm1");
      assertThat(printed.out()).contains("=== RUN   TestBasic4A", "FAIL");
      assertThat(printed.status()).isEqualTo(command.equals("make") ? 2 : 1);
    }
    assertThat(handout.type("./lab help").out()).isEqualTo(handout.type("make").out());
    assertThat(handout.type("./lab rsm2").err()).contains("rsm2", "./lab help");
  }

  @Test
  void anEditedFileOfTheKitIsNamed() throws IOException {
    Repository handout = Repository.whole().copy("edited");
    Path contract = Path.of("src/main/java/raft/ApplyMsg.java");
    Files.writeString(handout.folder().resolve(contract), Files.readString(contract) + "// mine\n");
    assertThat(handout.type("./lab SIM=1 SEED=1 " + BASIC).err())
        .contains("note: " + contract + " ");
  }

  @Test
  void watchRunsAgainAfterEachSave() throws Exception {
    Repository handout = Repository.whole().copy("watched");
    Path out = outside.resolve("out");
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
      handout.withReference();
      awaitText(out, "PASS: 1 tests passed");
      Files.writeString(handout.folder().resolve("src/main/java/rsm/Mine.java"), "no Java");
      awaitText(out, "Mine.java:1: error:");

    } finally {
      process.destroy();
      process.waitFor();
    }
    assertThat(process.descendants()).isEmpty();
  }

  private static void awaitText(Path file, String text) {
    await().atMost(PATIENCE).until(() -> Files.readString(file, UTF_8).contains(text));
  }
}
