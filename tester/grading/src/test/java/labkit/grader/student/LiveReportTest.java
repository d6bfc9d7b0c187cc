package labkit.grader.student;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import labkit.ProjectLayout;
import labkit.engine.MemoryBudget;
import labkit.events.Notice;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.Failure;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.Scorer;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.grader.student.GradingHistory.Failed;
import labkit.runner.ProgressLine;
import labkit.verdict.Search;
import labkit.verdict.TaskResult;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveReportTest {

  private static final StoredRun FAILS_4A = RunFixtures.failed("TestBasic4A", 2, "early");
  private static final StoredRun FAILS_4B = RunFixtures.failed("TestBasic4B", 1, "late");

  private final List<String> printed = new ArrayList<>();
  private final TestList tests = TestList.read(ProjectLayout.CURRENT);
  private RunJournal journal = new RunJournal();
  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();
  private final StatusLine status =
      new StatusLine(new ProgressLine(terminal, /* redrawsInPlace= */ true, Duration.ZERO));

  LiveReportTest() throws IOException {}

  @Test
  void saysOnceThatTheFailedSeedPasses() throws IOException {
    LiveReport live = report(orderAfter(new Failed(FAILS_4A.key(), "", null)));

    finish(live, RunFixtures.passed("TestBasic4A", 2));
    finish(live, RunFixtures.passed("TestBasic4A", 1));

    assertThat(printed)
        .containsExactly("TestBasic4A now passes with seed 2, which failed last time.");
  }

  @Test
  void saysThatTheFailedScenarioPassesBeforeExploringTheOthers() throws IOException {
    RunKey key = new RunKey("TestExploreCalls4A", RaftImplementation.OWN, 1);
    LikeliestFirst order = orderAfter(new Failed(key, "", new Search.Run(3, 0)));

    order.onPreviewPassed(key.test());
    report(order).update(parts());

    assertThat(printed)
        .containsExactly("TestExploreCalls4A now passes the scenario that failed last time.");
  }

  @Test
  void namesAFailureAtOnceAndPrintsItsReportEvenAfterAnInterrupt() throws IOException {
    LiveReport live = report(orderAfter(new Failed(FAILS_4B.key(), "", null)));
    journal.add(FAILS_4B);

    assertThat(live.announce(parts())).contains(FAILS_4B);
    assertThat(printed).containsExactly("TestBasic4B still fails.", "    Fatal: late");
    live.finish(parts());

    assertThat(printed).containsOnlyOnce("    Fatal: late");

    assertThat(printed).hasSize(4).element(2, STRING).startsWith("    replay: ");
  }

  @Test
  void aLaterPartsFailureWaitsForTheQuickTestsOfEarlierParts() throws IOException {
    LiveReport live = report(orderAfter());

    finish(live, FAILS_4B);
    assertThat(printed).isEmpty();
    finish(live, RunFixtures.passed("TestBasic4A", 1));

    assertThat(printed)
        .startsWith("TestBasic4B fails.")
        .endsWith("Still grading 4A, where a failure would come first. Press Ctrl-C to stop.");
  }

  @Test
  void onlyAFailureInAnEarlierPartFollowsTheFirst() throws IOException {
    LiveReport live = report(orderAfter());
    StoredRun explored = RunFixtures.failed("TestExploreCalls4A", 1, "explored");

    for (StoredRun run :
        List.of(RunFixtures.passed("TestBasic4A", 1), FAILS_4B, explored, FAILS_4A)) {
      finish(live, run);
    }
    live.finish(parts());

    assertThat(printed)
        .filteredOn(line -> line.contains("Fatal"))
        .containsExactly("    Fatal: late", "    Fatal: early");
    assertThat(live.failuresOf(parts().getFirst())).containsExactly(FAILS_4A, explored);
  }

  @Test
  void printsTheNotesOfTheFirstCostlyRunAtOnce() throws IOException {
    LiveReport live = report(orderAfter());

    for (int seconds : List.of(1, 4, 5)) {
      StoredRun run =
          RunFixtures.noted("TestBasic4A", 1, Notice.note("spun for " + seconds + " s"));
      live.reportIfCostly(RunFixtures.costing(1000L * seconds, 10, run));
    }

    assertThat(printed).containsExactly("note in TestBasic4A: spun for 4 s");
  }

  @Test
  void printsACompileErrorOnlyOnce() throws IOException {
    LiveReport live = report(orderAfter());

    live.reportFirstCompileError("A.java:1: error");
    live.reportFirstCompileError("B.java:1: missing A");
    live.reportCompileErrors(List.of("kvraft cannot be tested: A.java:1: error"));

    assertThat(printed)
        .filteredOn(line -> line.contains(".java"))
        .containsExactly("    A.java:1: error");
  }

  @Test
  void aSlowTestOfAnEarlierPartHoldsUpNoFailure() throws IOException {
    LikeliestFirst order = orderAfter();
    LiveReport live = report(order);
    journal.add(FAILS_4B);
    assertThat(live.announce(parts())).isEmpty();

    order.markSlow("TestBasic4A");

    assertThat(live.announce(parts())).contains(FAILS_4B);
  }

  /**
   * Threads may finish the runs in any order. A run's number is its place in the usual one, in
   * which the exploration gives way to a later seed of its part's basic test.
   */
  @ParameterizedTest
  @CsvSource({"45, 4", "35, 3", "23, 2 3", "245, 2 4", "134, 1", "5, 5", "34, 4", "345, 4"})
  void showsTheSameFailuresWhicheverRunFinishesFirst(String failing, String shown)
      throws IOException {
    List<StoredRun> runs = new ArrayList<>();
    for (String run : "Basic4A:1 Basic4B:1 ExploreCalls4A:1 Basic4A:2 Basic4B:2".split(" ", -1)) {
      String test = "Test" + StringUtils.substringBefore(run, ':');
      int seed = run.endsWith("1") ? 1 : 2;
      String number = Integer.toString(runs.size() + 1);
      runs.add(
          failing.contains(number)
              ? RunFixtures.failed(test, seed, number)
              : RunFixtures.passed(test, seed));
    }
    Random random = new Random(1);
    for (int i = 0; i < 20; i++) {
      Collections.shuffle(runs, random);
      printed.clear();
      journal = new RunJournal();
      LiveReport live = report(orderAfter());
      for (StoredRun run : runs) {
        finish(live, run);
      }

      assertThat(printed)
          .filteredOn(line -> line.contains("Fatal"))
          .map(line -> StringUtils.substringAfterLast(line, ' '))
          .containsExactly(shown.split(" ", -1));
    }
  }

  @Test
  void progressWeighsEachRunAndCountsPartOfAnExploration() throws IOException {
    WorkShare work = new WorkShare(test -> test.name().contains("Explore") ? 8 : 1);
    journal.add(RunFixtures.passed("TestBasic4A", 1));
    assertThat(work.describe(parts(), parts())).isEqualTo("5% done");

    work.onRunStarted("TestExploreCalls4A", () -> 0.5);
    assertThat(work.describe(parts(), parts())).isEqualTo("45% done");
    assertThat(work.describe(parts(), List.of())).isEqualTo("99% done");
  }

  @Test
  void theAuditStartsEarlyOnlyOnManyCoresOnceEveryTestHasPassedASeed() throws IOException {
    HeadStart headStart = new HeadStart();
    MemoryBudget laptop = MemoryBudget.forOwnCode(8192, 1024);
    journal.add(RunFixtures.passed("TestBasic4A", 1));
    assertThat(headStart.tryBegin(8, laptop, parts())).isFalse();

    journal.add(RunFixtures.passed("TestBasic4B", 2));
    assertThat(headStart.tryBegin(2, laptop, parts())).isFalse();
    assertThat(headStart.tryBegin(8, MemoryBudget.forOwnCode(1024, 1024), parts()))
        .as("no room")
        .isFalse();
    assertThat(headStart.tryBegin(8, laptop, parts())).isTrue();
    assertThat(headStart.tryBegin(8, laptop, parts())).as("only once").isFalse();
  }

  @Test
  void theStatusLineMovesWhileARunDoesNot() {
    try (status) {
      status.start();
      status.begin("40% done");
      status.whileDoing(
          () -> "TestA 7/9",
          () -> {
            await().until(() -> terminal.toString(UTF_8).contains(" s, 40% done: TestA 7/9"));
            return true;
          });
    }

    assertThat(terminal.toString(UTF_8)).endsWith(" \r");
  }

  @Test
  void theStatusLineNamesATestOnceWhileSeveralOfItsSeedsRun() {
    Supplier<Boolean> redrawn =
        () -> {
          status.start();
          await().until(() -> terminal.toString(UTF_8).contains("TestA"));
          return true;
        };
    try (status) {
      status.begin("40% done");
      status.whileDoing(() -> "TestA", () -> status.whileDoing(() -> "TestA", redrawn));
    }

    assertThat(terminal.toString(UTF_8)).doesNotContain("TestA, TestA");
  }

  private static LikeliestFirst orderAfter(Failed... lastFailures) {
    return new LikeliestFirst(
        SampleHandout.PLAN.parts(),
        PartSelection.of(SampleHandout.PLAN, SampleHandout.PLAN.parts()),
        new GradingHistory("", List.of(lastFailures), Set.of(), Set.of()),
        /* stopsEarly= */ true,
        _ -> true);
  }

  @Test
  void showsTheCompilersWarningWithAFailure() throws IOException {
    RunCache empty = new RunCache(Path.of(""), new RunCacheTest.Lines("", true), List.of());
    FailureLines lines =
        new FailureLines(SampleHandout.replays(), Path.of(""), empty, () -> List.of("javac warns"));
    assertThat(lines.explanation(RunFixtures.failed("TestInitialElection3A", 1, "no")))
        .contains("    note: javac warns");
  }

  @Test
  void keepsSourceTextIndentedBelowItsPlace(@TempDir Path folder) throws IOException {
    Report report =
        Report.of(Role.MESSAGE, 0, "Fatal: early")
            .plus(Role.SUSPECT, Report.INDENT, "Rsm.java:7")
            .plus(Role.FACT, Report.INDENT + 2, "| index++;");
    Failure failure = Failure.of(Failure.Kind.FATAL, "early").with(report);
    TaskResult result = TaskResult.of(1, TaskResult.Kind.FAILED, null, failure, 0);
    RunCache.Subject subject = new RunCache.Subject("TestBasic4A", RaftImplementation.OWN);
    try (RunCache cache =
        new RunCache(folder, new RunCacheTest.Lines("text", true), List.of(subject))) {
      cache.read();
      cache.update(FAILS_4A, FailureReport.of(FAILS_4A, result));

      assertThat(
              new FailureLines(SampleHandout.replays(), Path.of(""), cache, List::of)
                  .explanation(FAILS_4A))
          .startsWith("    Rsm.java:7", "      | index++;");
    }
  }

  private LiveReport report(LikeliestFirst order) throws IOException {
    RunCache unused = new RunCache(Path.of(""), new RunCacheTest.Lines("", true), List.of());
    FailureLines lines = new FailureLines(SampleHandout.replays(), Path.of(""), unused, List::of);
    return new LiveReport(order, lines, _ -> true, status, printed::add, printed::add);
  }

  private void finish(LiveReport live, StoredRun run) throws IOException {
    journal.add(run);
    live.update(parts());
    while (live.announce(parts()).isPresent()) {
      live.explain(parts());
    }
  }

  private List<PartProgress> parts() {
    return PartProgress.of(new Scorer(SampleHandout.PLAN, tests, "kit", "key", null), journal);
  }
}
