package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import fixtures.Concurrent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runner with J=2. */
class ParallelRunTest {

  @TempDir private Path folder;

  @Tag("long")
  @Test
  void runsTestsTogetherButSpeedTestsAloneAndPrintsThemInOrder() {
    start("-run", "Meets")
        .assertPasses()
        .isEqualTo(
            """
            === RUN   TestMeetsSecond
            first arrives
            first leaves
            --- PASS: TestMeetsSecond (#s)
            === RUN   TestMeetsFirst
            second arrives
            second leaves
            --- PASS: TestMeetsFirst (#s)
            === RUN   TestMeetsNobody
            --- PASS: TestMeetsNobody (#s)
            PASS
            ok  \tfixtures\t#s
            """);
  }

  @Tag("long")
  @Test
  void failfastDoesNotWaitForEarlierTestsAndLoadNeverExcusesAnException() {
    start("-run", "Hangs$|Throws", "-failfast")
        .assertFails()
        .containsSubsequence("a bug", "--- FAIL: TestThrows", "note: stopped 1 other", "FAIL\n")
        .doesNotContain("TestHangs", "overloaded");
  }

  @Tag("long")
  @Test
  void ctrlCReportsTheOldestTestAndStopsAllWorkers() throws IOException, InterruptedException {
    Child child = start("-run", "Hangs");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Stream.of("hangs", "hangs-too").map(folder::resolve).allMatch(Files::exists));
    List<ProcessHandle> workers = child.descendants();

    child.interrupt();

    child
        .assertExitsWith(130)
        .containsSubsequence("stopped 1 other", "about to hang", "interrupt", "STOPPED: TestHangs");
    assertThat(workers).hasSize(2);
    await().until(() -> workers.stream().noneMatch(ProcessHandle::isAlive));
  }

  @Test
  void everyTestWithATypicalTimeExists() throws IOException {
    Properties times = new Properties();
    try (InputStream in = StartOrder.class.getResourceAsStream("long-tests.properties")) {
      times.load(in);
    }
    assertThat(times.stringPropertyNames())
        .isNotEmpty()
        .allSatisfy(name ->
            assertThat(Path.of("src/test/java", StringUtils.substringBefore(name, ".")))
                .isDirectoryContaining(
                    file -> declares(file, StringUtils.substringAfter(name, "."))));
  }

  private static boolean declares(Path file, String test) {
    try {
      return Files.readString(file).contains("void " + test + "(");
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Two cores are enough for two tests at once, however busy they are. */
  private Child start(String... flags) {
    Map<String, String> environment =
        Map.of(
            "J",
            "2",
            "JAVA_TOOL_OPTIONS",
            "-XX:ActiveProcessorCount=2",
            Concurrent.FOLDER,
            folder.toString());
    return Child.start(environment, Concurrent.class, flags);
  }
}
