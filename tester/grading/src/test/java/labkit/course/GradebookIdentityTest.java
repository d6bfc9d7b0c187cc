package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.course.gradebook.GradebookFindings;
import labkit.course.gradebook.GradebookFindings.Kind;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.StudentsFile.Student;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A number or a part of a name never sends a grade to the wrong person unnoticed. */
class GradebookIdentityTest {

  private static final String CANVAS = "quillanna_410177_9001_lab4.zip";
  private static final String BRIGHTSPACE = "410177-5 - Anna Quill - Nov 2, 2026 1011 AM";
  private static final String MOODLE = "Anna Quill_410177_assignsubmission_file";

  private final GradedCourse course;

  GradebookIdentityTest(@TempDir Path folder) {
    course = new GradedCourse(folder);
  }

  @ParameterizedTest
  @CsvSource({
    CANVAS + ", Boris Yelt, Anna Quill, '', 0",
    CANVAS + ", Boris Yelt, Cy Lee, '', 0",
    CANVAS + ", Anna Yelt, Anna Marie Quill, '', 0",
    CANVAS + ", Anna Yelt, Cy Lee, 410177, 1",
    CANVAS + ", '', '', 410177, 1",
    CANVAS + ", Ánna Marie Quill, Anna Yelt, 410177, 0",
    MOODLE + ", Anna Yelt, Anna Quill, '', 0",
    MOODLE + ", '', '', '', 0",
    "'" + BRIGHTSPACE + "', Boris Yelt, Anna Quill, 773012, 1",
    "'" + BRIGHTSPACE + "', Boris Yelt, Anna Quills, '', 0",
  })
  void checksAnLmsNumberAgainstTheNames(
      String upload, String numbered, String other, String recipient, int doubts)
      throws IOException {
    course.grade(Map.of(upload, 70, "1", 1));
    GradebookFindings findings =
        course.export("Student ID,Name\n1,Zed\n410177,%s\n773012,%s".formatted(numbered, other));
    List<String> expected = recipient.isEmpty() ? List.of("1") : List.of("1", recipient);
    assertThat(grades("Student ID").keySet()).containsExactlyElementsOf(expected);
    assertThat(LmsImporters.pages(course.feedback)).hasSameSizeAs(expected);
    assertThat(findings.lines(Kind.UNCERTAIN)).hasSize(doubts);
  }

  // Canvas's own number is trusted over an unrelated name, which may be a group's.
  @ParameterizedTest
  @CsvSource({
    CANVAS + ", Anna Quill, Cy Lee, true, 0",
    CANVAS + ", Boris Yelt, Anna Quill, false, 0",
    CANVAS + ", Boris Yelt, Cy Lee, true, 1",
    "team7_410177_9001_lab4.zip, Boris Yelt, Cy Lee, true, 0",
  })
  void checksACanvasUsersNumberAgainstTheNames(
      String upload, String numbered, String other, boolean isMatched, int doubts)
      throws IOException {
    course.grade(Map.of(upload, 70, "leezed_1_9002_lab4.zip", 1));
    String rows = "Zed Lee,1,,,\n%s,410177,,,\n%s,773012,,,".formatted(numbered, other);
    Set<String> expected = isMatched ? Set.of("1", "410177") : Set.of("1");

    GradebookFindings inCanvas =
        course.export(
            "Student,ID,SIS User ID,SIS Login ID,Lab 4 (7)\nPoints Possible,,,,100\n" + rows);
    assertThat(LmsImporters.grades(course.graded, "ID", "Lab 4 (7)").keySet()).isEqualTo(expected);
    assertThat(inCanvas.lines(Kind.UNCERTAIN)).hasSize(doubts);

    GradebookFindings inRoster = course.export("Name,Canvas ID,Section,Room,Grade\n" + rows);
    assertThat(grades("Canvas ID").keySet()).isEqualTo(expected);
    assertThat(inRoster.lines(Kind.UNCERTAIN)).hasSize(doubts);
  }

  @Test
  void neverMatchesANameThatTwoStudentsHave() throws IOException {
    course.grade(Map.of(BRIGHTSPACE, 70, "zed", 1));
    course.export("Username,Name\nzed,Zed\naq1,Anna Quill\naq2,Quill Anna");
    assertThat(grades("Username")).containsOnlyKeys("zed");
  }

  @Test
  void aFolderNumberThatIsAnotherStudentsCanvasNumberMatchesNobody() throws IOException {
    course.grade(Map.of("102", 70, "bob", 1));
    GradebookFindings findings =
        course.export(
            """
            Student,ID,SIS User ID,SIS Login ID,Lab 4 (7)
            Points Possible,,,,100
            Ada,101,102,ada,
            Bob,102,555,bob,
            """);
    assertThat(LmsImporters.grades(course.graded, "SIS Login ID", "Lab 4 (7)"))
        .containsOnlyKeys("bob");
    assertThat(findings.lines(Kind.NO_STUDENT))
        .singleElement()
        .asString()
        .contains("row 3", "row 4");
  }

  @Test
  void checksGradescopesStudentNumberAgainstTheName() throws IOException {
    course.grade(Map.of("team", 70));
    new StudentsFile(List.of(new Student("Anna Quill", "1", ""), new Student("Cy Lee", "3", "")))
        .write(course.out.resolve("team"));
    course.export("SID,Name\n1,Boris Yelt\n2,Anna Quill\n3,Cy Lee");
    assertThat(grades("SID")).containsOnlyKeys("3");
  }

  @ParameterizedTest
  @CsvSource({"lab2-", "lab_2_", "key-value-server-"})
  void matchesRepositoriesByWhatFollowsTheAssignmentsName(String prefix) throws IOException {
    course.grade(Map.of(prefix + "OctoFox", 1, prefix + "pia-fen", 2, prefix + "mary-ann", 3));
    GradebookFindings findings =
        course.export(
            """
            identifier,github_username,github_id,name
            Olga Fox,octofox,5550001,
            Pia Fen,pia-fen,5550002,
            Fen Li,fen,5550003,
            Ann Lee,ann,5550004,
            Not Linked,,,
            """);
    assertThat(grades("github_username")).isEqualTo(Map.of("octofox", "1", "pia-fen", "2"));
    assertThat(findings.lines(Kind.NO_STUDENT)).singleElement().asString().contains("mary-ann");
  }

  @Test
  void partOfAUsernameIsNoPrefix() throws IOException {
    course.grade(Map.of("mary-ann", 1, "mr-lee", 2, "lab-2", 3, "bob", 4));
    course.export("ID\nann\nlee\n2\nbob");
    assertThat(grades("ID")).containsOnlyKeys("bob");
  }

  @Test
  void pointsOutWhatMayBeAnotherAttempt() throws IOException {
    course.grade(Map.of("ada", 1, "ada-1", 2, "bob", 3, "bob (1)", 4, "cy-lab2", 5));
    GradebookFindings findings = course.export("ID\nada\nbob\ncy");
    assertThat(grades("ID")).isEqualTo(Map.of("ada", "1", "cy", "5"));
    assertThat(findings.lines(Kind.UNCERTAIN))
        .anyMatch(line -> line.startsWith("ada-1: "))
        .anyMatch(line -> line.startsWith("cy-lab2: "));
    assertThat(findings.lines(Kind.NOT_FILLED_IN)).singleElement().asString().contains("bob");
  }

  private Map<String, String> grades(String idColumn) throws IOException {
    return LmsImporters.grades(course.graded, idColumn, "Grade");
  }
}
