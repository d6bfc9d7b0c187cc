package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.Extremes;
import fixtures.Threads;
import fixtures.Verdicts;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** End-to-end tests of the runner in real time: its flags, output and exit code. */
@Tag("long")
class MainTest {

  /** A single run of {@link Verdicts}, shared by the tests that check only part of its output. */
  private static final Supplier<Printed> ALL_VERDICTS =
      Printed.shared(() -> Printed.run(Verdicts.class, "-target", "kvraft1", "-vis", "always"));

  /** Two repetitions of the tests that stress the JVM. */
  private static final Supplier<Child> EXTREMES =
      Printed.shared(() ->
          Child.start(
              Map.of("SEED", "7"), Extremes.class, "-skip", "Line", "-count", "2", "-seed", "41"));

  private static final Supplier<Child> HUGE_OUTPUT =
      Printed.shared(() -> Child.start(Extremes.class, "-run", "Line"));

  /** Selects one passing test, twice. */
  private static final Supplier<Child> PASSES =
      Printed.shared(() ->
          Child.start(
              Map.of("RUN", "-run 'Passes$|^No Such$' -count \"2\""),
              Verdicts.class,
              "--skip=^Another"));

  // ---- Verdicts

  @Test
  void printsTestOutputAsWholeLinesBeforeTheVerdict() {
    String repetition =
        """
        === RUN   TestPasses
        a line on the output
        a line on the error output
        a line without an end
        --- PASS: TestPasses (#s)
        """;

    PASSES.get().assertPasses().isEqualTo(repetition.repeat(2) + "PASS\nok  \tfixtures\t#s\n");
    assertThat(PASSES.get().err()).isEmpty();
  }

  @Test
  void printsFileLineAndMessageOfAFailedAssertion() {
    assertThat(ALL_VERDICTS.get().outOf("TestFails"))
        .startsWith(
            "before the failure\n    Verdicts.java:22: expected 0 instead of 1\n    replay: ");
  }

  @Test
  void testWithoutServersHasNoTimeline() {
    assertThat(ALL_VERDICTS.get().out()).doesNotContain("visualization");
  }

  @Test
  void indentsContinuationLines() {
    assertThat(ALL_VERDICTS.get().out())
        .contains(
            """
                Verdicts.java:41: [the counter]
                    expected: 2
                     but was: 1
            """);
  }

  @Test
  void printsAFatalCheckWithItsCallStack() {
    assertThat(ALL_VERDICTS.get().out())
        .contains(
            """
            Fatal: Wrong error
                Verdicts.java:52
                Verdicts.java:27
                replay: make SEED=# RUN="-run '^TestEndsFatally$'" kvraft1
                to search for a failing seed: make SEEDS=1-200 RUN="-failfast -run '^TestEndsFatally$'" kvraft1
            --- FAIL: TestEndsFatally (#s)
            """);
  }

  @Test
  void printsOtherThrowablesAsPanicsWithCausesAndUserFrames() {
    assertThat(ALL_VERDICTS.get().out())
        .contains(
            """
            === RUN   TestPanics
            panic: java.lang.IllegalStateException: no entry
                fixtures.Verdicts.TestPanics(Verdicts.java:35)
            caused by: java.lang.IndexOutOfBoundsException: the log is empty
                fixtures.Verdicts.TestPanics(Verdicts.java:33)
                replay:\
            """);
  }

  @Test
  void failsATestWhoseThreadThrowsAndExitsDespiteLeftoverThreads() {
    Child child = Child.start(Threads.class, "-skip", "Hangs");

    child
        .assertFails()
        .contains("panic: java.lang.IllegalStateException: in a thread of its own\n");
    assertThat(child.verdicts())
        .containsExactly(
            "--- FAIL: TestThrowsInAnotherThread (#s)",
            "--- PASS: TestLeavesAThreadBehind (#s)",
            "--- PASS: TestLeavesAnInterruptBehind (#s)",
            "--- PASS: TestLeavesNothingToTheNext (#s)");
  }

  @Test
  void continuesAfterStackOverflowAndOutOfMemory() {
    Child child = EXTREMES.get();

    assertThat(child.out())
        .contains("panic: java.lang.StackOverflowError\n")
        .contains("panic: java.lang.OutOfMemoryError: as if\n")
        .containsPattern("\\nseed \\d+\n--- PASS: TestPrintsItsSeed");
    assertThat(child.out().lines().count()).isLessThan(2 * 35);
  }

  // ---- Selecting and repeating tests

  @Test
  void runsTheTestsInSourceOrderAndFailsIfOneFails() {
    assertThat(ALL_VERDICTS.get().verdicts())
        .containsExactly(
            "--- PASS: TestPasses (#s)",
            "--- FAIL: TestFails (#s)",
            "--- FAIL: TestEndsFatally (#s)",
            "--- FAIL: TestPanics (#s)",
            "--- FAIL: TestFailsInAssertJ (#s)",
            "--- SKIP: TestIsSkipped (#s)",
            "--- PASS: AnotherPasses (#s)");
    assertThat(ALL_VERDICTS.get().status()).isEqualTo(1);
  }

  @Test
  void selectsTestsByQuotedFlagsInTheRunVariableAndBySkip() {
    assertThat(PASSES.get().verdicts())
        .containsExactly("--- PASS: TestPasses (#s)", "--- PASS: TestPasses (#s)");
  }

  @Test
  void givesEachRepetitionTheNextSeed() {
    assertThat(EXTREMES.get().out().lines().filter(line -> line.startsWith("seed ")))
        .containsExactly("seed 41", "seed 42");
  }

  @Test
  void takesTheSeedFromTheEnvironmentUnlessAFlagGivesIt() {
    List<String> noFlags = List.of(Extremes.class.getName());

    assertThat(Flags.parse(Map.of("SEED", "7"), noFlags, Launch.DIRECT).seed).isEqualTo(7);
    assertThat(EXTREMES.get().out()).doesNotContain("seed 7\n");
  }

  // ---- Output formats

  @Test
  void truncatesHugeOutputButPrintsTheFailure() {
    HUGE_OUTPUT.get().assertFails();
    assertThat(HUGE_OUTPUT.get().outOf("TestPrintsManyLinesAndFails"))
        .hasSizeBetween(1 << 20, (1 << 20) + 1000)
        .containsPattern("\nnote: .*1 MB")
        .contains("\nnote: what the harness says is not cut\n")
        .contains("Extremes.java:29: after the flood")
        .endsWith("FAIL\tfixtures\t#s\n");
  }

  @Test
  void keepsOnlyTheTailOfHugeOutputIfNotVerbose() {
    Child child = Child.start(Extremes.class, "-run", "ManyLines", "-v=false");

    assertThat(child.out().lines().count()).isBetween(1000L, 1010L);
    assertThat(child.status()).isEqualTo(1);
  }

  @Test
  void truncatesAnEndlessLine() {
    assertThat(HUGE_OUTPUT.get().outOf("TestPrintsOneEndlessLine"))
        .contains("--- PASS: ")
        .hasSizeBetween(1 << 20, (1 << 20) + (1 << 17));
  }

  // ---- Usage errors

  @Test
  void rejectsAnUnknownFlagInOneLine() {
    Child child = Child.start(Verdicts.class, "-bench");

    assertThat(child.err()).contains("-bench", " -run -skip ");
    assertThat(child.err().lines()).hasSize(1);
    child.assertExitsWith(2).isEmpty();
  }
}
