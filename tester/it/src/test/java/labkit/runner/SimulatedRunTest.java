package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.HasLifecycleMethod;
import fixtures.HiddenErrors;
import fixtures.Inheriting;
import fixtures.Seeded;
import fixtures.UnstableRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import labkit.Sampled;
import labkit.files.FileTree;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** End-to-end tests of the runner simulating one seed at a time. */
@Tag("long")
class SimulatedRunTest {

  private static final Supplier<Printed> HIDDEN_ERRORS =
      Printed.shared(() -> Printed.simulate(HiddenErrors.class));

  /** Seeds 7, 9, 12, 17 and 22 of the fixture fail. */
  private static final Supplier<Printed> WHY =
      Printed.shared(
          () -> Printed.simulate(Seeded.class, "-run", "FailsInSome", "-seed", "7", "-why"));

  private static final Supplier<Printed> TWICE =
      Printed.shared(() -> Printed.simulate(UnstableRuns.class, "-twice"));

  @Test
  void printsTheFailingSeedAndReplayCommand() {
    Printed printed = run("-run", "Some|Assertion", "-seed", "7", "-faults", "pause,one-way");

    String commandSuffix = " RUN=\"-run '^TestFailsInSomeSeeds$'\" rsm1\n";
    assertThat(printed.rawOut())
        .containsSubsequence(
            "seed 7: Fatal: server 7 lost an entry\n",
            "Seeded.java:22\n",
            "why: ",
            "replay: make SIM=1 FAULTS=pause,one-way SEED=7 ONLY=none" + commandSuffix,
            "--- FAIL: TestFailsInSomeSeeds (0.00s)\n")
        .contains("    seed 7: Seeded.java:31: expected 0 instead of 1\n")
        .contains("--- PASS: TestHangsInSomeSeeds (0.00s)\n")
        .doesNotContain(
            "failing seed:"); // only a real-time failure suggests a search for a failing seed
    assertThat(printed.status()).isEqualTo(1);
  }

  // Minimization may reproduce the failure with fewer faults. The whole report must then describe
  // the minimized run.
  @Test
  void failureReportMatchesItsReplay() {
    assertThat(lastReport(WHY.get()))
        .anyMatch(line -> line.contains("seed 7: Fatal:"))
        .isEqualTo(lastReport(run("-run=FailsInSome", "-seed=7", "-only=none")));
  }

  /** What the last run printed before its replay command. */
  private static List<String> lastReport(Printed printed) {
    return StringUtils.substringAfterLast(printed.out(), "=== RUN")
        .lines()
        .takeWhile(line -> !line.matches(" +(why|replay): .*"))
        .toList();
  }

  @Test
  void writesXmlAndJsonWithVirtualDurationsAndFailsAnExit(@TempDir Path folder) {
    Path xml = folder.resolve("report.xml");
    Instant start = Instant.now();
    Printed printed = run("-run", "Minute|Exits", "-seed", "3", "-json", "-xml", xml.toString());

    assertThat(printed.events())
        .anySatisfy(event -> {
          assertThat(event.get("Action").getAsString()).isEqualTo("pass");
          assertThat(event.get("Elapsed").getAsDouble()).isBetween(60.0, 60.1);
        })
        .map(event -> Instant.parse(event.get("Time").getAsString())) // real, not the test's time
        .allSatisfy(time -> assertThat(time).isBetween(start, Instant.now()));
    assertThat(Files.exists(xml)).isTrue();
    printed.assertFails();
    assertThat(printed.textOfEvents())
        .containsPattern("seed 3: panic: System.exit\\(3\\) .*TestExits")
        .contains("(Seeded.java:37)\n", "replay: make SIM=1 SEED=", "--- FAIL: TestExits");
  }

  @Test
  void failsIfAThreadNeverYields() {
    run("-run", "Hangs", "-seed", "3", "-patience", "2s")
        .assertFails()
        .containsPattern("seed 3: panic: .* 2 s")
        .contains("(Seeded.java:51)\n", "--- FAIL: TestHangsInSomeSeeds");
  }

  @Test
  void comparesTwoRunsOfASeedAndShowsOne() {
    assertThat(TWICE.get().out())
        .containsOnlyOnce("good night")
        .contains("--- PASS: TestStable")
        .containsPattern("    seed \\d+: not deterministic: ")
        .contains("RUN=\"-twice -run '^TestSleepsByRun$'\" rsm1")
        .contains("--- FAIL: TestSleepsByRun");
  }

  @Test
  void comparesWithARunInAnotherProcess() {
    assertThat(TWICE.get().out()).contains("--- FAIL: TestDiffersByProcess");
  }

  @Test
  void comparesSnapshotsToo() {
    assertThat(TWICE.get().outOf("TestDiffersByRun"))
        .contains("different bytes were sent or persisted", "--- FAIL");
  }

  /** The runner reruns a failure to collect details, and the rerun may pass. */
  @Test
  void irreproducibleFailureStillFails() {
    assertThat(HIDDEN_ERRORS.get().outOf("TestFailsOnlyTheFirstTime"))
        .containsPattern("note: .*-twice")
        .contains("panic: java.lang.IllegalStateException: the first time")
        .contains("--- FAIL: TestFailsOnlyTheFirstTime");
  }

  @Test
  void whyFlagSaysThatAFailureNeedsNoInjectedFaults() {
    WHY.get().assertFails().contains("why: the failure needs no faults or delays");
  }

  @Test
  void notesThatAScriptTestIgnoresAnEditedScript(@TempDir Path project) throws IOException {
    for (String shared : List.of("build", "target")) {
      Files.createSymbolicLink(project.resolve(shared), Path.of(shared).toAbsolutePath());
    }
    Path edited = Path.of("scripts/raft/minority.play");
    Path unedited = Path.of("scripts/raft/split-vote.play");
    Files.writeString(FileTree.withParents(project.resolve(edited)), "wait 1\n");
    Files.copy(unedited, project.resolve(unedited));

    Child child = Child.startIn(project, "raft.RaftTest", "-sim", "-seed=1", "-run=ScriptMinority");

    child.assertPasses().contains("--- PASS: TestScriptMinority3B");
    assertThat(child.err()).isEmpty();
    assertThat(child.out().lines())
        .filteredOn(line -> line.startsWith("note: scripts/"))
        .singleElement()
        .asString()
        .contains("SCRIPT=" + edited);
  }

  // ---- Errors that the code under test could hide

  @Test
  void reportsExceptionsDespiteADefaultHandler() {
    assertThat(HIDDEN_ERRORS.get().outOf("TestInstallsADefaultHandler"))
        .contains("panic: java.lang.IllegalStateException: oops\n")
        .contains("--- FAIL: TestInstallsADefaultHandler");
  }

  @Test
  void reportsAnExceptionSwallowedByAFuture() {
    assertThat(HIDDEN_ERRORS.get().outOf("TestIgnoresAFailedFuture"))
        .containsPattern("note: java.lang.IllegalStateException: oops in .*HiddenErrors.java:\\d+");
  }

  @Test
  void runsInheritedTestsAndFailsAbortedOnesAsRealTimeDoes() {
    List<String> simulated = Printed.simulate(Inheriting.Derived.class).verdicts();
    Printed realTime = Printed.run(Inheriting.Derived.class);

    assertThat(simulated)
        .map(verdict -> verdict.replaceAll(" \\(.*", ""))
        .containsExactly(
            "--- FAIL: TestAbortsItself",
            "--- FAIL: TestIsAbortedByTheCodeUnderTest",
            "--- FAIL: TestIsAbortedWithAForgedStackTrace",
            "--- FAIL: TestOfSuperclass",
            "--- PASS: TestOverridden",
            "--- SKIP: TestDisabled",
            "--- FAIL: TestOfInterface");
    assertThat(realTime.verdicts()).isEqualTo(simulated);
    assertThat(realTime.out()).contains("nothing to see here");
  }

  @Test
  void reportsWhatAStaticInitializerThrew() {
    assertThat(HIDDEN_ERRORS.get().outOf("TestHidesTheError"))
        .contains("--- PASS: TestHidesTheError")
        .containsPattern(
            "note: .*BrokenInitializer\\$Settings.*BrokenInitializer.java:11.*NumberFormat");
  }

  // ---- Classes that cannot be simulated

  @ParameterizedTest
  @ValueSource(strings = {"-seed=1", "-seeds=1-2"})
  @Sampled(oneIn = 2)
  void refusesAClassThatNeedsJUnit(String seeds) {
    Child child = Child.startSimulated(HasLifecycleMethod.class, seeds);

    assertThat(child.err())
        .contains("fixtures.HasLifecycleMethod.setUp", "@BeforeAll")
        .hasLineCount(1);
    child.assertExitsWith(2).isEmpty();
  }

  private static Printed run(String... flags) {
    return Printed.simulate(Seeded.class, flags);
  }
}
