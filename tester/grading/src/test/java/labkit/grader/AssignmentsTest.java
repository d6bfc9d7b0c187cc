package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.files.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssignmentsTest {
  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource({
    "grading/plan.json,      grading/plan.json,      grading/marks",
    "lab4,                   grading/lab4/plan.json, grading/lab4/marks",
    "grading/lab4,           grading/lab4/plan.json, grading/lab4/marks",
    "grading/lab4/plan.json, grading/lab4/plan.json, grading/lab4/marks",
    "lab3,                   grading/lab3.json,      grading/lab3-marks",
    "3a.json,                3a.json,                3a-marks"
  })
  void thePlanDeterminesTheKeyAndTheResults(String typed, String plan, String results)
      throws IOException {
    writePlan(plan);

    assertThat(new Assignments(home).find(typed, null, null))
        .isEqualTo(
            new Assignment(
                home.resolve(plan),
                home.resolve(plan + ".key"),
                new ResultsFolder(home.resolve(results))));
  }

  @Test
  void onlyOneAssignmentGoesWithoutSaying() throws IOException {
    Assignments assignments = new Assignments(home);
    assertThat(assignments.find(null, null, null).planFile()).isEqualTo(assignments.defaultPlan());

    Path lab3 = writePlan("grading/lab3/plan.json");
    Files.writeString(home.resolve("grading/roster.json"), "{}");
    assertThat(assignments.find(null, null, null).planFile()).isEqualTo(lab3);

    writePlan("grading/plan.json");
    assertThatThrownBy(() -> assignments.find(null, null, null))
        .hasMessageContainingAll("several assignments", "lab3, ", "grading/plan.json");
  }

  @Test
  void theGradersCopyOfAPlanIsNoAssignmentButLeadsToItsResults() throws IOException {
    Path plan = writePlan("grading/plan.json");
    writePlan("grading/marks/plan.json");
    Files.writeString(home.resolve("grading/marks/grading.json"), "{}");
    Assignments assignments = new Assignments(home);

    assertThat(assignments.plans()).containsExactly(plan);
    assertThat(assignments.find("grading/marks", null, null).results().path())
        .isEqualTo(home.resolve("grading/marks"));
  }

  private Path writePlan(String name) throws IOException {
    return Files.writeString(FileTree.withParents(home.resolve(name)), "{\"parts\": []}");
  }
}
