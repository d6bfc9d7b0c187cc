package labkit.grader.student;

import static labkit.grader.grades.RunFixtures.crashed;
import static labkit.grader.grades.RunFixtures.failed;
import static labkit.grader.grades.RunFixtures.passed;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.grader.RunOrder;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.Plan.StopRules;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.Samples;
import labkit.grader.grades.Scorer;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.grader.student.GradingHistory.Failed;
import labkit.sandbox.Isolation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunOrderTest {

  private static final Plan PLAN =
      Samples.forTheseTests(
          new Plan(
              "plan",
              RaftSetting.OWN,
              Isolation.NONE,
              AuditMode.NONE,
              RunLimits.DEFAULT,
              StopRules.DEFAULT,
              List.of(
                  part("4A", "TestBasic4A", "TestExploreCalls4A", "TestConcurrent4A"),
                  part("4B", "TestBasic4B", "TestTorturePuts4B"))));

  private static final PartSelection ALL = PartSelection.of(PLAN, PLAN.parts());
  private static final RunKey PUTS = new RunKey("TestTorturePuts4B", RaftImplementation.OWN, 2);
  private static final RunOrder HOSTED = RunOrder::mostInformativeFirst;

  @Test
  void aHostedGraderTriesEveryTestBeforeMoreSeedsAndExplorations() throws IOException {
    assertThat(runs(HOSTED, RunFixtures::passed))
        .isEqualTo(
            "Basic4A Concurrent4A Basic4B TorturePuts4B Basic4A Concurrent4A Basic4B TorturePuts4B ExploreCalls4A");
  }

  @Test
  void aHostedGraderLeavesAPartThatHangsForLast() throws IOException {
    assertThat(
            runs(
                HOSTED,
                (test, seed) ->
                    test.equals("TestBasic4A") ? crashed(test, seed, "hung") : passed(test, seed)))
        .isEqualTo(
            "Basic4A Basic4B TorturePuts4B Basic4B TorturePuts4B ExploreCalls4A Concurrent4A Concurrent4A Basic4A");
  }

  @Test
  void aStudentGetsOneSeedOfEverythingBeforeMoreOfAnything() throws IOException {
    assertThat(runs(student(GradingHistory.EMPTY), RunFixtures::passed))
        .isEqualTo(
            "Basic4A Concurrent4A Basic4B (ExploreCalls4A) TorturePuts4B"
                + " ExploreCalls4A Basic4A Concurrent4A Basic4B TorturePuts4B");
  }

  @Test
  void aSlowTestsRunsComeLast() throws IOException {
    LikeliestFirst order = student(GradingHistory.EMPTY);
    order.markSlow("TestBasic4A");

    assertThat(runs(order, RunFixtures::passed))
        .startsWith("Concurrent4A Basic4B")
        .endsWith("TorturePuts4B Basic4A Basic4A");
  }

  @Test
  void aPartThatHasPassedTakesEachStepAfterThoseThatHaveNot() throws IOException {
    assertThat(runs(student(passedBefore("4A")), RunFixtures::passed))
        .isEqualTo(
            "Basic4B Basic4A Concurrent4A TorturePuts4B (ExploreCalls4A)"
                + " ExploreCalls4A Basic4B TorturePuts4B Basic4A Concurrent4A");
  }

  @Test
  void thePartsThatHavePassedShareOneOrder() throws IOException {
    GradingHistory passed = new GradingHistory("", List.of(), Set.of("4A", "4B"), Set.of());
    List<LabPart> parts =
        List.of(part("4A", "TestRestartReplay4A"), part("4B", "TestContractVersions4B"));
    RunOrder order = new LikeliestFirst(parts, ALL, passed, true, _ -> true);

    assertThat(order.position("TestContractVersions4B"))
        .isLessThan(order.position("TestRestartReplay4A"));
  }

  @Test
  void aFailureDropsTheLaterPartsButNotTheEarlierOnes() throws IOException {
    assertThat(runs(student(GradingHistory.EMPTY), failing("TestConcurrent4A")))
        .isEqualTo("Basic4A Concurrent4A (ExploreCalls4A) ExploreCalls4A Basic4A Concurrent4A");
    assertThat(runs(student(GradingHistory.EMPTY), failing("TestBasic4B")))
        .isEqualTo(
            "Basic4A Concurrent4A Basic4B (ExploreCalls4A) ExploreCalls4A Basic4A Concurrent4A");
  }

  @Test
  void aBasicFailureOrAHangEndsItsPartAtOnce() throws IOException {
    assertThat(runs(student(GradingHistory.EMPTY), failing("TestBasic4A"))).isEqualTo("Basic4A");
    assertThat(
            runs(
                student(GradingHistory.EMPTY),
                (test, seed) ->
                    test.equals("TestBasic4A") ? passed(test, seed) : crashed(test, seed, "hung")))
        .isEqualTo("Basic4A Concurrent4A");
  }

  /** With more threads, more runs are slow merely because their worker has not warmed up. */
  @ParameterizedTest
  @CsvSource({"6000, 10, true", "100, 70000, false", "14000, 10, false"})
  void aPartStopsEarlyForItsFailuresWorkButNotForTheWarmUp(
      long cpuMs, long rpcs, boolean isFinished) throws IOException {
    BiFunction<String, Integer, StoredRun> solution =
        (test, seed) ->
            test.equals("TestBasic4A")
                ? passed(test, seed)
                : RunFixtures.costing(cpuMs, rpcs, failed(test, seed, "no"));

    assertThat(runs(student(GradingHistory.EMPTY), solution).split(" ", -1))
        .hasSize(isFinished ? 6 : 2);
  }

  @Test
  void theLastFailureGoesFirstAndItsOtherSeedsAfterTheQuickTests() throws IOException {
    assertThat(runs(student(passedBefore("4A", PUTS)), RunFixtures::passed))
        .startsWith("TorturePuts4B Basic4B Basic4A Concurrent4A TorturePuts4B (ExploreCalls4A)");
  }

  @Test
  void ifItFailsAgainOnlyEarlierPartsThatNeverPassedAreGraded() throws IOException {
    assertThat(runs(student(passedBefore("4A", PUTS)), failing(PUTS.test())))
        .isEqualTo("TorturePuts4B");
    assertThat(runs(student(passedBefore("", PUTS)), failing(PUTS.test())))
        .isEqualTo(
            "TorturePuts4B Basic4A Concurrent4A (ExploreCalls4A) ExploreCalls4A Basic4A Concurrent4A");
  }

  @Test
  void aPartThatIsNotStartedOrDoesNotCompileWaitsForTheEarlierOnes() throws IOException {
    GradingHistory unstarted = new GradingHistory("", List.of(), Set.of(), Set.of("4B"));
    RunOrder uncompiled =
        new LikeliestFirst(PLAN.parts(), ALL, GradingHistory.EMPTY, true, it -> it.endsWith("4A"));

    for (RunOrder order : List.of(student(unstarted), uncompiled)) {
      assertThat(runs(order, failing("TestBasic4B")))
          .isEqualTo(
              "Basic4A Concurrent4A (ExploreCalls4A) ExploreCalls4A Basic4A Concurrent4A Basic4B");
    }
  }

  @Test
  void aRepeatedCommandFinishesTheFailingPart() throws IOException {
    GradingHistory history = passedBefore("", new RunKey("TestBasic4A", RaftImplementation.OWN, 1));
    RunOrder order = new LikeliestFirst(PLAN.parts(), ALL, history, false, _ -> true);

    assertThat(runs(order, failing("TestBasic4A")))
        .isEqualTo("Basic4A Concurrent4A Basic4A (ExploreCalls4A) ExploreCalls4A Concurrent4A");
  }

  @Test
  void aPartThatWasAskedForRunsAlthoughOneThatItNeedsFails() throws IOException {
    PartSelection selection = new PartSelection(Set.of("4B"), Set.of("4A", "4B"));

    assertThat(
            runs(
                new LikeliestFirst(PLAN.parts(), selection, GradingHistory.EMPTY, true, _ -> true),
                (test, seed) -> failed(test, seed, "no")))
        .isEqualTo("Basic4A Basic4B");
  }

  @Test
  void theHistoryKnowsWhichPartsHavePassedAndWhichAreNotStarted() throws IOException {
    RunJournal journal = new RunJournal();
    StoredRun first = failed("TestConcurrent4A", 1, "no");
    journal.add(first);
    journal.add(failed("TestBasic4B", 1, "no"));
    List<Failed> found = List.of(new Failed(first.key(), "new", null));

    GradingHistory updated =
        passedBefore("4A", PUTS)
            .updated("new", PartProgress.of(scorer(), journal), found, Set.of(PUTS.test()));

    assertThat(updated).isEqualTo(new GradingHistory("new", found, Set.of(), Set.of("4B")));
  }

  @Test
  void theTableOfYieldsHasOnlyTestsThatExist() throws IOException {
    Properties yields = new Properties();
    try (InputStream file = TestYields.class.getResourceAsStream("yields.properties")) {
      yields.load(Objects.requireNonNull(file));
    }

    assertThat(yields.stringPropertyNames()).isNotEmpty().allMatch(scorer().testList()::has);
  }

  private static LikeliestFirst student(GradingHistory history) {
    return new LikeliestFirst(PLAN.parts(), ALL, history, /* stopsEarly= */ true, _ -> true);
  }

  private static GradingHistory passedBefore(String part, RunKey... failures) {
    return new GradingHistory(
        "",
        Stream.of(failures).map(key -> new Failed(key, "", null)).toList(),
        Set.of(part),
        Set.of());
  }

  private static BiFunction<String, Integer, StoredRun> failing(String failingTest) {
    return (test, seed) -> test.equals(failingTest) ? failed(test, seed, "no") : passed(test, seed);
  }

  private static Scorer scorer() throws IOException {
    return new Scorer(PLAN, TestList.read(ProjectLayout.CURRENT), "kit", "key", null);
  }

  /** The tests that one thread would run, in order. A preview is in parentheses. */
  private static String runs(RunOrder order, BiFunction<String, Integer, StoredRun> solution)
      throws IOException {
    Scorer scorer = scorer();
    RunJournal journal = new RunJournal();
    List<String> names = new ArrayList<>();
    while (true) {
      List<PartProgress> parts = PartProgress.of(scorer, journal);
      Map<String, Integer> ranks = order.rank(parts);
      Optional<TestProgress> next =
          parts.stream()
              .flatMap(part -> part.tests().stream())
              .filter(test -> !test.isFinished() && ranks.containsKey(test.test().name()))
              .min(
                  Comparator.comparing(
                          (TestProgress test) -> Objects.requireNonNull(ranks.get(test.name())))
                      .thenComparingInt(test -> order.position(test.name())));
      if (next.isEmpty()) {
        return String.join(" ", names);
      }
      String name = next.get().test().name();
      if (order instanceof LikeliestFirst student && student.previewOf(name).isPresent()) {
        student.onPreviewPassed(name);
        names.add("(" + name.substring("Test".length()) + ")");
        continue;
      }
      int seed =
          IntStream.concat(order.firstSeedNumber(name).stream(), IntStream.of(1, 2))
              .filter(k -> journal.find(new RunKey(name, RaftImplementation.OWN, k)).isEmpty())
              .findFirst()
              .orElseThrow();
      journal.add(solution.apply(name, seed));
      names.add(name.substring("Test".length()));
    }
  }

  private static LabPart part(String name, String... tests) {
    return new LabPart(
        name,
        List.of(),
        0.9,
        Stream.of(tests)
            .map(test -> new PlannedTest(test, 1, test.contains("Explore") ? 1 : 2, 0))
            .toList());
  }
}
