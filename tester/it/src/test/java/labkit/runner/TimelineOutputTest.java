package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.Pictured;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The diagnostics that accompany a verdict: the server table, timeline, log and trace output. */
@Tag("long")
class TimelineOutputTest {

  @TempDir private Path folder;

  private Path timeline() {
    return folder.resolve("sub").resolve("page.html");
  }

  private Path log() {
    return timeline().resolveSibling("page.log");
  }

  private Printed run(Map<String, String> environment, String... flags) {
    return Printed.run(environment, Pictured.class, flags);
  }

  private Printed run(String... flags) {
    return run(Map.of("VIS_FILE", timeline().toString()), flags);
  }

  @Test
  void failureWritesALogWithServerStatesAndLastEvents() throws IOException {
    run("-run", "Fails", "-seed", "7")
        .assertFails()
        .containsSubsequence(
            "=== RUN   TestFailsWithServers\n",
            "Fatal: it had to fail\n",
            "Pictured.java:50\n",
            "replay: labkit.runner.Main fixtures.Pictured -seed # -run '^TestFailsWithServers$'\n",
            "to search for a failing seed: labkit.runner.Main fixtures.Pictured -seeds 1-200 -failfast",
            "info: wrote history visualization to " + timeline(),
            "--- FAIL: TestFailsWithServers (#s)\nFAIL\n")
        .hasLineCount(10);

    assertThat(Files.readString(log()))
        .containsSubsequence(
            "S0      running", "S1      running", "S2      down", "heard hello", "crashed");
    assertThat(Files.readAllLines(log()))
        .anyMatch(line -> line.matches(".* C7 .*say .*hello.* -> S0 #1 .*"))
        .anyMatch(
            line -> line.matches(".* S0 .*note: heard hello  \\[handler .* at Pictured.java:\\d+]"))
        .anyMatch(line -> line.matches(".* C7 .*hello.* <- S0 #1"))
        .noneMatch(line -> line.contains("[echo]"));
    assertThat(timeline()).exists();
    assertThat(timeline().resolveSibling("page.trace.json.gz")).exists();
  }

  @Test
  void visAlwaysWritesATimelineForAPassingTestWithOnlyTheRequestedTraceTopics() throws IOException {
    Map<String, String> always =
        Map.of("VIS_ENABLE", "always", "VIS_FILE", timeline().toString(), "TRACE", "append, echo");

    assertThat(run(always, "-run", "Passes").out())
        .contains("info: wrote history visualization to " + timeline() + "\n")
        .containsPattern("(?m)^ +#s S0 \\[echo\\] said hello$")
        .doesNotContain("nobody asked");
    assertThat(timeline()).exists();
    assertThat(Files.readAllLines(log()))
        .anyMatch(line -> line.contains("[echo] said hello  [handler "));
  }

  @Test
  void visNeverWritesNoTimelineForAFailure() {
    Map<String, String> never = Map.of("VIS_ENABLE", "never", "VIS_FILE", timeline().toString());

    assertThat(run(never, "-run", "Fails").out())
        .contains("--- FAIL")
        .doesNotContain("visualization");
    assertThat(timeline()).doesNotExist();
  }

  @Test
  void signalWritesTheTimelineOfTheRunningTest() throws IOException {
    Child child =
        Child.start(Map.of("VIS_FILE", timeline().toString()), Pictured.class, "-run", "Hangs");

    assertThat(child.awaitOutput("about to hang").terminate().out())
        .contains("signal: terminated", "info: wrote history visualization to " + timeline());
    assertThat(Files.readString(log())).contains("interrupted");
  }

  @Test
  void attemptsATimelineOnlyForAFailureAndKeepsTheVerdictIfItIsUnwritable() throws IOException {
    Files.createFile(folder.resolve("sub")); // where a folder is needed

    Printed printed = run("-run", "Passes|Fails", "-trace", "all");

    printed.assertFails();
    assertThat(printed.outOf("TestPassesWithServers"))
        .contains("[echo] said hello", "[other] nobody asked for this", "--- PASS")
        .doesNotContain("info: ");
    assertThat(printed.outOf("TestFailsWithServers")).containsPattern("info: .*Exception");
  }
}
