package labkit.grader.grades;

import static labkit.grader.grades.RunOutcomes.part;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import labkit.grader.GoldenEntries;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.SubmissionResult.PartResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A part's explanation mentions only what actually affected its points. */
@Tag("golden")
class PartReasonsTest {

  private static final GoldenEntries WORDING = new GoldenEntries("part-reasons");

  private final RunOutcomes runs = new RunOutcomes();
  private final LabPart failed3C = part("3C", runs.test("TestPersist13C", "PF"));

  private LabPart part4A(String first, String after3C) {
    return part(
        "4A",
        runs.test("TestBasic4A", first),
        runs.testAfter("3C", "TestRestartReplay4A", after3C));
  }

  @Test
  void aPartWhoseTestsAllPassNeedsNoExplanation() throws IOException {
    assertThat(runs.score(failed3C, part4A("P", "P")).parts())
        .endsWith(new PartResult("4A", 4, 4, ""));
  }

  @Test
  void doesNotListAPassingTestAsFailed() throws IOException {
    String why = runs.score(failed3C, part4A("F", "P")).parts().getLast().why();
    assertThat(why).doesNotContain("TestRestartReplay4A");
    WORDING.assertMatches("the excused test passes", why);
  }

  @Test
  void doesNotClaimThatExcusedTestsCount() throws IOException {
    assertThat(runs.score(failed3C, part4A("F", "F")).parts())
        .endsWith(new PartResult("4A", 0, 4, ""));
  }

  @Test
  void namesThePartThatFailedAndNotOneInBetween() throws IOException {
    LabPart part4B =
        part("4B", runs.test("TestBasic4B", "P"), runs.testAfter("4A", "TestSpeed4B", "F"));

    String why = runs.score(failed3C, part4A("P", "P"), part4B).parts().getLast().why();
    assertThat(why).contains("3C", "TestSpeed4B").doesNotContain("4A");
    WORDING.assertMatches("the failed part is two parts earlier", why);
  }

  @Test
  void doesNotBlameTheFloorForTheFailurePenalty() throws IOException {
    runs.test("TestSpeed4B", "P");
    List<PlannedTest> tests =
        List.of(runs.test("TestBasic4B", "PF"), new PlannedTest("TestSpeed4B", 2, 1, 1));

    WORDING.assertMatches(
        "failures cost everything",
        runs.score(new LabPart("4B", List.of(), 0.0, tests)).parts().getFirst().why());
  }
}
