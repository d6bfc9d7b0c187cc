package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that are processes, and what becomes of a test when they do something to theirs. */
@Tag("long")
@Tag("soak")
@Tag("exclusive")
class ProcessesTest {

  private static final String FIXTURE = "fixtures.Misbehaving$";

  private Child start(String fixture) {
    return Child.startMain(
        "labkit.runner.Main", FIXTURE + fixture, "-process", "1", "-target", "raft1");
  }

  private Child inTrouble(String fixture) {
    return Child.startMain("labkit.runner.Main", "fixtures.InTrouble$" + fixture, "-process", "1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Exits              | Fatal: server-0-1 .*System.exit[(]3[)].* Misbehaving.java:
          Exits              |     Misbehaving.java:
          Halts              | Fatal: server-0-1 .*status 4.*I have had enough
          Halts              | server-0-1: I have had enough
          Throws             | panic: java.lang.IllegalStateException: this server has lost its head
          FillsItsHeap       | Terminating due to java.lang.OutOfMemoryError: Java heap space
          WritesToTheChannel | Fatal: server-0-1 .*frame.*length
          CallsWithoutEnd    | Fatal: server-0-1 .*5,000
          """)
  void whatAServerDoesToItsProcessIsItsFailure(String fixture, String text) {
    start(fixture)
        .assertFails()
        .containsPattern(text)
        .contains("--- FAIL: TestServers")
        .contains("replay: make PROCESS=1 SEED=");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ClosesTheChannel          | Fatal: server-0-1 .*standard input
          NeverEndsItsExit          | Fatal: server-0-1 .*System.exit[(]3[)]
          HaltsInAShutdownHook      | Fatal: server-0-1 .*System.exit[(]0[)]
          RecursesForGood           | note: .*deed-1 .*server-0-1
          HangsWhileItStarts        | Fatal: .*server-0-1 .*10 s.*make[(][)].*InTrouble.java:
          ExitsInAStaticInitializer | Fatal: server-0-1 .*System.exit[(]7[)]
          FailsInAStaticInitializer | note: .*server-0-1 .*start
          """)
  void whatComesOverAServerIsSaidInASentence(String fixture, String text) {
    assertThat(inTrouble(fixture).out()).containsPattern(text).contains("--- FAIL: TestServers");
  }

  @Test
  void aFloodOfWordsIsCutAndHarmsNobody() {
    assertThat(inTrouble("PrintsWithoutEnd").out())
        .containsPattern("note: server-0-1 .*500,000")
        .contains("--- PASS: TestServers");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Spins", "HasAShutdownHook"})
  void whatAServerKeepsToItselfHarmsNobody(String fixture) {
    start(fixture)
        .assertPasses()
        .contains("--- PASS: TestServers")
        .doesNotContain("still here")
        .doesNotContain("warning:");
  }

  /** It cannot be asked to stop, and goes all the same. */
  @Test
  void aServerThatStandsStillAsAWholeHarmsNobody() {
    start("Stops").assertPasses().contains("--- PASS: TestServers");
  }

  @Test
  void aCrashDoesNotAskAndAShutdownDoes() {
    assertThat(start("Stopped").out())
        .contains("server-0-1: asked to stop", "server-0-2: asked to stop", "--- PASS")
        .doesNotContain("server-0-0: asked to stop");
  }

  // ---- Nothing is left behind.

  @Test
  void noProcessIsLeftWhenTheRunnerIsKilled() {
    Child child = start("Spins").printed("Test servers");
    List<ProcessHandle> all = child.descendants();
    assertThat(all).hasSizeGreaterThan(3);

    child.kill();

    awaitEnd(all);
  }

  @Test
  void noProcessIsLeftWhenTheRunnerIsInterrupted() {
    Child child = start("Spins").printed("Test servers");
    List<ProcessHandle> all = child.descendants();

    child.signal();

    awaitEnd(all);
  }

  @Test
  void noProcessIsLeftAfterAFailure() {
    Child child = start("Exits").printed("Test servers");
    List<ProcessHandle> all = child.descendants();

    child.status();

    awaitEnd(all);
  }

  /** It cannot end before somebody lets it go on. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void notEvenOneThatHasStoppedItselfIsLeft(boolean isInterrupted) {
    Child child = start("Stops").printed("Test servers");
    List<ProcessHandle> all = child.descendants();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> all.stream().anyMatch(ProcessesTest::isStopped));

    if (isInterrupted) {
      child.signal();
    } else {
      child.kill();
    }

    awaitEnd(all);
  }

  private static boolean isStopped(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc", process.pid() + "", "stat")).contains(") T ");
    } catch (IOException _) {
      return false;
    }
  }

  /** Neither what a server has started, nor the pipe that this holds open, outlives the server. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whatAServerHasStartedEndsWithIt(boolean isKilled) {
    Child child = inTrouble("LeavesChildren");
    child.printed("server-0-1: it has a child");
    List<ProcessHandle> all = child.descendants();
    assertThat(all).anyMatch(ProcessesTest::sleeps);

    if (isKilled) {
      child.kill();
    } else {
      assertThat(child.out()).contains("--- PASS").doesNotContain("warning:");
    }

    awaitEnd(all);
  }

  private static boolean sleeps(ProcessHandle process) {
    return process.info().command().orElse("").endsWith("sleep");
  }

  private static void awaitEnd(List<ProcessHandle> all) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(all).noneMatch(ProcessHandle::isAlive));
  }

  // ---- The command line.

  @ParameterizedTest
  @CsvSource({
    "-process 1 -sim, -process",
    "-process two, two",
  })
  void whatMakesNoSenseIsAnError(String flags, String message) {
    String[] arguments = (FIXTURE + "Exits " + flags).split(" ");
    Child child = Child.startMain("labkit.runner.Main", arguments);

    assertThat(child.status()).isEqualTo(2);
    assertThat(child.err()).contains(message);
  }
}
