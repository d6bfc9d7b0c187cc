package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.Aborts;
import fixtures.BrokenInitializer;
import fixtures.Hiding;
import fixtures.Inheriting;
import fixtures.NotPlain;
import fixtures.Seeded;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One seed, simulated: the runner as a program. */
class SimulatedRunTest {

  @Test
  void printsVirtualTimesInTheFormOfTheCourse() {
    Child child = run("-run", "Minute|Disabled", "-count", "2");

    assertThat(child.verbatim())
        .isEqualTo(
            """
            === RUN   TestSleepsForAMinute
            good night
            --- PASS: TestSleepsForAMinute (60.00s)
            === RUN   TestIsDisabled
                not yet
            --- SKIP: TestIsDisabled (0.00s)
            === RUN   TestSleepsForAMinute
            good night
            --- PASS: TestSleepsForAMinute (60.00s)
            === RUN   TestIsDisabled
                not yet
            --- SKIP: TestIsDisabled (0.00s)
            PASS
            ok  \tfixtures\t120.000s
            """);
    assertThat(child.status()).isZero();
    assertThat(child.err()).isEmpty();
  }

  @Tag("long")
  @Test
  void tellsTheSeedOfAFailureAndHowToReplayIt() {
    Child child = run("-run", "Some|Assertion", "-seed", "7", "-faults", "pause,one-way");

    assertThat(child.verbatim().replaceAll("none of \\d+", "none of #"))
        .contains(
            """
            seed 7: Fatal: server 7 lost an entry
                Seeded.java:22
                why: the failure needs no injected delay or lost message
                replay: make SIM=1 FAULTS=pause,one-way SEED=7 ONLY=none\
             RUN="-run '^TestFailsInSomeSeeds$'" rsm1
                with all choices: make SIM=1 FAULTS=pause,one-way SEED=7\
             RUN="-run '^TestFailsInSomeSeeds$'" rsm1
            --- FAIL: TestFailsInSomeSeeds (0.00s)
            """)
        .contains("    seed 7: Seeded.java:31: expected 0 instead of 1\n")
        .contains("--- PASS: TestHangsInSomeSeeds (0.00s)\n")
        .doesNotContain("hunt:");
    assertThat(child.status()).isEqualTo(1);
  }

  // Another run may show the same failure by fewer choices: then all that is said is about that
  // one.
  @Tag("long")
  @Test
  void whatIsSaidWithAFailureIsWhatItsReplayLineShows() {
    Child first = run("-run", "FailsInSome", "-seed", "7");
    Child replay = run("-run", "FailsInSome", "-seed", "7", "-only", "none");

    assertThat(beforeTheReplayLine(first)).anyMatch(line -> line.contains("seed 7: Fatal:"));
    assertThat(beforeTheReplayLine(first)).isEqualTo(beforeTheReplayLine(replay));
  }

  private static List<String> beforeTheReplayLine(Child child) {
    return child.out().lines().takeWhile(line -> !line.matches(" +(why|replay): .*")).toList();
  }

  @Tag("long")
  @Test
  void givesEachRepetitionTheNextSeedAndStopsAtTheFirstFailureIfAsked() {
    Child child = run("-run", "FailsInSome", "-seed", "5", "-count", "9", "-failfast");

    assertThat(child.out().lines().filter(line -> line.startsWith("--- PASS"))).hasSize(2);
    assertThat(child.out()).contains("seed 7: Fatal:");
  }

  @Tag("long")
  @Test
  void printsTheSameEventsAndTheSameReportAsInRealTime(@TempDir Path folder) {
    Path xml = folder.resolve("report.xml");
    Instant start = Instant.now();
    Child child = run("-run", "Minute", "-json", "-xml", xml.toString());

    assertThat(child.events())
        .anySatisfy(event -> {
          assertThat(event.get("Action").getAsString()).isEqualTo("pass");
          assertThat(event.get("Elapsed").getAsDouble()).isBetween(60.0, 60.1);
        })
        .map(event -> Instant.parse(event.get("Time").getAsString())) // real, not the test's time
        .allSatisfy(time -> assertThat(time).isBetween(start, Instant.now()));
    assertThat(Files.exists(xml)).isTrue();
  }

  @Tag("long")
  @Test
  void failsIfTheCodeUnderTestEndsTheProcess() {
    run("-run", "Exits", "-seed", "3")
        .assertFails()
        .contains(
            "seed 3: panic: System.exit(3) was called by the code under test during TestExits")
        .contains("(Seeded.java:37)\n", "replay: make SIM=1 SEED=", "--- FAIL: TestExits");
  }

  @Tag("long")
  @Test
  void failsIfAThreadDoesNotComeBack() {
    run("-run", "Hangs", "-seed", "3", "-patience", "2s")
        .assertFails()
        .contains("seed 3: panic: ", " does not come back: it has run for 2 s in real time")
        .contains("(Seeded.java:51)\n", "--- FAIL: TestHangsInSomeSeeds");
  }

  @Tag("long")
  @Test
  void comparesTwoRunsOfASeedAndShowsOne() {
    Child same = run("-run", "Minute", "-twice");
    Child different = run("-run", "Remembers", "-twice");

    assertThat(same.out()).containsOnlyOnce("good night").contains("--- PASS");
    assertThat(different.out())
        .containsPattern("    seed \\d+: not deterministic: .*first .*; then ")
        .contains("RUN=\"-twice -run '^TestRemembersWhatItShouldNot$'\" rsm1")
        .contains("--- FAIL: TestRemembersWhatItShouldNot");
  }

  @Tag("long")
  @Test
  void comparesWithARunInAnotherProcess() {
    assertThat(Child.startSimulated(Hiding.class, "-run", "DependsOn", "-twice").out())
        .contains(": not deterministic: in another process the same seed gives another run; ")
        .contains("--- FAIL: TestDependsOnItsProcess");
  }

  /** What fails is repeated to see more of it, and may pass then. */
  @Tag("long")
  @Test
  void aFailureThatDoesNotComeBackIsOne() {
    assertThat(Child.startSimulated(Hiding.class, "-run", "FirstTimeAlone").out())
        .contains("note: repeated, the same seed gives another run; ")
        .contains("panic: java.lang.IllegalStateException: the first time")
        .contains("--- FAIL: TestFailsTheFirstTimeAlone");
  }

  // ---- What the code under test would hide

  @Tag("long")
  @Test
  void aDefaultHandlerHidesNothing() {
    assertThat(Child.startSimulated(Hiding.class, "-run", "DefaultHandler").out())
        .contains("panic: java.lang.IllegalStateException: oops\n")
        .contains("--- FAIL: TestHasADefaultHandlerOfItsOwn");
  }

  @Tag("long")
  @Test
  void namesWhatAFutureKeeps() {
    assertThat(Child.startSimulated(Hiding.class, "-run", "NeverAsks").out())
        .containsPattern("note: java.lang.IllegalStateException: oops at Hiding.java:\\d+ ")
        .contains("was kept by its future");
  }

  @Tag("long")
  @Test
  void doesNotTakeAnAbortForASkip() {
    assertThat(Child.startSimulated(Aborts.class).verdicts())
        .hasSize(3)
        .allMatch(line -> line.startsWith("--- FAIL: "));
  }

  @Tag("long")
  @Test
  void runsInheritedTestsAsRealTimeDoes() {
    List<String> simulated = Child.startSimulated(Inheriting.Derived.class).verdicts();

    assertThat(simulated)
        .map(verdict -> verdict.replaceAll(" \\(.*", ""))
        .containsExactly(
            "--- FAIL: TestOfSuperclass",
            "--- PASS: TestOverridden",
            "--- SKIP: TestDisabled",
            "--- FAIL: TestOfInterface");
    assertThat(Child.start(Inheriting.Derived.class).verdicts()).isEqualTo(simulated);
  }

  @Tag("long")
  @Test
  void reportsWhatAStaticInitializerThrew() {
    Child.startSimulated(BrokenInitializer.class)
        .assertPasses()
        .contains(
            "note: the static initialization of fixtures.BrokenInitializer$Settings failed at"
                + " BrokenInitializer.java:11: java.lang.NumberFormatException");
  }

  // ---- What cannot be simulated

  @Tag("long")
  @Test
  void refusesAClassThatNeedsJUnit() {
    Child child = Child.startSimulated(NotPlain.class);

    assertThat(child.err())
        .isEqualTo(
            "fixtures.NotPlain.setUp has @BeforeEach: only plain @Test methods can be"
                + " simulated; run this class in real time\n");
    child.assertEnds(2).isEmpty();
  }

  @Tag("long")
  @Test
  void simulatesInTheSameProcessIfAnEditorHasStartedItSo() {
    Child child = Child.startAbleToSimulate(Seeded.class, "-run", "SleepsForAMinute", "-seed", "4");

    assertThat(child.printed("PASS").children()).isEmpty();
    child.assertPasses().contains("good night\n", "--- PASS: TestSleepsForAMinute");
  }

  private Child run(String... flags) {
    return Child.startSimulated(Seeded.class, flags);
  }
}
