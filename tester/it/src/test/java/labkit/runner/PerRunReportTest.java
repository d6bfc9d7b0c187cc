package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import labkit.GoldenFile;
import labkit.ProjectLayout;
import labkit.engine.Machine;
import labkit.engine.Program;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.Violation;
import labkit.events.WorkDone;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.execution.TestMethod;
import labkit.runner.RunList.Run;
import labkit.sandbox.Sandbox;
import labkit.verdict.EarlyFailure;
import labkit.verdict.TaskResult;
import labkit.workers.Jit;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the runner prints failures, and which commands it suggests. */
class PerRunReportTest {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private PerRunReport progress = progress();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a failure suggests the replay first,    FATAL,      -v,              replay search",
    "a signal is no reason for a sweep,      STOPPED,    -v,              replay",
    "a hang suggests a sweep first,          STANDSTILL, -v,              search replay",
    "a simulated failure needs no sweep,     STANDSTILL, -sim,            replay",
  })
  void suggestsCommands(String why, Failure.Kind kind, String flag, String commands) {
    progress = progress(flag);
    end("TestFails3A", TaskResult.workerExited(1, Failure.of(kind, "the reason")));

    assertThat(printed().lines())
        .filteredOn(
            line -> line.matches(" +(replay|to search for a failing seed): .*TestFails3A.*"))
        .map(line -> line.contains("to search for") ? "search" : "replay")
        .containsExactly(commands.split(" "));
  }

  @ParameterizedTest
  @CsvSource({"1f2e3d4c5b, false", "9f2e3d4c5b, true"})
  void aReplaySaysIfItIsNotTheGradedRun(String hash, boolean differs) {
    progress = progress("-sim", "-hash=1f2e3d");
    end(
        "TestA",
        new TaskResult(
            1,
            TaskResult.Kind.PASSED,
            null,
            null,
            0,
            hash,
            List.of(),
            WorkDone.NONE,
            TaskResult.Details.NONE));

    assertThat(printed().contains("not the same run")).isEqualTo(differs);
  }

  @Test
  void noSimulationIsOfferedForATestThatCannotBeSimulated() {
    Launch launch =
        new Launch(ProjectLayout.CURRENT, "make", "", false, true, 0, List.of(), Machine.LOCAL);
    Flags flags = Flags.parse(Map.of(), List.of("raft.RaftTest"), launch);
    progress = new PerRunReport(flags, new Console(out, "raft", Console.Format.TEXT));
    fail("TestFails3A", "the reason");

    assertThat(printed()).contains("replay: ").doesNotContain("to search for a failing seed: ");
  }

  @Test
  void aCpuBoundFailureGetsANoteAndStillAHunt() {
    end("TestFails3A", failed("Operations completed too slowly", true));

    assertThat(printed()).contains("replay: ", "to search for a failing seed: ", "note: ");
  }

  @Test
  void aCostlyFailureIsAnnouncedAtOnceAndSurvivesAnInterrupt() {
    progress = progress("-sim");
    progress.runStarted(new Run("TestA", 7));

    progress.failed(new EarlyFailure("Fatal: an entry is lost", /* isUrgent= */ true));
    assertThat(printed()).contains("Fatal: an entry is lost");

    progress.aborted(Failure.of(Failure.Kind.STOPPED, "signal: interrupt"));
    assertThat(printed()).contains("--- FAIL: TestA");
  }

  @Test
  void anInterruptDoesNotRepeatTheLinesThatWereAnnounced() {
    progress = progress("-v");
    progress.runStarted(new Run("TestA", 7));
    Report message = Report.of(Role.MESSAGE, 0, "seed 7: Fatal: lost");
    progress.failed(new EarlyFailure("Fatal: lost", /* isUrgent= */ false, message));
    progress.failed(
        new EarlyFailure(
            "Fatal: lost",
            /* isUrgent= */ true,
            message.plus(Role.DIAGNOSIS, 4, "first wrong: S0")));
    progress.aborted(Failure.of(Failure.Kind.STOPPED, "signal: interrupt"));

    assertThat(printed()).containsOnlyOnce("Fatal: lost").contains("first wrong: S0");
  }

  @Test
  void anEditorSuggestsTheCommandsOfTheLabThatIncludesATest() throws ClassNotFoundException {
    SuggestedCommands commands =
        IdeFailureListener.commandsFor(Class.forName("kvraft.ContractKvTest")).orElseThrow();

    assertThat(commands.replay("TestA", 7)).isEqualTo("make SEED=7 RUN=\"-run '^TestA$'\" kvraft1");
    assertThat(IdeFailureListener.commandsFor(getClass())).isEmpty();
  }

  @Tag("golden")
  @Test
  void explainsAtMostThreeDistinctFailures() {
    fail("TestA", "one(1) failed");
    fail("TestB", "one(2) failed");
    fail("TestC", "no leader");
    fail("TestD", "wrong value");
    fail("TestE", "wrong version");
    progress.commandEnded();

    assertThat(printed().lines().filter(line -> line.equals("the servers")))
        .as("tables of servers")
        .hasSize(3);
    GoldenFile.assertMatches("shortened-failures", Printed.withoutTimes(printed()));
  }

  @Test
  void jsonIncludesEveryFailureInFull() {
    progress = progress("-json");
    for (int i = 0; i < 5; i++) {
      fail("TestFails3A", "no leader");
    }
    progress.commandEnded();

    assertThat(printed().lines()).filteredOn(line -> line.contains("the servers")).hasSize(5);
    assertThat(printed()).doesNotContain("note: ");
  }

  /** This failure ends the run, and reproducing it could take a long time. */
  @Test
  void theFailureThatCutsARunShortIsAlwaysShownInFull() {
    for (int i = 0; i < 5; i++) {
      fail("TestA", "no leader");
    }
    end(
        "TestHangs",
        TaskResult.workerExited(1, Failure.of(Failure.Kind.STOPPED, "signal: interrupt")));

    assertThat(printed()).contains("^TestHangs$", "--- STOPPED: TestHangs");
  }

  @Test
  void shortenedFailureKeepsItsMessageAndLocation() {
    List<Violation> violations =
        List.of(new Violation(0, 0, Violation.Certainty.SURE, "rule", "x", "", List.of()));
    // Not the reference's Raft, which `mvn verify` loads from a jar, as if it were precompiled.
    StackTraceElement[] frames = {
      new StackTraceElement("raft.Peer", "start", "Peer.java", 7),
      new StackTraceElement("raft.Peer", "tick", "Peer.java", 9)
    };
    Throwable assertion = new AssertionError("sum\nexpected 2");
    Throwable exception = new IllegalStateException();
    assertion.setStackTrace(frames);
    exception.setStackTrace(frames);

    assertThat(FailureText.of(assertion, violations).brief().text())
        .containsExactly("    Peer.java:7: sum", "        expected 2");
    assertThat(FailureText.of(exception, violations).brief().text())
        .containsExactly(
            "panic: java.lang.IllegalStateException", "    raft.Peer.start(Peer.java:7)");
  }

  @Test
  void jsonEndsWithAFailureIfNoWorkerStarts() throws InterruptedException {
    Machine machine =
        new Machine() {
          @Override
          public Process startWorker(Sandbox sandbox, Program program, Jit jit) throws IOException {
            return ChildProcess.of(List.of("sh", "-c", "echo no process")).start();
          }
        };
    Launch launch =
        new Launch(ProjectLayout.CURRENT, "make", "", false, false, 0, List.of(), machine);
    Flags flags = Flags.parse(Map.of(), List.of("-json", "raft.RaftTest"), launch);
    progress = new PerRunReport(flags, new Console(out, "raft", Console.Format.JSON));
    List<TestMethod> tests = List.of(new TestMethod("raft", "TestA", null));

    new OrderedRuns(progress).runAll(new Suite(flags.testClass, tests, tests, List.of()));
    progress.commandEnded();

    assertThat(printed()).containsPattern("panic: .*: no process");
    RunEndTest.assertEndsWithTwoFailures(printed());
    assertThat(progress.hasFailed()).isTrue();
  }

  private PerRunReport progress(String... arguments) {
    Flags flags = Flags.parse(ArrayUtils.add(arguments, "raft.RaftTest"));
    Console.Format format = flags.json ? Console.Format.JSON : Console.Format.TEXT;
    return new PerRunReport(flags, new Console(out, "raft", format));
  }

  private String printed() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private void fail(String test, String reason) {
    end(test, failed(reason, false));
  }

  private void end(String test, TaskResult result) {
    progress.runStarted(new Run(test, 7));
    progress.runEnded(new Run(test, 7), result);
  }

  private static TaskResult failed(String reason, boolean isSlow) {
    return new TaskResult(
        1,
        TaskResult.Kind.FAILED,
        null,
        Failure.of(Failure.Kind.FATAL, reason),
        0,
        null,
        List.of(),
        WorkDone.NONE,
        new TaskResult.Details(
            Report.of(Role.REMARK, 0, "notes")
                .plus(Role.NOTE, 0, "the servers")
                .plus(Role.FILE, 0, "the page"),
            null,
            isSlow,
            isSlow,
            null));
  }
}
