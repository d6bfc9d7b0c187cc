package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import labkit.MoreOf;
import labkit.Sampled;
import org.apache.commons.lang3.function.Failable;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Process mode: how a test ends when a server exits, hangs or otherwise abuses its process. */
@Tag("long")
@Tag("exclusive")
class ProcessesTest {

  private static final String FIXTURE = "fixtures.Misbehaving$";
  private static final String UNUSUAL_FIXTURE = "fixtures.UnusualFailures$";

  private static Printed run(String fixture) {
    Class<?> testClass = Failable.get(() -> Class.forName(fixture));
    return Printed.run(testClass, "-process", "1", "-target", "raft1");
  }

  /** For a test that signals the runner, or looks for its processes. */
  private static Child start(String fixture) {
    return Child.startMain("labkit.runner.Main", fixture, "-process", "1", "-target", "raft1");
  }

  @Test
  void failsWhenAServerExitsAndLeavesNoProcess() {
    Child child = start(FIXTURE + "Exits").awaitOutput("Test servers");
    List<ProcessHandle> processes = child.descendants();

    assertFails(child)
        .containsPattern("Fatal: server-0-1 .*System.exit[(]3[)].*Misbehaving.java:")
        .contains("    Misbehaving.java:");
    awaitExit(processes);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Halts              | server-0-1: I have had enough(?s:.*)Fatal: server-0-1 .*status 4.*I have had enough
          Throws             | panic: java.lang.IllegalStateException: this server has lost its head
          FillsItsHeap       | Terminating due to java.lang.OutOfMemoryError: Java heap space
          WritesToTheChannel | Fatal: server-0-1 .*frame.*length
          CallsForever       | Fatal: server-0-1 .*5,000
          """)
  @Sampled(oneIn = 5)
  void failsWhenAServerBreaksItsProcess(String fixture, String text) {
    assertFails(run(FIXTURE + fixture)).containsPattern(text);
  }

  private static AbstractStringAssert<?> assertFails(Printed printed) {
    return printed.assertFails().contains("--- FAIL: TestServers", "replay: make PROCESS=1 SEED=");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ClosesTheChannel          | Fatal: server-0-1 .*standard input
          HangsInAShutdownHook      | Fatal: server-0-1 .*System.exit[(]3[)]
          HaltsInAShutdownHook      | Fatal: server-0-1 .*System.exit[(]0[)]
          RecursesForever           | note: .*deed-1 .*server-0-1
          HangsDuringStartup        | Fatal: .*server-0-1 .*10 s.*make[(][)].*UnusualFailures.java:
          ExitsInAStaticInitializer | Fatal: server-0-1 .*System.exit[(]7[)]
          FailsInAStaticInitializer | note: .*server-0-1 .*start
          """)
  @Sampled(oneIn = 7)
  void explainsUnusualServerFailures(String fixture, String text) {
    assertThat(run(UNUSUAL_FIXTURE + fixture).out())
        .containsPattern(text)
        .contains("--- FAIL: TestServers");
  }

  @Test
  @MoreOf("NodeOutputTest.truncatesEndlessOutput")
  void truncatesEndlessOutputAndPasses() {
    assertThat(run(UNUSUAL_FIXTURE + "PrintsForever").out())
        .containsPattern("note: server-0-1 .*500,000")
        .contains("--- PASS: TestServers");
  }

  /** A suspended server cannot respond to a shutdown request, so the runner must kill it. */
  @ParameterizedTest
  @CsvSource({"Spins, true", "HasAShutdownHook, true", "SuspendsItself, false"})
  @Sampled(oneIn = 3)
  void toleratesAServerThatIsHardToStop(String fixture, boolean isResponsive) {
    Child child = start(FIXTURE + fixture);

    child.assertPasses().contains("--- PASS: TestServers");
    if (isResponsive) {
      assertThat(child.out()).doesNotContain("still here", "kill()");
    }
  }

  @Test
  void shutdownCallsKillButCrashDoesNot() {
    assertThat(run(FIXTURE + "CrashAndShutdown").out())
        .contains("server-0-1: asked to stop", "server-0-2: asked to stop", "--- PASS")
        .doesNotContain("server-0-0: asked to stop");
  }

  // ---- Nothing is left behind.

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @MoreOf("noSuspendedProcessIsLeft")
  void noSpinningProcessIsLeft(boolean isInterrupted) {
    Child child = start(FIXTURE + "Spins").awaitOutput("Test servers");
    List<ProcessHandle> processes = child.descendants();

    stopAndAwaitExit(child, isInterrupted, processes);
  }

  /** A suspended process cannot exit by itself. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Sampled(oneIn = 2)
  void noSuspendedProcessIsLeft(boolean isInterrupted) {
    Child child = start(FIXTURE + "SuspendsItself").awaitOutput("Test servers");
    List<ProcessHandle> processes = child.descendants();
    await().atMost(Duration.ofMinutes(1)).until(() -> isAnyStopped(processes));

    stopAndAwaitExit(child, isInterrupted, processes);
  }

  private static void stopAndAwaitExit(
      Child child, boolean isInterrupted, List<ProcessHandle> processes) {
    assertThat(processes).hasSizeGreaterThan(3);
    if (isInterrupted) {
      child.terminate();
    } else {
      child.kill();
    }

    awaitExit(processes);
  }

  private static boolean isAnyStopped(List<ProcessHandle> processes)
      throws IOException, InterruptedException {
    String ids = processes.stream().map(it -> "" + it.pid()).collect(Collectors.joining(","));
    return ShellCommand.run("ps -o state= -p " + ids)
        .text()
        .lines()
        .anyMatch(it -> it.startsWith("T"));
  }

  /** A server's child process must not outlive it, or keep its output pipe open. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Sampled(oneIn = 2)
  void childProcessesExitWithTheirServer(boolean isKilled) {
    Child child = start(UNUSUAL_FIXTURE + "LeavesChildren");
    child.awaitOutput("server-0-1: it has a child");
    List<ProcessHandle> processes = child.descendants();
    assertThat(processes).anyMatch(ProcessesTest::isSleepCommand);

    if (isKilled) {
      child.kill();
    } else {
      assertThat(child.out()).contains("--- PASS").doesNotContain("kill()");
    }

    awaitExit(processes);
  }

  private static boolean isSleepCommand(ProcessHandle process) {
    return process.info().command().orElse("").endsWith("sleep");
  }

  private static void awaitExit(List<ProcessHandle> processes) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(processes).noneMatch(ProcessHandle::isAlive));
  }
}
