package semester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import handout.HandoutCopy.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import labkit.KitVersion;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;

/** A correct solution gets full marks from both graders, and no other solution does. */
@PartOfSemester
class FullMarksTest {

  @Test
  void theCourseHasTheLatestRulesTheSandboxTheAuditAndExplorations() throws IOException {
    assertThat(Files.readString(Instructor.handout().resolve("build/plan.json")))
        .containsIgnoringWhitespaces("\"rules\": \"" + KitVersion.ofTests() + "\"")
        .contains("TestExploreSubmits4A", "TestExploreRequests4B", "TestExploreReplicas4C");
    assertThat(GradedClass.get().out().resolve("grades.csv"))
        .content()
        .containsPattern("\nada,GRADED,.*,AGREES,(?i)box,");
  }

  @Test
  void theReplayLineRepeatsTheStudentsFailure() {
    Student.Failure failure = Student.firstTry();
    String reported = StringUtils.substringBetween(failure.grade().text(), "Fatal: ", "\n");

    assertThat(failure.grade().status()).isNotZero();
    assertThat(failure.grade().rows()).anyMatch(row -> row.startsWith("4A FAIL"));
    assertThat(failure.replay().text()).contains("--- FAIL").containsIgnoringWhitespaces(reported);
  }

  @Test
  void theStudentsFixEarnsEveryPoint() {
    Output grade = Student.finalGrade();

    assertThat(grade.status()).as(grade.text()).isZero();
    assertThat(grade.rows())
        .filteredOn(row -> row.matches("(4[A-C]|total) .*"))
        .hasSize(4)
        .allMatch(row -> row.matches("\\w+ (PASS )?([\\d.]+) of \\2\\b.*"));
    assertThat(grade.rows()).contains("code PASS", "audit PASS").last().asString().contains("lab4");
  }

  @Test
  void theClassGraderGivesEachSubmissionWhatItDeserves() throws IOException {
    GradedClass graded = GradedClass.get();
    SubmissionResult right = graded.result(GradedClass.RIGHT);

    assertThat(right.status()).isEqualTo(Status.GRADED);
    assertThat(right.points()).hasValue(right.maxPoints());
    assertThat(graded.result(GradedClass.LATE).points().orElseThrow())
        .isStrictlyBetween(0.0, right.maxPoints() / 2);
    assertThat(graded.result(GradedClass.THROWING).points()).hasValue(0);
    assertThat(graded.result(GradedClass.NOT_COMPILING).status()).isEqualTo(Status.NOT_COMPILED);
    assertThat(graded.feedback(GradedClass.NOT_COMPILING)).content().contains("Rsm.java:1");
  }

  @Test
  void theExportsHaveTheSameGrades() throws IOException {
    GradedClass graded = GradedClass.get();

    for (String id : List.of(GradedClass.RIGHT, GradedClass.LATE, GradedClass.THROWING)) {
      String export = Files.readString(graded.out().resolve(id).resolve("exports/gradescope.json"));
      assertThat(Instructor.parse(export).get("score").getAsDouble())
          .isCloseTo(graded.result(id).points().orElseThrow(), within(0.01));
    }
  }
}
