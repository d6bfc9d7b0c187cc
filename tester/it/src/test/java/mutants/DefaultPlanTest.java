package mutants;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import labkit.MoreOf;
import labkit.TestName;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No mutant earns full points under the default plan. */
class DefaultPlanTest {

  private static final double FAILURE_MULTIPLIER = 0.9;

  @Test
  void includesTheFirstFailingSeedOfEveryMutant() throws IOException {
    Plan plan = MutantTable.coursePlan();
    assertThat(Catalog.mutants())
        .filteredOn(mutant -> mutant.detector().failsWithoutRaceDetection())
        .hasSizeGreaterThan(100)
        .allSatisfy(mutant ->
            assertThat(MutantTable.gradedSeeds(plan, mutant.detector().test()))
                .as(mutant.title())
                .isGreaterThanOrEqualTo(mutant.detector().seed()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "3", "4", "5", "6"})
  void givesEveryTortureTestAtLeastFourSeeds(String lab) throws IOException {
    assertThat(DefaultPlan.of(TestList.read(CURRENT), List.of(lab)).tests())
        .filteredOn(test -> TestName.of(test.name()).isTorture())
        .isNotEmpty()
        .allMatch(test -> test.seeds() >= 4);
  }

  @Test
  void aFailureCostsATenthOfEachPart() throws IOException {
    assertThat(MutantTable.coursePlan().parts())
        .extracting(LabPart::failureMultiplier)
        .containsOnly(FAILURE_MULTIPLIER);
  }

  @Test
  void omitsTheSampleExtensionUnlessRequested() throws IOException {
    TestList tests = TestList.read(CURRENT);
    assertThat(DefaultPlan.of(tests, List.of("5"), 1).parts())
        .extracting(LabPart::name)
        .containsExactly("5A", "5B", "5C");
    assertThat(DefaultPlan.of(tests, List.of("5D"), 1).parts()).hasSize(1);
  }

  @Test
  void lab6RunsTheTortureTestsOfLab3ForNoPoints() throws IOException {
    TestList tests = TestList.read(CURRENT);
    List<String> torture =
        DefaultPlan.of(tests, List.of("3"))
            .tests()
            .map(PlannedTest::name)
            .filter(name -> name.startsWith("TestTorture") && !name.equals("TestTortureLag3B"))
            .toList();
    Plan plan = DefaultPlan.of(tests, List.of("6"));
    assertThat(plan.parts().get(1).tests())
        .filteredOn(test -> test.points() == 0)
        .extracting(PlannedTest::name)
        .contains("TestTortureVotes")
        .containsExactlyElementsOf(torture);
    assertThat(DefaultPlan.testsMissingFrom(plan, tests)).isEmpty();
    assertThat(DefaultPlan.of(tests, List.of("3C", "6")).tests().map(PlannedTest::name))
        .containsAll(torture)
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({
    "3B, 3C, raft1",
    "3C, 3D, raft1",
    "4B, 4C, kvraft1",
    "5A, 5B, shardkv",
    "5B, 5C, shardkv"
  })
  @Tag("long")
  void aTestThatPassesWithoutItsPartHasAFloor(String implemented, String missing, String lab)
      throws IOException {
    List<String> tests = testsWithoutFloor(missing);
    assertNonePasses(
        LabSweep.runWithoutExplanations(
            PartialSolutions.implementedThrough(implemented),
            List.of(lab),
            test -> tests.contains(test) && !TestName.of(test).isExploration()));
  }

  @ParameterizedTest
  @CsvSource({
    "2A, 2B, lock1 torture2",
    "3A, 3B, raft1 torture",
    "3B, 3C, raft1 torture",
    "3C, 3D, raft1 torture",
    "4B, 4C, rsm1 kvraft1 torture4",
    "5A, 5B, shardkv torture5",
    "5B, 5C, shardkv torture5",
    "6A, 6B, production",
    "6B, 6C, production"
  })
  @MoreOf("aTestThatPassesWithoutItsPartHasAFloor")
  void anyKindOfTestThatPassesWithoutItsPartHasAFloor(
      String implemented, String missing, String labs) throws IOException {
    assertNonePasses(
        LabSweep.runWithoutExplanations(
            PartialSolutions.implementedThrough(implemented),
            List.of(labs.split(" ", -1)),
            testsWithoutFloor(missing)::contains));
  }

  private static List<String> testsWithoutFloor(String part) throws IOException {
    return DefaultPlan.of(TestList.read(CURRENT), List.of(part))
        .tests()
        .filter(test -> test.points() > 0 && test.floor() == 0)
        .map(PlannedTest::name)
        .toList();
  }

  private static void assertNonePasses(LabSweep sweep) {
    assertThat(sweep.failed())
        .map(LabSweep.Failed::test)
        .as("a test that neither fails nor is skipped needs a floor in tests.txt")
        .isNotEmpty()
        .hasSize(sweep.runs() - sweep.skips().total());
  }

  // Otherwise a part could earn points even though every test that counts has failed.
  @Test
  void eachPartHasTestsThatAlwaysCountAndNeedThePart() throws IOException {
    assertThat(MutantTable.coursePlan().parts())
        .allSatisfy(part ->
            assertThat(part.tests())
                .filteredOn(test -> test.after() == null && test.floor() == 0)
                .extracting(PlannedTest::name)
                .hasSizeGreaterThanOrEqualTo(2));
  }
}
