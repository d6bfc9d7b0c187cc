package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.events.Notice;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;
import labkit.events.WorkDone;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.verdict.TaskResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counting a test's seeds, and grouping similar failures. */
class TestTallyTest {

  private static final SuggestedCommands COMMANDS =
      new SuggestedCommands(Flags.parse("some.Tests", "-seeds=1-9"));

  private final TestTally tally = new TestTally(new TestMethod("", "TestX", null), 1000);

  @Test
  void groupsFailuresThatDifferOnlyInNumbers() {
    fail(9, "3 of 7");
    fail(4, "12 of 7");
    fail(5, "none");

    assertThat(tally.failureReport(COMMANDS, TestTally.MAX_KINDS_SHOWN).text())
        .containsExactly(
            "    seed 4 (and 1 more: 9): Fatal: 12 of 7",
            "      replay: labkit.runner.Main some.Tests -sim -seed 4 -run '^TestX$'",
            "    seed 5: Fatal: none",
            "      replay: labkit.runner.Main some.Tests -sim -seed 5 -run '^TestX$'");
  }

  @Test
  void groupsFailuresThatDifferOnlyInKeysAndValues() {
    fail(4, "wrong answer to Put(\"k\", \"{\"id\":0}\", version 0) of client 0");
    fail(5, "wrong answer to Put(\"1\", \"13\", version 2) of client 3");

    assertThat(tally.failureReport(COMMANDS, TestTally.MAX_KINDS_SHOWN).text())
        .first()
        .asString()
        .contains("seed 4 (and 1 more: 5)");
  }

  @Test
  void groupsFailuresByFirstViolation() {
    fail(9, "3 of 7", "term 12 has two leaders");
    fail(4, "none", "term 4 has two leaders");
    fail(5, "none");

    assertThat(tally.failureReport(COMMANDS, TestTally.MAX_KINDS_SHOWN).text())
        .containsExactly(
            "    seed 4 (and 1 more: 9): first wrong: term 4 has two leaders",
            "      Fatal: none",
            "      replay: labkit.runner.Main some.Tests -sim -seed 4 -run '^TestX$'",
            "    seed 5: Fatal: none",
            "      replay: labkit.runner.Main some.Tests -sim -seed 5 -run '^TestX$'");
  }

  @Test
  void aSuspicionIsNotCalledWrong() {
    Violation suspicion =
        new Violation(1, 1, Certainty.SUSPECTED, "SilentLeader", "S0 is silent", "", List.of(0));
    assertThat(
            Failure.of(Failure.Kind.FATAL, "none").explainedBy(List.of(suspicion)).violationTitle())
        .isEqualTo("observed: possible problem: S0 is silent");
  }

  @Test
  void listsOnlyTheFirstSeeds() {
    for (int seed = 1; seed <= 9; seed++) {
      fail(seed, "none");
    }

    assertThat(tally.failureReport(COMMANDS, TestTally.MAX_KINDS_SHOWN).text().getFirst())
        .isEqualTo("    seed 1 (and 8 more: 2, 3, 4, 5, ...): Fatal: none");
  }

  @Test
  void fitsOnAScreenHoweverManyKindsThereAre() {
    for (int seed = 1; seed <= 300; seed++) {
      fail(seed, "x".repeat(seed));
    }

    assertThat(tally.failureReport(COMMANDS, TestTally.MAX_KINDS_SHOWN).text())
        .hasSize(11)
        .last()
        .asString()
        .contains(" 295 ");
    assertThat(tally.failureReport(COMMANDS, TestTally.MAX_KINDS_SHOWN).text())
        .allSatisfy(line -> assertThat(line).hasSizeLessThan(250));
  }

  @Test
  void keepsTheAdviceAtTheEndOfALongMessage() {
    fail(1, "something went wrong; ".repeat(12) + "do this instead");

    assertThat(tally.failureReport(COMMANDS, TestTally.MAX_KINDS_SHOWN).text().getFirst())
        .endsWith("do this instead");
  }

  @Test
  void countsSeedsThatDidNotRun() {
    tally.markStarted();
    tally.addResult(1, TaskResult.of(1, TaskResult.Kind.PASSED, null, null, 5));
    tally.addResult(2, TaskResult.of(2, TaskResult.Kind.SKIPPED, "no", null, 5));
    fail(3, "none");

    assertThat(tally.summaryLine(8))
        .startsWith("TestX     1000 seeds     1 passed  1 skipped  1 FAILED  997 not run  ");
    assertThat(tally.isComplete()).isFalse();
    assertThat(tally.jsonAction()).isEqualTo("fail");
  }

  @Tag("golden")
  @Test
  void countsTheWarningsOfSeedsThatHavePassed() {
    String threads = "threads live on after kill(): server-0-%d: ticker at Raft.java:12";
    pass(7, threads.formatted(1), threads.formatted(2));
    pass(2, threads.formatted(0), "busy loop: S1");
    pass(3);
    pass(4, "c");
    pass(5, "d");

    assertThat(tally.warningLines())
        .hasSize(4)
        .first()
        .asString()
        .contains("2 seeds", threads.formatted(0));
    GoldenFile.assertMatches("sweep-warnings", String.join("\n", tally.warningLines()));
  }

  @Test
  void showsANoteThatAllFailedSeedsHave() {
    Failure none = Failure.of(Failure.Kind.FATAL, "none");
    ended(
        1,
        none,
        Notice.note("Bad.lock cannot travel"),
        Notice.note("only once"),
        Notice.warning("busy loop: S1"));
    ended(2, none, Notice.note("Bad.lock cannot travel"));
    pass(3);

    assertThat(tally.failureReport(COMMANDS, TestTally.MAX_KINDS_SHOWN).text())
        .hasSize(3)
        .last()
        .asString()
        .startsWith("    note")
        .endsWith(": Bad.lock cannot travel");
  }

  private void pass(long seed, String... warnings) {
    ended(seed, null, Stream.of(warnings).map(Notice::warning).toArray(Notice[]::new));
  }

  private void ended(long seed, @Nullable Failure failure, Notice... warnings) {
    tally.addResult(
        seed,
        new TaskResult(
            seed,
            failure == null ? TaskResult.Kind.PASSED : TaskResult.Kind.FAILED,
            null,
            failure,
            5,
            null,
            List.of(warnings),
            WorkDone.NONE,
            TaskResult.Details.NONE));
  }

  private void fail(long seed, String reason, String firstWrong) {
    Violation first =
        new Violation(
            1_500_000_000,
            1_500_000_000,
            Certainty.SURE,
            "OneLeader",
            firstWrong,
            "S1, S3",
            List.of(1, 3));
    Failure failure = Failure.of(Failure.Kind.FATAL, reason).explainedBy(List.of(first));
    assertThat(failure.lines())
        .containsExactly(
            "Fatal: " + reason, "    first wrong: 1.500000 s " + firstWrong + ": S1, S3");
    tally.addResult(seed, TaskResult.workerExited(seed, failure));
  }

  private void fail(long seed, String reason) {
    tally.addResult(seed, TaskResult.workerExited(seed, Failure.of(Failure.Kind.FATAL, reason)));
  }
}
