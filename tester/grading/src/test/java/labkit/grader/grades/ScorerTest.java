package labkit.grader.grades;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import labkit.ProjectLayout;
import labkit.grader.GoldenEntries;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.Plan.StopRules;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestResult.FailureGroup;
import labkit.sandbox.Isolation;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("golden")
class ScorerTest {

  private static final GoldenEntries WORDING = new GoldenEntries("score-explanations");

  private static final int SEEDS = 100;
  private static final String RAFT_TEST = "TestReElection3A";
  private static final String RSM_TEST = "TestBasic4A";
  private static final LabPart PART_3A = part("3A", test(RAFT_TEST, 4));

  private static TestList testList;

  private final RunJournal journal = new RunJournal();

  @BeforeAll
  static void readTestList() throws IOException {
    testList = TestList.read(ProjectLayout.CURRENT);
  }

  @ParameterizedTest
  @CsvSource({
    "100, 0,   1,      0.963,  1",
    "99,  0,   0.891,  0.9455, 0.9982",
    "50,  0,   0.45,   0.4038, 0.5962",
    "1,   0,   0.009,  0.0018, 0.0545",
    "0,   0,   0,      0,      0.037",
    "50,  0.5, 0,      0.4038, 0.5962",
    "40,  0.5, 0,      0.3094, 0.498",
    "75,  0.5, 0.45,   0.657, 0.8245",
    "100, 0.5, 1,      0.963,  1",
    "100, 1,   1,      0.963,  1"
  })
  void creditsOnlyThePassRateAboveTheFloor(
      int passed, double floor, double credit, double low, double high) {
    Plan plan = plan(part("3A", new PlannedTest(RAFT_TEST, 8, SEEDS, floor)));

    TestResult test = result(plan, passed).tests().getFirst();

    assertThat(test.passed()).isEqualTo(passed);
    assertThat(test.credit()).isEqualTo(credit);
    assertThat(test.points()).isEqualTo(Scorer.rounded(credit * 8));
    assertThat(test.low()).isEqualTo(low);
    assertThat(test.high()).isEqualTo(high);
  }

  @Test
  void groupsSimilarFailures() {
    Plan plan = plan(part("3A", new PlannedTest(RAFT_TEST, 8, 4, 0)));
    journal.add(RunFixtures.failed(RAFT_TEST, 1, "server 3 is no leader"));
    journal.add(RunFixtures.passed(RAFT_TEST, 2));
    journal.add(RunFixtures.failed(RAFT_TEST, 3, "two leaders"));
    journal.add(RunFixtures.failed(RAFT_TEST, 4, "server 0 is no leader"));

    assertThat(result(plan, journal).tests().getFirst().failures())
        .containsExactly(
            new FailureGroup("FATAL", "server 3 is no leader", "", null, 2, 1, "f1"),
            new FailureGroup("FATAL", "two leaders", "", null, 1, 3, "f3"));
  }

  @Test
  void runsThatNeverHappenedEarnNothingButAreNotFailures() {
    Plan plan =
        plan(
            strictPart("3A", test(RAFT_TEST, 4), new PlannedTest("TestManyElections3A", 4, 2, 1)),
            strictPart("4A", test(RSM_TEST, 3), after("3A", "TestSpeed4B", 1)));
    run(journal, RaftImplementation.OWN, RAFT_TEST, SEEDS);
    journal.add(RunFixtures.passed("TestManyElections3A", 1));
    run(journal, RaftImplementation.OWN, RSM_TEST, SEEDS);
    IntakeFile intake =
        new IntakeFile("ada", "ada", "files", "kit", Status.GRADED, List.of(), null);

    SubmissionResult result =
        new Scorer(plan, testList, "kit", "key", null).scoreSoFar(intake, journal);

    assertThat(result.parts().getFirst().points())
        .as("no penalty, and only the 2 free points that were earned are deducted")
        .isEqualTo(Scorer.rounded(4.0 / 6 * 8));
    assertLastPart("time ran out", result, 3, 4); // nothing excuses TestSpeed4B
    assertThat(result(plan, journal).status()).isEqualTo(Status.INCOMPLETE);
  }

  @Test
  void aPrerequisiteMustEarnHalfItsPoints() {
    assertThat(partsWith(60)).last().extracting(PartResult::points).isEqualTo(4.0);
    PartResult without = partsWith(50).getLast();
    assertThat(without.points()).isZero();
    WORDING.assertMatches("a needed part has less than half", without.why());
  }

  private List<PartResult> partsWith(int passedInPrerequisite) {
    SubmissionResult result = result(twoParts(RaftSetting.OWN), passedInPrerequisite, SEEDS);
    assertThat(result.points().getAsDouble())
        .isEqualTo(result.parts().stream().mapToDouble(PartResult::points).sum());
    return result.parts();
  }

  @ParameterizedTest
  @CsvSource({"100, 8", "99,  6.8076", "0,   3.6"})
  void aFailureInOneTestCostsAShareOfTheWholePart(int passed, double points) {
    Plan plan = plan(strictPart("3A", test(RAFT_TEST, 4), test(RSM_TEST, 4)));

    assertLastPart("one test passes " + passed, result(plan, SEEDS, passed), points, 8);
  }

  @ParameterizedTest
  @CsvSource({"100, 100, 8", "0,   100, 0", "50,  100, 3.24", "100, 50,  3.24", "0,   0,   0"})
  void subtractsTheFloorFromTheWholePart(int first, int second, double points) {
    Plan plan = plan(strictPart("3A", test(RAFT_TEST, 4), new PlannedTest(RSM_TEST, 4, SEEDS, 1)));

    assertLastPart(
        "a floor; tests pass " + first + " and " + second, result(plan, first, second), points, 8);
  }

  @ParameterizedTest
  @CsvSource({"100, 8", "0, 0"})
  void aTestThatAlwaysPassesIsFreeEvenWithoutAFailureMultiplier(int passed, double points) {
    Plan plan = plan(part("3A", test(RAFT_TEST, 4), new PlannedTest(RSM_TEST, 4, SEEDS, 1)));

    assertThat(result(plan, passed, SEEDS).points()).hasValue(points);
  }

  @Test
  void aBugInAnEarlierPartCostsNothingInALaterOne() {
    Plan plan = plan(PART_3A, strictPart("4A", test(RSM_TEST, 3), after("3A", "TestSpeed4B", 1)));

    assertLastPart("a failed test is excused", result(plan, 99, SEEDS, 10), 4, 4);
    assertThat(result(plan, SEEDS, SEEDS, 10).parts().getLast().points()).isLessThan(3);
  }

  @ParameterizedTest
  @CsvSource({
    "TestPersist13C, TestScriptBelowSnapshot3D, 3D",
    "TestSnapshotBasic3D, TestScriptSkippedIndex4C, 4C"
  })
  void theDefaultPlanExcusesAScriptThatNeedsAFailingPart(String cause, String script, String part)
      throws IOException {
    Plan plan = DefaultPlan.of(testList, List.of("3", "4"), 1).withSeeds(1);
    plan.tests()
        .map(PlannedTest::name)
        .forEach(test ->
            journal.add(
                test.equals(cause) || test.equals(script)
                    ? RunFixtures.failed(test, 1, "lost an entry")
                    : RunFixtures.passed(test, 1)));

    assertThat(result(plan, journal).parts())
        .filteredOn(each -> each.name().equals(part))
        .singleElement()
        .satisfies(each -> assertThat(each.points()).isPositive().isEqualTo(each.maxPoints()));
  }

  /** These tests run on the kit's Raft, so bugs in the submission's Raft excuse nothing. */
  @ParameterizedTest
  @CsvSource({"OWN, 4, 8", "GIVEN, 3.09, 8", "BOTH, 3.09, 8"})
  void aRaftBugExcusesNoTestOnTheKitsRaft(RaftSetting rafts, double points4A, double points4B) {
    LabPart rsm = part("4A", test(RSM_TEST, 3), after("3A", "TestRestartReplay4A", 1));
    LabPart service = part("4B", test("TestBasic4B", 4), after("4A", "TestSpeed4B", 4));
    Plan plan = plan(rafts, StopRules.DEFAULT, PART_3A, rsm, service);

    assertThat(result(plan, 99, SEEDS, 10, SEEDS, 10).parts())
        .extracting(PartResult::points)
        .endsWith(points4A, points4B);
  }

  /** Otherwise the part would earn nothing, even if all its tests passed. */
  @Test
  void excusesNoTestIfNothingElseWouldCarryPoints() {
    PlannedTest worthless = new PlannedTest("TestSpeed4B", 1, SEEDS, 1);
    Plan plan = plan(PART_3A, strictPart("4A", after("3A", RSM_TEST, 3), worthless));

    assertThat(result(plan, 99, SEEDS, SEEDS).parts()).endsWith(new PartResult("4A", 4, 4, ""));
    assertLastPart("no test can be excused", result(plan, 99, 0, SEEDS), 0, 4);
  }

  /** A bug in 3A excuses a test in 4A, which in turn excuses a test that comes after 4A. */
  @Test
  void excusesTestsTransitively() {
    Plan plan =
        plan(
            PART_3A,
            strictPart("4A", test(RSM_TEST, 3), after("3A", "TestConcurrent4A", 1)),
            strictPart("4B", test("TestBasic4B", 3), after("4A", "TestSpeed4B", 1)));

    assertThat(result(plan, 99, SEEDS, 10, SEEDS, 10).parts().getLast().points()).isEqualTo(4);
  }

  @Test
  void waivesATestOnlyForTheNamedSubmission() {
    Plan plan = plan(strictPart("3A", test(RAFT_TEST, 3), test(RSM_TEST, 1)));

    assertLastPart("a test is waived", result(waivingRaftTest("ada", plan), 50, SEEDS), 4, 4);
    assertThat(result(waivingRaftTest("bob", plan), 50, SEEDS)).isEqualTo(result(plan, 50, SEEDS));
    assertThat(result(plan, 50, SEEDS).points().getAsDouble()).isLessThan(4);
  }

  @Test
  void aFullyWaivedPartEarnsAllItsPoints() {
    assertThat(result(plan(PART_3A), 0).points()).hasValue(0);
    assertThat(result(waivingRaftTest("ada", plan(PART_3A)), 0).points()).hasValue(4);
  }

  private static Plan waivingRaftTest(String id, Plan plan) {
    return Samples.allowing(plan, Map.of(id, List.of(RAFT_TEST, "java.io.File")));
  }

  @Test
  void givesNoGradeWhileRunsAreMissing() {
    SubmissionResult result = result(twoParts(RaftSetting.OWN), SEEDS);

    assertThat(result.status()).isEqualTo(Status.INCOMPLETE);
    assertThat(result.points()).isEmpty();
    assertThat(result.why()).first().asString().contains(RSM_TEST);
    WORDING.assertMatches("runs are missing", result.why().getFirst());
  }

  @Test
  void countsTheBetterOfTwoRafts() {
    run(journal, RaftImplementation.OWN, RAFT_TEST, SEEDS);
    run(journal, RaftImplementation.OWN, RSM_TEST, 10);

    assertThat(result(twoParts(RaftSetting.BOTH), journal).status()).isEqualTo(Status.INCOMPLETE);

    run(journal, RaftImplementation.GIVEN, RSM_TEST, SEEDS);
    assertThat(result(twoParts(RaftSetting.BOTH), journal).tests().getLast().passed())
        .isEqualTo(SEEDS);
    assertThat(result(twoParts(RaftSetting.OWN), journal).tests().getLast().passed()).isEqualTo(10);
  }

  /** A run without a Raft says nothing about the packages that were submitted. */
  @Test
  void aMissingRaftDoesNotHideFailuresOnTheOther() {
    LabPart part = part("3A", new PlannedTest(RSM_TEST, 4, 1, 0));
    Plan plan = plan(RaftSetting.BOTH, StopRules.DEFAULT, part);
    journal.add(RunFixtures.failed(RSM_TEST, 1, "java.lang.NoClassDefFoundError: rsm/Rsm"));
    journal.add(
        RunFixtures.onRaft(
            RaftImplementation.GIVEN, RunFixtures.failed(RSM_TEST, 1, "expected 101 got 1")));

    assertThat(result(plan, journal).tests().getFirst().failures())
        .extracting(FailureGroup::reason)
        .containsExactly("expected 101 got 1");
  }

  @Test
  void skipsTheSecondRaftAfterPassingOnTheFirst() {
    run(journal, RaftImplementation.OWN, RAFT_TEST, SEEDS);
    run(journal, RaftImplementation.OWN, RSM_TEST, SEEDS);

    assertThat(result(twoParts(RaftSetting.BOTH), journal).points()).hasValue(8);
  }

  @Test
  void aRefusedSubmissionEarnsNothing() {
    SubmissionResult result = result(twoParts(RaftSetting.OWN), journal, Status.REFUSED);

    assertThat(result.points()).hasValue(0);
    assertThat(result.parts()).extracting(PartResult::maxPoints).containsExactly(4.0, 4.0);
  }

  // ---- Plans

  private static void assertLastPart(
      String key, SubmissionResult result, double points, double maxPoints) {
    PartResult part = result.parts().getLast();
    assertThat(part).returns(points, PartResult::points).returns(maxPoints, PartResult::maxPoints);
    WORDING.assertMatches(key, part.why());
  }

  private static PlannedTest test(String name, double points) {
    return new PlannedTest(name, points, SEEDS, 0);
  }

  private static PlannedTest after(String part, String name, double points) {
    return new PlannedTest(name, points, SEEDS, 0, part);
  }

  private static LabPart part(String name, PlannedTest... tests) {
    return new LabPart(name, List.of(), null, List.of(tests));
  }

  /** A part that loses 10% if any run fails. */
  private static LabPart strictPart(String name, PlannedTest... tests) {
    return new LabPart(name, List.of(), 0.9, List.of(tests));
  }

  private static Plan twoParts(RaftSetting rafts) {
    LabPart second = new LabPart("4A", List.of("3A"), null, List.of(test(RSM_TEST, 4)));
    return plan(rafts, new StopRules(0, 0), PART_3A, second);
  }

  private static Plan plan(LabPart... parts) {
    return plan(RaftSetting.OWN, StopRules.DEFAULT, parts);
  }

  private static Plan plan(RaftSetting rafts, StopRules stops, LabPart... parts) {
    return new Plan(
            "plan", rafts, Isolation.BOX, AuditMode.NONE, RunLimits.DEFAULT, stops, List.of(parts))
        .forTheseTests();
  }

  // ---- Runs and results

  private static void run(RunJournal runs, RaftImplementation raft, String test, int passed) {
    // Failures come last, because initial failures would stop the test early.
    for (int seedIndex = 1; seedIndex <= SEEDS; seedIndex++) {
      runs.add(
          RunFixtures.onRaft(
              raft,
              seedIndex <= passed
                  ? RunFixtures.passed(test, seedIndex)
                  : RunFixtures.failed(test, seedIndex, "no")));
    }
  }

  /** The result if the plan's tests, in order, pass this many seeds on each Raft. */
  private static SubmissionResult result(Plan plan, int... passed) {
    RunJournal runs = new RunJournal();
    List<PlannedTest> tests = plan.tests().toList();
    for (int i = 0; i < passed.length; i++) {
      for (RaftImplementation raft : plan.rafts(testList.lab(tests.get(i).name()))) {
        run(runs, raft, tests.get(i).name(), passed[i]);
      }
    }
    return result(plan, runs);
  }

  private static SubmissionResult result(Plan plan, RunJournal runs) {
    return result(plan, runs, Status.GRADED);
  }

  private static SubmissionResult result(Plan plan, RunJournal runs, Status status) {
    IntakeFile intake = new IntakeFile("ada", "class/ada", "files", "kit", status, List.of(), null);
    return new Scorer(plan, testList, "kit", "key", null).score(intake, runs);
  }
}
