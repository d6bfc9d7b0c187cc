package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import fixtures.Seeded;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** End-to-end tests of sweeps, in which worker processes simulate each test on many seeds. */
@Tag("long")
class SweepTest {

  /** Each worker takes seconds to start, so a test that needs several passes {@code -j}. */
  private static final Map<String, String> ONE_WORKER = Map.of("J", "1");

  @Test
  void printsALineForEachTestAndItsKindsOfFailures() {
    Child child =
        start("1-12", "-run", "Minute|FailsInSome|Disabled", "-target", "rsm1", "-j", "2");

    assertThat(Printed.withoutTimes(child.rawOut()))
        .isEqualTo(
            """
            TestSleepsForAMinute  12 seeds  12 passed  # s
            TestFailsInSomeSeeds  12 seeds   8 passed  4 FAILED  # s
                seed 2 (and 2 more: 7, 12): Fatal: server 2 lost an entry
                  replay: make SIM=1 SEED=2 RUN="-run '^TestFailsInSomeSeeds$'" rsm1
                seed 9: panic: java.lang.IllegalStateException: no entry, in Seeded.TestFailsInSomeSeeds (Seeded.java:25)
                  replay: make SIM=1 SEED=9 RUN="-run '^TestFailsInSomeSeeds$'" rsm1
            TestIsDisabled        skipped: not yet
            FAIL
            FAIL\tfixtures\t#s
            """);
    assertThat(child.status()).isEqualTo(1);
    assertThat(child.err()).isEmpty();
  }

  @Test
  void survivesSeedsThatEndTheProcessOrHangAndCountsWarnings() {
    String failsInSeed3 = " +6 seeds  5 passed  1 FAILED  # s\n    seed 3: panic: ";

    sweep("1-6", "-run", "Minute|Exits|Kills|Hangs|Warns", "-patience", "3s", "-v=false")
        .assertFails()
        .startsWith("TestExitsInSomeSeeds ") // -v=false omits the first test, which passes
        .containsPattern(
            "TestExitsInSomeSeeds" + failsInSeed3 + "System.exit\\(3\\).*Seeded.java:37")
        .containsPattern("TestKillsTheProcessInSomeSeeds" + failsInSeed3 + ".*exit status 7\n")
        .containsPattern("TestHangsInSomeSeeds" + failsInSeed3 + ".*TestHangsInSomeSeeds.* 3 s")
        .contains("    note for 6 seeds, starting with seed 1: seed 1 is strange\n");
  }

  @Test
  void comparesTwoRunsOfEachSeed() {
    assertThat(sweep("1-2", "-run", "LeaksState", "-twice").rawOut())
        .contains("2 seeds  0 passed  2 FAILED", "seed 1", ": not deterministic: ")
        .contains("-sim -seed 1 -twice -run '^TestLeaksStateIntoTheNextRun$'");
  }

  // ---- Sweeps that end early

  @Test
  void printsPartialResultsOnASignal() {
    Child child = start("1-3", "-run", "FailsInAn|Hangs|LeaksState", "-patience", "50s");
    child.awaitOutput("TestFailsInAnAssertion");
    List<ProcessHandle> workers = child.children();
    child.terminate();

    child
        .assertExitsWith(143)
        .contains("TestFailsInAnAssertion        3 seeds  0 passed  3 FAILED")
        // The count is 2 if the signal arrives before the next test, which hangs, completes a seed.
        .containsPattern(": [12]\nsignal: terminated\nFAIL\n");
    awaitExit(workers);
  }

  @Test
  void stopsOnTimeout() {
    start("3", "-run", "Hangs", "-timeout", "1s")
        .assertExitsWith(2)
        .contains("panic: test timed out after 1s\nrunning: TestHangsInSomeSeeds with seed 3\n")
        .contains(": 1\n");
  }

  @Test
  void workersDoNotOutliveTheRunner() {
    Child child = start("3", "-run", "FailsInAn|Hangs").awaitOutput("TestFailsInAnAssertion");
    List<ProcessHandle> workers = child.children();

    child.kill();

    assertThat(workers).isNotEmpty();
    awaitExit(workers);
  }

  private static void awaitExit(List<ProcessHandle> workers) {
    await()
        .atMost(Duration.ofSeconds(20))
        .until(() -> workers.stream().noneMatch(ProcessHandle::isAlive));
  }

  private static Child start(String seeds, String... flags) {
    return Child.start(ONE_WORKER, Seeded.class, ArrayUtils.addAll(flags, "-seeds", seeds));
  }

  private static Printed sweep(String seeds, String... flags) {
    return Printed.run(ONE_WORKER, Seeded.class, ArrayUtils.addAll(flags, "-seeds", seeds));
  }
}
