package mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import labkit.grader.marks.DefaultPlan;
import labkit.grader.marks.Plan;
import labkit.grader.marks.Plan.LabPart;
import labkit.grader.marks.Plan.PlannedTest;
import labkit.grader.marks.TestList;
import labkit.grader.marks.TestPower;
import org.junit.jupiter.api.Test;

/**
 * No known mistake gets full marks with the default plan; {@link MarksTable} measures the marks.
 */
class DefaultPlanTest {

  private static final double MAX_SHARE = 0.9;
  private static final List<String> LABS = List.of("1", "2", "3", "4", "5");

  @Test
  void thePlanFindsEachMistakeThatWasMeasured() throws IOException {
    Plan plan = DefaultPlan.of(TestList.read(), LABS);
    List<EditedSolution> mistakes = Catalogue.mistakes();
    assertThat(TestPower.all())
        .hasSizeGreaterThan(100)
        .allSatisfy(power -> {
          Finder finder = EditedSolution.named(power.mistake(), mistakes).finder();
          assertThat(TestList.isScript(power.test()) || power.test().equals(finder.test()))
              .as(power.toLine())
              .isTrue();
          assertThat(plan.test(power.test()).orElseThrow().seeds())
              .as(power.toLine())
              .isGreaterThanOrEqualTo(Math.min(power.seeds(), DefaultPlan.DEFAULT_SEEDS));
        });
  }

  @Test
  void aPlanWithManySeedsHasTheSeedsThatFindKnownMistakes() throws IOException {
    Plan plan = DefaultPlan.of(TestList.read(), LABS, DefaultPlan.DEFAULT_SEEDS);
    assertThat(Catalogue.mistakes())
        .filteredOn(mistake -> mistake.finder().isFailure())
        .hasSizeGreaterThan(100)
        .allSatisfy(mistake ->
            assertThat(plan.test(mistake.finder().test()))
                .as(mistake.title())
                .hasValueSatisfying(test -> {
                  assertThat(test.points()).isPositive();
                  assertThat(test.seeds()).isGreaterThanOrEqualTo(mistake.finder().seed());
                }));
  }

  @Test
  void aFailureCostsATenthOfEachPart() throws IOException {
    Plan plan = DefaultPlan.of(TestList.read(), LABS, DefaultPlan.DEFAULT_SEEDS);
    assertThat(plan.parts()).extracting(LabPart::failureMultiplier).containsOnly(MAX_SHARE);
  }

  @Test
  void theExampleOfAnExtensionIsNotInThePlan() throws IOException {
    TestList tests = TestList.read();
    assertThat(DefaultPlan.of(tests, List.of("5"), 1).parts())
        .extracting(LabPart::name)
        .containsExactly("5A", "5B", "5C");
    assertThat(DefaultPlan.of(tests, List.of("5D"), 1).parts()).hasSize(1);
  }

  // Else a part could get points although all of its tests that count fail.
  @Test
  void eachPartHasTestsThatAlwaysCountAndNeedThePart() throws IOException {
    Plan plan = DefaultPlan.of(TestList.read(), LABS, DefaultPlan.DEFAULT_SEEDS);
    assertThat(plan.parts())
        .allSatisfy(part ->
            assertThat(part.tests())
                .filteredOn(test -> test.after() == null && test.floor() == 0)
                .extracting(PlannedTest::name)
                .hasSizeGreaterThanOrEqualTo(2));
  }
}
