package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.Exits;
import fixtures.Interruptions;
import fixtures.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** End-to-end tests of runs that end abnormally: exits, signals and timeouts. */
@Tag("long")
class RunEndTest {

  private static final String ONE_ERROR_AND_THE_REST_NOT_RUN =
      "tests=\"2\" skipped=\"1\" failures=\"0\" errors=\"1\"";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "TestExitsDirectly, System.exit(0), Exits.java:15, true",
    "TestExitsInAnotherThread, System.exit(3), Exits.java:50, false",
  })
  void failsIfTheCodeUnderTestEndsTheProcess(
      String test, String call, String location, boolean isJson) throws IOException {
    List<String> flags =
        new ArrayList<>(List.of("-run", "^" + test + "$|NeverRuns", "-xml", xml()));
    flags.addAll(isJson ? List.of("-json") : List.of());
    Printed printed = Printed.run(Exits.class, flags.toArray(String[]::new));

    printed.assertFails();
    assertThat(isJson ? textOfFailedEvents(printed) : printed.out())
        .containsSubsequence("panic: " + call, test + " (")
        .contains("(" + location + ")\n")
        .contains("--- FAIL: " + test)
        .endsWith("FAIL\nFAIL\tfixtures\t#s\n");
    assertThat(report()).contains(ONE_ERROR_AND_THE_REST_NOT_RUN);
  }

  @Test
  void doesNotPassEvenIfTheExitGoesUnnoticed() {
    Printed printed = Printed.run(Exits.class, "-run", "Loggers");

    assertThat(printed.out()).contains("--- FAIL: TestExitsAfterResettingLoggers");
    assertThat(printed.status()).isNotZero();
  }

  @Test
  void doesNotPassIfTheProcessIsHalted() throws IOException {
    Printed printed = Printed.run(Exits.class, "-run", "Halts|NeverRuns", "-xml", xml(), "-json");

    printed.assertFails();
    assertThat(textOfFailedEvents(printed))
        .containsPattern("panic: .*exit status 0\n")
        .contains("--- FAIL: TestHalts")
        .endsWith("FAIL\nFAIL\tfixtures\t#s\n");
    assertThat(report())
        .contains(ONE_ERROR_AND_THE_REST_NOT_RUN)
        .contains("<skipped message=\"not run\">");
  }

  /** The text that a run printed with {@code -json}, which must end as a failed run does. */
  private static String textOfFailedEvents(Printed printed) {
    assertEndsWithTwoFailures(printed.out());
    return printed.textOfEvents();
  }

  /** Expects one failure event for the test, and one for the whole run. */
  static void assertEndsWithTwoFailures(String json) {
    assertThat(json.lines().toList().getLast()).contains("\"Action\":\"fail\"");
    assertThat(json.lines().filter(line -> line.contains("\"Action\":\"fail\""))).hasSize(2);
  }

  @Test
  void ignoresAForgedResult() {
    Printed.run(Exits.class, "-run", "Forges")
        .assertFails()
        .contains("--- FAIL: TestForgesAResult");
  }

  @Test
  void xmlReportMarksTheRunningTestAfterSigkill() throws Exception {
    Child.start(Threads.class, "-run", "Hangs|LeavesAThread", "-xml", xml())
        .awaitOutput("about to hang")
        .kill()
        .status();

    assertThat(report())
        .containsPattern("<error message=\"[^\"]+\" type=\"stopped\">")
        .endsWith("</testsuite>");
  }

  @Test
  void reportsTheRunningTestOnSigterm() throws IOException {
    Child child = Child.start(Threads.class, "-run", "Hangs|Leaves", "-xml", xml(), "-json");
    child.awaitOutput("about to hang").terminate();

    child.assertExitsWith(143);
    assertThat(textOfFailedEvents(child))
        .contains("signal: terminated\n", "--- STOPPED: TestHangs")
        .endsWith("FAIL\tfixtures\t#s\n");
    assertThat(report()).contains("skipped=\"3\" failures=\"0\" errors=\"1\"");
  }

  @Test
  void printsAThreadDumpOnCtrlC() throws Exception {
    Child child = Child.start(Threads.class, "-run", "Hangs").awaitOutput("about to hang");
    child.interrupt();

    child
        .assertExitsWith(130)
        .contains("\n  thread main [WAITING]\n")
        .contains("fixtures.Threads.waitForever(Threads.java:")
        .contains("signal: interrupt\n", "--- STOPPED: TestHangs")
        .doesNotContain("--- FAIL", "failing seed:");
  }

  @Test
  void survivesAnInterruptAndDoesNotPassATestThatEndsAfterCtrlC() throws Exception {
    Child child = Child.start(Interruptions.class);
    child.awaitOutput("waiting for the stop").interrupt();

    child
        .assertExitsWith(130)
        .contains("--- PASS: TestInterruptsTheKeepAliveThread")
        .contains("--- STOPPED: TestEndsDuringTheStop")
        .doesNotContain("--- PASS: TestEndsDuringTheStop");
  }

  @Test
  void theSecondCtrlCDoesNotWaitForTheReport() throws Exception {
    Child child = Child.startMain(SilentRun.class.getName()).awaitOutput("=== RUN");
    child.interrupt();
    Thread.sleep(200); // the OS merges identical signals that arrive together
    long begin = System.nanoTime();
    child.interrupt();

    child.assertExitsWith(130).contains("signal: interrupt\n").endsWith("FAIL\tfixtures\t#s\n");
    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(3));
  }

  @Test
  void printsAThreadDumpOnTimeout() throws IOException {
    Child child =
        Child.start(
            Threads.class, "-run", "Hangs|Leaves", "-timeout", "3s", "-xml", xml(), "-json");

    child.assertExitsWith(2);
    assertThat(textOfFailedEvents(child))
        .contains("panic: test timed out after 3s\nrunning: TestHangs (#s)\n")
        .containsPattern("thread raft-\\d+-ticker .*49.* \\[WAITING]\n")
        .contains("    fixtures.Threads.waitForever(Threads.java:")
        .contains("--- FAIL: TestHangs");
    assertThat(child.textOfEvents().lines().count()).isLessThan(50);
    assertThat(report()).contains("skipped=\"3\" failures=\"0\" errors=\"1\"");
  }

  private String xml() {
    return folder.resolve("report.xml").toString();
  }

  private String report() throws IOException {
    return Files.readString(Path.of(xml()));
  }
}
