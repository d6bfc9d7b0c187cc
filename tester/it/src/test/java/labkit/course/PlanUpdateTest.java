package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import labkit.course.GradeCommand.Output;
import labkit.engine.Reply;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Updating a plan changes nothing but its seed counts, and the floors of custom tests. */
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

  /** The kit's example extension, 5D, stands in for a custom lab. */
  @Test
  void aCustomLabIsCalibratedWhenItsPlanIsCreatedOrUpdated() throws Exception {
    ScriptedMachine scripted = useScriptedMachine();
    Path file = folder.resolve("custom.json");
    TestList tests = TestList.read(ProjectLayout.CURRENT);
    scripted.replyWith(run -> run.task().seed() == 1 ? Reply.PASS : Reply.failure("no"));

    assertThat(grade("plan", file.toString(), "--labs", "5D", "--seeds", "4").status()).isZero();

    Plan created = PlanFile.read(file, tests);
    assertThat(created.tests().map(PlannedTest::floor))
        .as("above 1 in 4, because the skeleton may be luckier with the hidden seeds")
        .containsExactly(0.6994);
    assertThat(folder).isDirectoryNotContaining("glob:**.key");

    PlanFile.write(file, DefaultPlan.of(tests, List.of("5D"), 4));
    assertThat(grade("plan", file.toString(), "--update", "--seeds", "4").status()).isZero();
    assertThat(PlanFile.read(file, tests)).isEqualTo(created);
  }

  @Test
  void refusesACustomLabWhoseSkeletonPassesEveryTest() throws Exception {
    useScriptedMachine();
    Path file = folder.resolve("custom.json");

    Output output = grade("plan", file.toString(), "--labs", "5D", "--seeds", "1");

    assertThat(output.err()).contains("the skeleton passes every test of 5D");
    assertThat(output.status()).isEqualTo(2);
    assertThat(file).doesNotExist();
  }

  @Test
  void theDefaultPlanLacksNothing() throws Exception {
    String plan = folder.resolve("default.json").toString();
    grade("plan", plan);
    assertThat(grade("plan", plan, "--update").out()).hasLineCount(1);
    assertThat(Path.of(plan + ".bak")).doesNotExist();
  }
}
