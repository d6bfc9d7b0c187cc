package labkit.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import labkit.course.gradebook.GradebookFindings;
import labkit.course.gradebook.GradebookFindings.Kind;
import labkit.course.gradebook.GradebookOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Importing the files of {@code build/grade gradebook} changes only what the grader decided. */
class GradebookImportTest {

  private static final String MOODLE = "_assignsubmission_file";

  private final GradedCourse course;

  GradebookImportTest(@TempDir Path folder) {
    course = new GradedCourse(folder);
  }

  @Test
  void canvasGetsNoOtherAssignmentNoteOrOverride() throws IOException {
    course.grade(Map.of("ada_101_9001_lab4.zip", 50, "cy_103_9003_lab4.zip", 50));

    export(
        """
        Student,ID,SIS User ID,SIS Login ID,Section,Notes,Lab 3 (6),Lab 4 (7),Override Score
        ,,,,,,,Manual Posting,
        Points Possible,,,,,,10,20,
        Ada,101,1,ada,A,ill,7,,90
        Bob,102,2,bob,A,,8,12,
        Cy,103,3,cy,A,,9,EX,
        """,
        "Lab 4");

    assertThat(course.graded)
        .hasContent("Student,ID,SIS User ID,SIS Login ID,Section,Lab 4 (7)\nAda,101,1,ada,A,10");
  }

  @Test
  void moodleGetsTheTimeThatItRequiresButNoComments() throws IOException {
    course.grade(Map.of("Ada_11" + MOODLE, 50));

    export(
        """
        Identifier,Full name,Status,Grade,Maximum grade,Last modified (grade),Feedback comments
        Participant 11,Ada,Submitted,,20.00,-,Well done
        Participant 12,Bob,No submission,"7,50",20.00,-,
        """,
        "Grade");
    assertThat(course.graded)
        .hasContent("Identifier,Full name,Grade,Last modified (grade)\nParticipant 11,Ada,10,-");

    export(
        """
        ID;Name;Status;Bewertung;Bestwertung;Änderbar;Abgegeben;Text;Bewertet;Kommentar
        Teilnehmer/in11;Ada;;;20,00;Ja;2. Mai 2026 10:11;Hallo;-;Gut
        Teilnehmer/in12;Bob;;7;20,00;Ja;-;;3. Mai 2026 09:00;
        """,
        "Bewertung");
    assertThat(course.graded)
        .hasContent(
            "ID,Name,Bewertung,Abgegeben,Bewertet\nTeilnehmer/in11,Ada,10,2. Mai 2026 10:11,-");
  }

  @Test
  void aRosterGetsNoOtherColumn() throws IOException {
    course.grade(Map.of("ada", 50));

    export(
        """
        Nachname,Benutzername,ID,Lab 1 [Total Pts: 10] |6,Lab 2 [Total Pts: 20] |7,Feedback
        Lovelace,al,ada,7,,Well done
        Roe,br,bob,8,12,
        """,
        "Lab 2");

    assertThat(course.graded)
        .hasContent("Nachname,Benutzername,ID,Lab 2 [Total Pts: 20] |7\nLovelace,al,ada,10");
  }

  @Test
  void aMoodleGroupDoesNotGetTheGradeOfItsNamesake() throws IOException {
    course.grade(Map.of("Red_1" + MOODLE, 50, "Blue_3" + MOODLE, 60));

    GradebookFindings findings =
        course.export(
            """
            Identifier,Full name,Group,Grade,Maximum grade,Last modified (submission)
            Participant 11,A,Red,,100,"2 May 2026, 10:11"
            Participant 12,B,Red,,100,"2 May 2026, 10:11"
            Participant 13,C,Red,,100,-
            Participant 14,D,Blue,,100,"2 May 2026, 10:12"
            Participant 15,E,Blue,,100,"2 May 2026, 10:13"
            """);

    assertThat(LmsImporters.grades(course.graded, "Full name", "Grade")).containsOnlyKeys("A", "B");
    assertThat(findings.lines(Kind.NO_STUDENT)).singleElement().asString().startsWith("Blue");
  }

  @Test
  void feedbackIsNotUploadedUnderAGroupNumberThatAnOutsiderHas() throws IOException {
    course.grade(Map.of("Red_12" + MOODLE, 50));

    course.export(
        """
        Identifier,Full name,Group,Grade,Maximum grade
        Participant 11,A,Red,,100
        Participant 12,B,Blue,,100
        """);

    assertThat(LmsImporters.pages(course.feedback)).isEmpty();
    assertThat(LmsImporters.pages(course.manualFeedback)).hasSize(1);
  }

  /** Canvas gives one member's grade to the whole group. */
  @Test
  void aCanvasGroupGetsOnlyTheGradeOfItsLastUpload() throws IOException {
    course.grade(Map.of("team_red_102_9001_lab4.zip", 50));
    course.grade(Map.of("team_red_LATE_101_9002_lab4.zip", 90));

    course.export(
        """
        Student,ID,SIS Login ID,Section,Lab 4 (7)
        Points Possible,,,,100
        Ada,101,ada,A,
        Bob,102,bob,A,
        """);

    assertThat(LmsImporters.grades(course.graded, "ID", "Lab 4 (7)"))
        .isEqualTo(Map.of("101", "90"));
  }

  private void export(String csv, String column) throws IOException {
    course.export(csv.getBytes(UTF_8), new GradebookOptions(column, null, null));
  }
}
