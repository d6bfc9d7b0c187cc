package labkit.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import labkit.GoldenFile;
import labkit.course.gradebook.GradebookFindings;
import labkit.course.gradebook.GradebookFindings.Kind;
import labkit.course.gradebook.GradebookOptions;
import labkit.files.FileTree;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.Facts;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.ReplaysFile.Replay;
import labkit.grader.grades.ReplaysFile.SeedSource;
import labkit.grader.grades.Samples;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who gets a grade and feedback from {@code build/grade gradebook}, and who is listed instead. */
class GradebookMatchingTest {

  private static final String CANVAS =
      """
      Student,ID,SIS User ID,SIS Login ID,Section,Lab 4 (7),Final Score
      ,,,,,Manual Posting,
          Points Possible,,,,,20.00,(read only)
      """;
  private static final String MOODLE = "_assignsubmission_file";

  private final GradedCourse course;

  GradebookMatchingTest(@TempDir Path folder) {
    course = new GradedCourse(folder);
  }

  @Test
  @Tag("golden")
  void listsWhatTheInstructorMustCheck() throws IOException {
    course.grade(
        Map.of(
            "a_101_9001_lab4.zip",
            50,
            "b_102_9002_lab4.zip",
            51,
            "c_103_9003_lab4.zip",
            52,
            "d_104_9004_lab4.zip",
            53,
            "dan",
            54,
            "206",
            55,
            "z_199_9009_lab4.zip",
            56,
            "anon_12345_9010_lab4.zip",
            57,
            "F_106" + MOODLE,
            58));
    GradebookFindings findings =
        course.export(
            CANVAS
                + """
                A,101,,,1,10.00,
                B,102,,,1,3.00,
                C,103,,,1,EX,
                D,104,,dan,1,,
                E,105,206,,1,,
                F,106,,,1,4,
                G,12345,,,1,,
                """);
    assertThat(LmsImporters.grades(course.graded, "Student", "Lab 4 (7)"))
        .isEqualTo(Map.of("E", "11"));
    assertThat(LmsImporters.pages(course.manualFeedback)).containsOnlyKeys("105_row8.html");
    GoldenFile.assertMatches(
        "gradebook-findings", findings.text().replace(course.input.getParent() + "/", ""));
  }

  @Test
  void leavesOutAnOldGradeIfGradingAResubmissionWasInterrupted() throws IOException {
    course.grade(Map.of("done", 1, "compiling", 2, "running", 3));
    Files.delete(course.out.resolve("compiling").resolve(IntakeFile.NAME));
    new IntakeFile("running", "late", "new files", "kit", Status.GRADED, List.of(), null)
        .write(course.out.resolve("running"));

    GradebookFindings findings = course.export("ID\ndone\ncompiling\nrunning");

    assertThat(LmsImporters.grades(course.graded, "ID", "Grade")).containsOnlyKeys("done");
    assertThat(findings.lines(Kind.NOT_FILLED_IN)).hasSize(2);
  }

  @Test
  void neverFillsInARowThatNeedsAttention() throws IOException {
    List<String> ids =
        List.of("zero", "REFUSED", "NOT_COMPILED", "REVIEW", "INCOMPLETE", "old", "lost");
    course.grade(ids.stream().collect(Collectors.toMap(id -> id, _ -> 0)));
    for (String status : List.of("REFUSED", "NOT_COMPILED")) {
      Path file = course.out.resolve(status).resolve(SubmissionResult.NAME);
      Files.writeString(file, Files.readString(file).replace("GRADED", status));
    }
    for (Status status : List.of(Status.REVIEW, Status.INCOMPLETE)) {
      Path row = course.out.resolve(status.name());
      SubmissionResult.read(row)
          .withoutGrade(status, "why", SubmissionResult.Audit.NOT_RUN)
          .write(row);
    }
    Samples.outdated(SubmissionResult.read(course.out.resolve("old")))
        .write(course.out.resolve("old"));
    Files.writeString(course.out.resolve("lost").resolve(SubmissionResult.NAME), "{");

    GradebookFindings findings = course.export("ID\n" + String.join("\n", ids));

    assertThat(LmsImporters.grades(course.graded, "ID", "Grade")).isEqualTo(Map.of("zero", "0"));
    assertThat(findings.lines(Kind.NOT_FILLED_IN)).hasSize(6);
    assertThat(LmsImporters.pages(course.feedback))
        .containsOnlyKeys("zero_row2.html", "REFUSED_row3.html", "NOT_COMPILED_row4.html");
  }

  @Test
  void tellsMoodleParticipantsFromGroups() throws IOException {
    course.grade(
        Map.of(
            "Rafters_11" + MOODLE,
            1,
            "Jane Doe_12" + MOODLE,
            2,
            "Participant_13" + MOODLE,
            3,
            "D_14" + MOODLE,
            4,
            "E@example.edu",
            5));
    GradebookFindings findings =
        course.export(
            """
            Identifier,Full name,Email address,Grade,Maximum Grade,Grade can be changed
            Participant 11,A,,,100.00,Yes
            Participant 12,Jane Roe,,,100.00,Yes
            Participant 13,C,,,100.00,Yes
            Participant 14,D,,,100.00,No
            Participant 15,E,e@example.edu,,100.00,Yes
            """);
    assertThat(LmsImporters.grades(course.graded, "Full name", "Grade"))
        .isEqualTo(Map.of("Jane Roe", "2", "C", "3", "E", "5"));
    assertThat(LmsImporters.pages(course.feedback).keySet())
        .map(LmsImporters::moodleRecipient)
        .containsExactlyInAnyOrder("12", "13", "14", "15");
    assertThat(findings.lines(Kind.NO_STUDENT)).singleElement().asString().startsWith("Rafters");
  }

  @Test
  void matchesOnlyUnambiguousGroupsInAnyLanguage() throws IOException {
    course.grade(
        Map.of(
            "Rot_22" + MOODLE,
            75,
            "Blau_11" + MOODLE,
            2,
            "Blau_13" + MOODLE,
            3,
            "AB_14" + MOODLE,
            4));
    String worksheet =
        """
        ID;Vollständiger Name;Status;Gruppe;Bewertung;Bestwertung
        Teilnehmer/in11;A;;Rot;;10,00
        Teilnehmer/in12;B;;Blau;;10,00
        Teilnehmer/in13;C;;A/B;;10,00
        Teilnehmer/in14;D;;A:B;;10,00
        """;
    course.export(worksheet.getBytes(UTF_8), new GradebookOptions("Bewertung", null, null));
    assertThat(LmsImporters.grades(course.graded, "ID", "Bewertung"))
        .isEqualTo(Map.of("Teilnehmer/in11", "7.5"));
    assertThat(LmsImporters.pages(course.feedback).keySet())
        .map(LmsImporters::moodleRecipient)
        .containsExactly("22");
  }

  @Test
  void matchesEachMemberOfAGradescopeGroup() throws IOException {
    course.grade(Map.of("team_4", 70, "other", 1));
    new StudentsFile(
            List.of(
                new Student("A", "1", ""),
                new Student("B", "", "b@example.edu"),
                new Student("C", "3", "d@example.edu"),
                new Student("E", "", "")))
        .write(course.out.resolve("team_4"));
    GradebookFindings findings =
        course.export("Name,ID,Email\nA,1,\nB,2,b@example.edu\nC,3,\nD,4,d@example.edu\nE,5,");
    assertThat(LmsImporters.grades(course.graded, "Name", "Grade"))
        .isEqualTo(Map.of("A", "70", "B", "70"));
    assertThat(findings.lines(Kind.NO_STUDENT))
        .filteredOn(line -> line.startsWith("team_4"))
        .hasSize(2);
  }

  @Test
  void packsCanvasFeedbackLikeTheSubmittedFile() throws IOException {
    course.grade(Map.of("a_101_9001_lab4.zip", 50, "b_102_9002_lab4.zip", 51));
    new StudentsFile(List.of(new Student("a", "101", "", "a_LATE_101_9001_lab4.tar-1.gz")))
        .write(course.out.resolve("a_101"));
    course.export(CANVAS + "A,101,,,1,,\nB,102,,,1,,");
    assertThat(LmsImporters.pages(course.feedback))
        .containsOnlyKeys("student_101_9001_feedback.tgz", "student_102_9002_feedback.zip");
  }

  @Test
  void matchesTheResultsOfEarlierKits() throws IOException {
    course.grade(Map.of("a_101_9001_lab4.zip", 50, "b_102_9002_lab4.zip", 60));
    FileTree.delete(new Facts(course.out).folder());
    new StudentsFile(List.of(new Student("a", "101", ""))).write(course.out.resolve("a_101"));
    Files.delete(course.out.resolve("b_102").resolve(StudentsFile.NAME));
    new AboutFile("b_102", "b", List.of(), List.of()).write(course.out.resolve("b_102"));
    String gradebook = CANVAS + "A,101,102,,1,,\nB,102,101,,1,,";

    assertThat(course.export(gradebook).lines(Kind.MANUAL_FEEDBACK)).hasSize(2);
    assertThat(LmsImporters.grades(course.graded, "ID", "Lab 4 (7)"))
        .isEqualTo(Map.of("101", "10", "102", "12"));
  }

  @Test
  void feedbackHasNoRevealedSeedAndNoOtherStudent() throws IOException {
    course.grade(Map.of("original", 1, "twin", 1));
    List<FailureGroup> failures =
        List.of(
            new FailureGroup(
                "PANIC", "cannot load /marks/original/classes/own/raft", "", null, 1, 1, "a"),
            new FailureGroup("FATAL", "no leader", "", null, 1, 2, "b"));
    SubmissionResult result =
        Samples.result(
            "twin",
            course.plan(),
            new TestResult("TestInitialElection3A", "3A", 1, 3, 0, 1, 0, 0, 5, failures));
    result.write(course.out.resolve("twin"));
    new IntakeFile("twin", "class", result.submissionHash(), "kit", Status.GRADED, List.of(), null)
        .write(course.out.resolve("twin"));
    new ReplaysFile(
            result.submissionHash(),
            List.of(
                new Replay("TestInitialElection3A", 1, SeedSource.REVEALED, "make SEED=987654321"),
                new Replay("TestInitialElection3A", 2, SeedSource.PUBLIC, "make SEED=17")))
        .write(course.out.resolve("twin"));

    course.export("ID\ntwin\noriginal");

    assertThat(LmsImporters.pages(course.feedback).get("twin_row2.html"))
        .contains("cannot load", "SEED=17")
        .doesNotContain("987654321", "original", "href=", "src=");
  }
}
