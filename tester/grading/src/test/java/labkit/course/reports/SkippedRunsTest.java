package labkit.course.reports;

import static labkit.grader.grades.RunOutcomes.REASON;
import static labkit.grader.grades.RunOutcomes.part;
import static labkit.grader.grades.RunOutcomes.plan;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.ProjectLayout;
import labkit.course.results.ClassResults;
import labkit.grader.GoldenEntries;
import labkit.grader.grades.JournalLine;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.RunOutcomes;
import labkit.grader.grades.Samples;
import labkit.grader.grades.SkippedRuns;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A skipped run, whose test does not apply to the solution, neither costs nor earns points. */
class SkippedRunsTest {

  private static final GoldenEntries WORDING = new GoldenEntries("skipped-runs");

  private static final String COURSE = "TestPersist13C";
  private static final String SCRIPT = "TestScriptLateVote3C";

  private final RunOutcomes runs = new RunOutcomes();

  @ParameterizedTest
  @CsvSource({
    "P-P-,    2, 2, 2",
    "----P,   1, 1, 2",
    "P--F,    1, 2, 0.81",
    "-F-F-P,  1, 3, 0.54",
    "F--FFPP, 0, 5, 0" // stopped after the third failure
  })
  void doesNotAffectThePassRateOrEarlyStops(String outcomes, int passed, int seeds, double points)
      throws IOException {
    SubmissionResult result = runs.score(part("3C", runs.test(SCRIPT, outcomes)));

    assertThat(result.tests().getFirst())
        .returns(passed, TestResult::passed)
        .returns(seeds, TestResult::seeds);
    assertThat(result.points()).hasValue(points);
  }

  @ParameterizedTest
  @CsvSource({"P, 4", "F, 0"})
  void aTestThatNeverAppliesGivesItsPointsToTheOthers(String other, double points)
      throws IOException {
    SubmissionResult result =
        runs.score(part("3C", runs.test(COURSE, other), runs.test(SCRIPT, "-----")));

    assertThat(result.parts())
        .containsExactly(
            new PartResult("3C", points, 4, SCRIPT + " does not count: " + REASON + "."));
    assertThat(result.tests()).extracting(TestResult::name).containsExactly(COURSE);
    assertThat(result.skipped()).containsExactly(new SkippedRuns(SCRIPT, "3C", REASON, 5, 1));
  }

  @Test
  @Tag("golden")
  void aPartInWhichNothingAppliesEarnsNothing() throws IOException {
    PartResult result = runs.score(part("3C", runs.test(SCRIPT, "--"))).parts().getFirst();

    assertThat(result.points()).isZero();
    WORDING.assertMatches("nothing applies", result.why());
  }

  @Test
  void waivingTheOnlyTestThatAppliesEarnsNothing() throws IOException {
    Plan plan = plan(RaftSetting.OWN, part("3C", runs.test(COURSE, "F"), runs.test(SCRIPT, "--")));

    assertThat(runs.score(Samples.allowing(plan, Map.of("ada", List.of(COURSE)))).points())
        .hasValue(0);
  }

  @Test
  void doesNotExcuseAFailureInALaterPart() throws IOException {
    LabPart earlier = part("3C", runs.test(COURSE, "P"), runs.test(SCRIPT, "P-"));
    LabPart later =
        part("4A", runs.test("TestBasic4A", "P"), runs.testAfter("3C", "TestRestartReplay4A", "F"));

    assertThat(runs.score(earlier, later).parts())
        .extracting(PartResult::points)
        .containsExactly(4.0, 1.8);
  }

  @ParameterizedTest
  @CsvSource({"--, FF, 1.8", "FF, --, 1.8", "--, PP, 4", "P-, '', 4", "--, --, 4"})
  void doesNotHideAFailureOnTheOtherRaft(String own, String given, double points)
      throws IOException {
    String torture = "TestTortureSubmits4A";
    LabPart part = part("4A", runs.test("TestBasic4A", "P"), runs.test(torture, own));
    runs.add(RaftImplementation.GIVEN, torture, given);

    assertThat(runs.score(plan(RaftSetting.BOTH, part)).points()).hasValue(points);
  }

  @Test
  void storesFormat2AndReportsTheReason(@TempDir Path out) throws IOException {
    SubmissionResult result = runs.score(part("3C", runs.test(SCRIPT, "P--")));
    Path folder = out.resolve("ada");

    result.write(folder);
    ClassReport.write(ClassResults.read(out), TestList.read(ProjectLayout.CURRENT), List.of());
    Exports.write(Exports.Format.CSV, ClassResults.read(out), Visibility.VISIBLE);
    Exports.write(Exports.Format.GRADESCOPE, ClassResults.read(out), Visibility.VISIBLE);

    assertThat(folder.resolve(SubmissionResult.NAME)).content().contains("\"format\": 2");
    assertThat(SubmissionResult.read(folder)).isEqualTo(result);
    assertThat(folder.resolve("feedback/index.html"))
        .content()
        .contains(REASON)
        .doesNotContain("id=\"fix-first\"");
    assertThat(out.resolve("skipped.csv"))
        .content()
        .contains("ada," + SCRIPT + ",3C,2,2," + REASON);
    assertThat(folder.resolve("exports/gradescope.json"))
        .content()
        .containsSubsequence(SCRIPT + ": 2 ", REASON);
  }

  @Test
  void onlySkippedRunsUseJournalFormat2() throws Exception {
    StoredRun skipped = RunFixtures.doesNotApply(SCRIPT, 1, REASON);

    assertThat(JournalLine.format(skipped)).startsWith("{\"format\":2,");
    assertThat(JournalLine.parse("line 1", JournalLine.format(skipped))).isEqualTo(skipped);
    assertThat(JournalLine.format(RunFixtures.passed(SCRIPT, 2))).startsWith("{\"format\":1,");
  }
}
