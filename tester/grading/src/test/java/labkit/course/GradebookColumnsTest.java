package labkit.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.course.gradebook.GradebookFindings;
import labkit.course.gradebook.GradebookFindings.Kind;
import labkit.course.gradebook.GradebookOptions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which column {@code build/grade gradebook} fills in, on what scale, and which cells it skips. */
class GradebookColumnsTest {

  private static final String BLACKBOARD = "Lab 2 [Total Pts: 50 Score] |130077";

  private final GradedCourse course;

  GradebookColumnsTest(@TempDir Path folder) {
    course = new GradedCourse(folder);
  }

  @BeforeEach
  void gradeAda() throws IOException {
    course.grade(Map.of("ada", 80));
  }

  @ParameterizedTest
  @CsvSource({
    BLACKBOARD + ", 40",
    "Lab 2 [Total Pts: 12.5], 10",
    "Lab 2 Points Grade <Numeric MaxPoints:50 Weight:10 Category:Labs>, 40",
    "LAB 2 POINTS GRADE <NUMERIC MAXPOINTS:50>, 40",
    "Lab 2 (50 pts), 40",
    "Lab 2 (max. 50), 40",
    "Lab 2 [50], 40",
    "Lab 2 /50, 40",
    "Lab2 out of 50, 40",
    "Lab 2 (%), 80",
  })
  void scalesToThePointsInTheHeading(String heading, String grade) throws IOException {
    String header = "Username,Lab 20 [Total Pts: 5 Score] |7," + heading;
    for (String column : List.of(heading, "lab 2")) {
      assertThat(export(header + "\nada,,", column, null).isComplete()).isTrue();
      assertThat(course.graded).hasContent("Username," + heading + "\nada," + grade);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Lab 2 [Total Pts: 50 Percentage] |7",
        "Lab 2 [Total Pts: 50 Letter] |7",
        "Lab 2 [Total Pts: up to 50 Score] |7",
        "Lab 2 |7",
        "Lab 2 Text Grade <Text>",
        "Lab 2 Scheme Symbol",
        "Assignment: Lab 2 (Letter)",
        "Lab 2 (10%)"
      })
  void asksForThePointsIfTheScaleIsUnclear(String heading) throws IOException {
    String roster = "Username," + heading + "\nada,";
    assertThatThrownBy(() -> export(roster, "Lab 2", null)).hasMessageContaining("--points");
    assertThat(export(roster, "Lab 2", "100").lines(Kind.UNCERTAIN)).hasSize(1);
    assertThat(course.graded).hasContent(roster + "80");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Username,Lab 2\nPoints Possible,50\nada,?",
        "Username,Lab 2,Max Points\nada,?,50",
        "Username,Max Points,Lab 2\nada,50,?",
        "Username,Max Points,Lab 1,Max Points,Lab 2,Max Points,Lab 3\nada,10,7,50,?,20,",
        "Username,Lab 1,Max Points,Lab 2,Max Points\nada,7,10,?,50",
        "Username,Lab 1,Lab 2 Max Points,Lab 2\nada,7,50,?",
        "Username,Lab 2,Lab 2 - Max Points\nada,?,50.0",
        "Username,Lab 2 Scheme Symbol,Lab 2 Points Grade <Numeric MaxPoints:50>\nada,,?"
      })
  void findsThePointsElsewhereInTheFile(String roster) throws IOException {
    assertThat(export(roster.replace("?", ""), "Lab 2", null).isComplete()).isTrue();
    assertThat(course.graded).content().endsWith("\nada,40\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"ID,Section,Max Points,Grade\nada,1,50,", "ID,Max Points,Comment\nada,50,"})
  void theOnlyMaximumAppliesToTheGrade(String roster) throws IOException {
    export(roster, null, null);

    assertThat(course.graded).hasContent("ID,Grade\nada,40");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Username,Lab 2\nada,150",
        "Username,Lab 1,Max Points,Lab 2\nada,7,50,",
        "Username,Lab 2 score\nada,"
      })
  void saysWhenTheColumnOrItsScaleMayBeWrong(String roster) throws IOException {
    assertThat(export(roster, "Lab 2", null).lines(Kind.UNCERTAIN)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Username,? [Total Pts: 50 Score] |7\nada,",
        "Username,? Points Grade <Numeric MaxPoints:50>\nada,",
        "Student,ID,SIS Login ID,? (7)\nPoints Possible,,,50\nAda,1,ada,"
      })
  void choosesOnlyAColumnThatIsNamedAfterThePlan(String download) throws IOException {
    for (String title : List.of("Lab 3", "Lab 40", "Lab 4B", "Lab 4 design", "Lab 4: Quiz")) {
      assertThatThrownBy(() -> export(download.replace("?", title), null, null))
          .hasMessageContaining("--column");
    }
    assertThat(course.graded).doesNotExist();
    for (String title : List.of("Lab 4", "LAB4")) {
      export(download.replace("?", title), null, null);
      assertThat(course.graded).content().endsWith("ada,40\n");
    }
  }

  @Test
  void neverAddsAColumnBesideAnLmsAssignment() throws IOException {
    String one = "Username," + BLACKBOARD;
    export(one + "\nada,", "Lab 2", null);
    assertThat(course.graded).hasContent(one + "\nada,40");
    assertThatThrownBy(() -> export(one + "\nada,", "Lab 3", null))
        .hasMessageContaining(BLACKBOARD);
    assertThatThrownBy(() -> export(one + "," + BLACKBOARD + "8\nada,,", "Lab 2", null))
        .hasMessageContaining("--column");
    assertThatThrownBy(() -> export("Username,End-of-Line Indicator\n#ada,#", null, null))
        .hasMessageContaining("no column");
  }

  @ParameterizedTest
  @CsvSource({
    "Needs Grading, 40, 0",
    "Needs Marking, 40, 0",
    "Needs Grading(40.00), 40, 0",
    "Needs Grading(12.00), 12, 1",
    "In Progress, In Progress, 1",
    "Exempt, Exempt, 1",
  })
  void replacesOnlyPlaceholders(String cell, String after, int skipped) throws IOException {
    String start = "Username," + BLACKBOARD + "\nada,";
    GradebookFindings findings = export(start + cell, "Lab 2", null);
    assertThat(course.graded).hasContent(skipped == 0 ? start + after : "Username," + BLACKBOARD);
    assertThat(findings.lines(Kind.NOT_FILLED_IN)).hasSize(skipped);
  }

  @Test
  void keepsBrightspacesMarkers() throws IOException {
    String export =
        """
        OrgDefinedId,Username,Lab 2 Points Grade <Numeric MaxPoints:50>,End-of-Line Indicator\r
        #,#ada,?,#\r
        """;
    export(export.replace("?", "") + "#,#bob,,#\r\n", "Lab 2", null);
    assertThat(Files.readString(course.graded)).isEqualTo(export.replace("?", "40"));
  }

  @ParameterizedTest
  @CsvSource({
    "Nein, Ja, 1, 0",
    "Ja, Nein, 0, 0",
    "Non, Non, 1, 0",
    "いいえ, はい, 1, 0",
    "Freigegeben;Nein, Freigegeben;Ja, 1, 0",
    "Hapana, Ndiyo, 0, 1",
  })
  void findsMoodlesLockedGradesInAnyLanguage(String pia, String olga, int locked, int doubts)
      throws IOException {
    course.grade(Map.of("Pia Fen_11_assignsubmission_file", 50));
    String worksheet =
        """
        ID;Name;Status;Bewertung;Bestwertung;A;B
        Teilnehmer/in11;Pia Fen;;;20,00;%s;-
        Teilnehmer/in12;Olga Fox;;;20,00;%s;-
        """
            .formatted(pia, olga)
            .replaceAll("(Freigegeben;\\w+);-", "$1");
    GradebookFindings findings = export(worksheet, "Bewertung", null);
    assertThat(findings.lines(Kind.NOT_FILLED_IN)).hasSize(locked);
    assertThat(findings.lines(Kind.UNCERTAIN)).hasSize(doubts);
    assertThat(LmsImporters.grades(course.graded, "Name", "Bewertung")).hasSize(1 - locked);
  }

  private GradebookFindings export(String csv, @Nullable String column, @Nullable String points)
      throws IOException {
    return course.export(csv.getBytes(UTF_8), new GradebookOptions(column, null, points));
  }
}
