package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import labkit.grader.Assignments;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GivenLabsTest {

  private final TestList tests;
  private final Assignments assignments;

  GivenLabsTest(@TempDir Path kit) throws IOException {
    tests = TestList.read(ProjectLayout.CURRENT);
    assignments = new Assignments(kit);
  }

  private void assign(String lab) throws IOException {
    PlanFile.write(assignments.planNamed("lab" + lab), DefaultPlan.of(tests, List.of(lab)));
  }

  private List<String> givenFor(String lab, String... typed) throws IOException {
    return new GivenLabs(DefaultPlan.of(tests, List.of(lab)), tests, assignments)
        .supply(List.of(typed))
        .givenPackages();
  }

  @Test
  void suppliesOnlyTheLabsThatTheCourseDoesNotAssign() throws IOException {
    assertThat(givenFor("5")).containsExactlyInAnyOrder("kvsrv", "raft", "rsm", "kvraft");
    assign("4");
    assertThat(givenFor("5")).containsExactlyInAnyOrder("kvsrv", "raft");
    assign("2");
    assign("3");
    assertThatThrownBy(() -> givenFor("5")).hasMessageContaining("assigns every lab");
  }

  @Test
  void suppliesAnAssignedLabThatIsAskedFor() throws IOException {
    assign("3");

    assertThat(givenFor("5", "3")).containsExactly("raft");
    assertThat(givenFor("4")).containsExactly("raft");
    assertThatThrownBy(() -> givenFor("4", "2")).hasMessageEndingWith("builds on: 3");
  }
}
