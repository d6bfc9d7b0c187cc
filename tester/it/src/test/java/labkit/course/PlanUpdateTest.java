package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Updating a plan changes nothing but its seed counts. */
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
class PlanUpdateTest extends GradingTestBase {

  @Test
  void listsMissingTestsWithoutAddingThemAndKeepsThePreviousPlan() throws Exception {
    String plan = writePlan(PLAN);

    assertThat(grade("plan", plan, "--update").out())
        .contains("TestContractOldCandidate3A", "TestConcurrent4A")
        .doesNotContain("\"TestBasic4A\"", "3B");

    assertThat(Path.of(plan)).content().doesNotContain("TestConcurrent4A");
    assertThat(Path.of(plan + ".bak")).hasContent(PLAN);
  }

  @Test
  void raisesCountsToTheDefaultButKeepsHigherOnes() throws Exception {
    String plan = writePlan(PLAN.replace("\"points\": 6", "\"points\": 6, \"seeds\": 40"));

    assertThat(grade("plan", plan, "--update").out())
        .contains("seeds raised from 3 to 11: TestInitialElection3A", "now has 51 runs")
        .doesNotContain("TestBasic4A");
  }

  @Test
  void saysWhichCountsAnExplicitNumberLowers() throws Exception {
    assertThat(grade("plan", writePlan(PLAN), "--update", "--seeds", "2").out())
        .contains("seeds lowered from 3 to 2: TestInitialElection3A, TestBasic4A");
  }

  /** Otherwise the test would get the plan's most common count, and its floor would be 0. */
  @Test
  void aMissingTestComesWithItsSettings() throws Exception {
    assertThat(grade("plan", writePlan(PLAN), "--update").out())
        .contains("{\"name\": \"TestConcurrent4A\", \"points\": 2, \"seeds\": 30},");
  }

  @Test
  void theDefaultPlanLacksNothing() throws Exception {
    String plan = folder.resolve("default.json").toString();
    grade("plan", plan);
    assertThat(grade("plan", plan, "--update").out()).hasLineCount(1);
    assertThat(Path.of(plan + ".bak")).doesNotExist();
  }
}
