package labkit.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.grader.Assignments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoursePlansTest {
  private static final String SECRET = "TestContractMaybe4B";

  @TempDir private Path home;

  @Test
  void withoutAPlanAHandoutHasLabs3And4() throws IOException {
    assertThat(find("", ""))
        .isEqualTo(new CoursePlans(Optional.empty(), List.of("3", "4"), Map.of()));
  }

  @Test
  void aHandoutFollowsTheCoursesOnlyPlan() throws IOException {
    Path plan = writePlan("grading/plan.json", SECRET, SECRET);

    assertThat(List.of(find("", ""), find("", "4")))
        .containsOnly(new CoursePlans(Optional.of(plan), List.of("4"), Map.of(SECRET, plan)));
  }

  @Test
  void noHandoutHasATestThatAnotherAssignmentWithholds() throws IOException {
    Path lab4 = writePlan("grading/lab4/plan.json", SECRET, SECRET);
    Path lab3 = writePlan("grading/lab3/plan.json", "TestInitialElection3A");

    assertThat(find("", "5"))
        .isEqualTo(new CoursePlans(Optional.empty(), List.of("5"), Map.of(SECRET, lab4)));
    assertThat(find("lab3", "3 4"))
        .isEqualTo(new CoursePlans(Optional.of(lab3), List.of("3", "4"), Map.of(SECRET, lab4)));
    assertThat(find("", "3").chosen()).contains(lab3);
    assertThatThrownBy(() -> find("", "")).hasMessageContaining("several assignments");
  }

  @Test
  void aPlanElsewhereIsRememberedIfItWithholdsATest() throws IOException {
    Path plan = writePlan("private/lab4.json", SECRET, SECRET);
    new Assignments(home).registerSecrets(plan);

    assertThat(find("", "4"))
        .isEqualTo(new CoursePlans(Optional.of(plan), List.of("4"), Map.of(SECRET, plan)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lab4/final.json", "spring/quiz/plan.json", "lab4/marks/plan.json"})
  void aPlanAnywhereInTheGradingFolderWithholdsItsTests(String path) throws IOException {
    writePlan("grading/lab4/plan.json", SECRET);
    Files.writeString(FileTree.withParents(home.resolve("grading/lab4/marks/grading.json")), "{}");
    Path other = writePlan("grading/" + path, SECRET, SECRET);

    assertThat(find("lab4", "").notes())
        .containsExactly(SECRET + " is left out, because " + other + " withholds it");
  }

  @Test
  void includesTheLabsWhoseCodeStudentsMustSubmit() throws IOException {
    Path plan = writePlan("grading/plan.json", SECRET);
    Files.writeString(plan, Files.readString(plan).replace("\"raft\", \"rsm\"", ""));

    assertThat(find("", "").parts()).containsExactly("3", "4");
  }

  @Test
  void aPlanThatCannotBeReadMayWithholdAnything() throws IOException {
    Files.writeString(FileTree.withParents(home.resolve("grading/lab4/plan.json")), "{\"name\"");

    assertThatThrownBy(() -> find("", "5")).isInstanceOf(UsageException.class);
  }

  private CoursePlans find(String plan, String parts) throws IOException {
    return CoursePlans.find(
        ProjectLayout.CURRENT,
        new Assignments(home),
        Optional.of(plan).filter(it -> !it.isEmpty()),
        Optional.of(parts).filter(it -> !it.isEmpty()));
  }

  private Path writePlan(String name, String test, String... withheld) throws IOException {
    String plan =
        """
        {"name": "p", "given": ["raft", "rsm"], "changes": {"withheld": %s},
         "parts": [{"name": "all", "tests": [{"name": "%s", "points": 1}]}]}
        """
            .formatted(new Gson().toJson(withheld), test);
    return Files.writeString(FileTree.withParents(home.resolve(name)), plan);
  }
}
