package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import labkit.course.GradeCommand.Output;
import labkit.grader.grades.Entries;
import labkit.grader.grades.Facts;
import labkit.grader.submissions.TestArchives;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Points that staff give by hand come from a spreadsheet, and count like any others. */
@Tag("long")
class PointsCommandTest extends StoredResultsTestBase {

  private static final String PARTS = "\"byHand\": {\"Design\": 10, \"Check-off\": 2}, \"seeds\"";

  @BeforeEach
  void addParts() throws IOException {
    writePlan(ONE_TEST.replace("\"seeds\"", PARTS));
  }

  private Output enter(String csv) throws Exception {
    return grade(
        "points", out.toString(), Files.writeString(folder.resolve("points.csv"), csv).toString());
  }

  private Output fillIn() throws Exception {
    Path roster = Files.writeString(folder.resolve("roster.csv"), "ID\nada\n");
    return grade("gradebook", out.toString(), roster.toString());
  }

  @Test
  void thereIsNoGradeUntilEveryPartHasPoints() throws Exception {
    assertThat(enter("Username;Design (10 pts);Comment\r\nada;7,5;Says <b>why</b>.\r\n").out())
        .contains("Check-off still has no points for ada");
    assertThat(fillIn().combined())
        .contains("Check-off has not been graded yet")
        .endsWith("status 1");

    assertThat(enter("ID,Design,Check-off\nada,,2\n").status()).isZero();
    assertThat(fillIn().status()).isZero();
    assertThat(folder.resolve("roster-graded.csv")).content().contains("ada,13.5");
    assertThat(out.resolve("grades.csv")).content().contains("ada,GRADED,13.5,16.0,4.0,7.5,2.0,");
    assertThat(out.resolve("ada/feedback/index.html")).content().contains("Says &lt;b&gt;why");
  }

  @Test
  void theyOutliveAResubmissionButNotANewMaximum() throws Exception {
    enter("ID,Design,Check-off\nada,7,2\n");
    ScriptedUploads.write(submissions, "ada", ScriptedUploads.CORRECT, 1);
    run();
    assertThat(result("ada").points()).hasValue(13);

    edit(Path.of(planFile), "10", "20");
    assertThat(merge().out()).contains("Design got 7 of 10 points, but is now worth 20");
  }

  @Test
  void anOutdatedFileUndoesNoCorrection() throws Exception {
    enter("ID,Design,Check-off\nada,7,1\n");
    enter("ID,Design\nada,9\n");

    assertThat(enter("ID,Design,Check-off\nada,7,2\n").status()).isOne();
    assertThat(result("ada").points()).hasValue(15);

    grade("points", out.toString(), folder.resolve("points.csv").toString(), "--replace");
    assertThat(result("ada").points()).hasValue(13);
  }

  @Test
  void aDecisionCannotHideMissingPoints() throws Exception {
    enter("ID,Design\nada,7\n");

    assertThat(grade("decide", out.toString(), "ada", "9", "Appeal.").combined())
        .contains("Check-off has not been graded yet")
        .endsWith("status 2");
  }

  @Test
  void findsCanvasUsersAndListsTheRowsThatMatchNobody() throws Exception {
    TestArchives.put(
        submissions, "doejo_101_9001_lab.zip", Map.of("raft/Raft.java", TestArchives.RAFT));
    run();

    Output output = enter("Name,ID,Design,Check-off\nJo Doe,101,1,1\nAda,Ada,2,2\n");

    assertThat(output.combined())
        .contains("row 3: \"Ada\" matches no submission")
        .endsWith("status 1");
    assertThat(result("doejo_101").points()).hasValue(6);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ID,Design|ada,11",
        "ID,Design|ada,-1",
        "ID,Design,Check-off|ada,5,good",
        "ID,Design|ada,1|ada,2",
        "ID,Essay|ada,1",
        "ID,Design (100 pts)|ada,9",
        "ID,Design,Check-off,Comment|ada,1,1,Fine"
      })
  void anInvalidFileRecordsNothing(String csv) throws Exception {
    merge();
    Output output = enter(csv.replace('|', '\n'));
    assertThat(output.status()).isEqualTo(2);
    assertThat(output.err()).hasLineCount(1).contains("points.csv");
    assertThat(new Facts(out.resolve("ada")).names(Entries.KIND)).isEmpty();
  }
}
