package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import labkit.UsageException;
import labkit.course.gradebook.GradebookFindings;
import labkit.course.gradebook.GradebookFindings.Kind;
import labkit.course.gradebook.GradebookOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Returning grades a second time brings the LMS up to date, and undoes nobody's work there. */
class GradebookRoundTripTest {
  private final GradedCourse course;

  GradebookRoundTripTest(@TempDir Path folder) {
    course = new GradedCourse(folder);
  }

  @BeforeEach
  void sendAdasGradeAndThenGradeBob() throws IOException {
    course.grade(Map.of("ada_101_9001_lab4.zip", 50));
    export("", "");
    course.grade(Map.of("bob_102_9002_lab4.zip", 70));
  }

  @Test
  void asksForAFreshDownload() throws IOException {
    Files.setLastModifiedTime(course.input, FileTime.fromMillis(0));
    assertThatThrownBy(() -> course.exportInput(GradedCourse.DEFAULTS))
        .isInstanceOf(UsageException.class)
        .hasMessageEndingWith("download it again");
    assertThat(grades()).isEqualTo(Map.of("101", "50"));
  }

  @Test
  void acceptsAnOlderDownloadOfAnotherSection() throws IOException {
    Files.writeString(course.input, Files.readString(course.input).replace("Ada,101", "Cy,103"));
    Files.setLastModifiedTime(course.input, FileTime.fromMillis(0));
    course.exportInput(GradedCourse.DEFAULTS);
    assertThat(grades()).isEqualTo(Map.of("102", "70"));
  }

  @Test
  void leavesOutAGradeThatHasArrived() throws IOException {
    assertThat(export("50.00", "").isComplete()).isTrue();
    assertThat(grades()).isEqualTo(Map.of("102", "70"));
  }

  @Test
  void repeatsAGradeThatWasNeverImported() throws IOException {
    assertThat(export("", "").isComplete()).isTrue();
    assertThat(grades()).isEqualTo(Map.of("101", "50", "102", "70"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"45", "EX"})
  void keepsWhatSomeoneEnteredEvenAfterAResubmission(String cell) throws IOException {
    assertThat(export(cell, cell).lines(Kind.NOT_FILLED_IN)).hasSize(2);
    assertThat(grades()).isEmpty();
    resubmit();
    assertThat(export(cell, cell).lines(Kind.NOT_FILLED_IN)).hasSize(2);
    assertThat(grades()).isEmpty();
  }

  @Test
  void replacesItsOwnGradeButNotOnceSomeoneHasRestoredIt() throws IOException {
    resubmit();
    assertThat(export("50.00", "70").lines(Kind.CHANGED)).hasSize(1);
    assertThat(grades()).isEqualTo(Map.of("101", "90"));
    assertThat(export("50.00", "70").lines(Kind.NOT_FILLED_IN)).hasSize(1);
    assertThat(grades()).isEmpty();
  }

  @Test
  void adoptsAGradeThatTheLmsAlreadyHad() throws IOException {
    export("50", "70");
    course.grade(Map.of("bob_102_9004_lab4.zip", 80));
    assertThat(export("50", "70").isComplete()).isTrue();
    assertThat(grades()).isEqualTo(Map.of("102", "80"));
  }

  @Test
  void refusesAnotherColumnOnceTheGradesAreInOne() {
    String download =
        """
        Student,ID,SIS Login ID,Section,Lab 4 (7),Lab 5 (8)
        Points Possible,,,,100,100
        Ada,101,ada,A,50.00,
        """;
    assertThatThrownBy(
            () -> {
              Files.writeString(course.input, download);
              course.exportInput(new GradebookOptions("Lab 5", null, null));
            })
        .hasMessageContaining("this assignment's grades are in \"Lab 4 (7)\"");
  }

  private void resubmit() throws IOException {
    course.grade(Map.of("ada_101_9003_lab4.zip", 90));
  }

  private GradebookFindings export(String ada, String bob) throws IOException {
    return course.export(
        """
        Student,ID,SIS Login ID,Section,Lab 4 (7)
        Points Possible,,,,100
        Ada,101,ada,A,%s
        Bob,102,bob,A,%s
        """
            .formatted(ada, bob));
  }

  private Map<String, String> grades() throws IOException {
    return LmsImporters.grades(course.graded, "ID", "Lab 4 (7)");
  }
}
