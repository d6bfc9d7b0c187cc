package labkit.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.grader.Assignments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoursePlansTest {
  private static final String SECRET = "TestContractMaybe4B";

  @TempDir private Path home;

  @Test
  void aHandoutFollowsTheCoursesOnlyPlan() throws IOException {
    Path plan = writePlan("grading/plan.json", SECRET, SECRET);

    assertThat(List.of(find("", ""), find("", "4")))
        .containsOnly(new CoursePlans(Optional.of(plan), List.of("4"), Set.of(SECRET)));
  }

  @Test
  void noHandoutHasATestThatAnotherAssignmentWithholds() throws IOException {
    writePlan("grading/lab4/plan.json", SECRET, SECRET);
    Path lab3 = writePlan("grading/lab3/plan.json", "TestInitialElection3A");

    assertThat(find("", "5"))
        .isEqualTo(new CoursePlans(Optional.empty(), List.of("5"), Set.of(SECRET)));
    assertThat(find("lab3", "3 4"))
        .isEqualTo(new CoursePlans(Optional.of(lab3), List.of("3", "4"), Set.of(SECRET)));
    assertThat(find("", "3").chosen()).contains(lab3);
    assertThatThrownBy(() -> find("", "")).hasMessageContaining("several assignments");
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
        {"name": "p", "changes": {"withheld": %s},
         "parts": [{"name": "all", "tests": [{"name": "%s", "points": 1}]}]}
        """
            .formatted(new Gson().toJson(withheld), test);
    return Files.writeString(FileTree.withParents(home.resolve(name)), plan);
  }
}
