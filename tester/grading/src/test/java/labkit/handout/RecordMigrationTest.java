package labkit.handout;

import static labkit.handout.StaffMember.git;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.Resources;
import labkit.handout.Course.PublishedPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Updates a repository to which version 2.0.0 has published Lab 3, and then Lab 4 with a withheld
 * test, an introduction and the course's own Raft. The bundle has only the files that matter here.
 */
@Tag("long")
class RecordMigrationTest {
  private static final String SECRET = "TestContractMaybe4B";
  private static final String LAB_4 =
      """
      {"name": "lab4", "rules": "%s", "seeds": 9, "audit": "none", "given": ["raft"],
       "changes": {"withheld": ["TestContractMaybe4B"]}, "parts": [
        {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 5}]},
        {"name": "4B", "tests": [{"name": "TestBasic4B", "points": 2},
                                 {"name": "TestContractMaybe4B", "points": 3}]}]}
      """
          .formatted(KitVersion.ofTests());

  private final StaffMember staff;

  RecordMigrationTest(@TempDir Path root) throws IOException {
    staff = StaffMember.founder(root, "professor");
    Path bundle =
        Files.write(
            root.resolve("labs.bundle"), Resources.bytes("students-b0ea7c0.bundle").orElseThrow());
    git(staff.labs(), "pull", bundle.toString(), "main");
    git(staff.labs(), "push", "origin", "HEAD:main");
  }

  private Course published() throws IOException {
    try (StudentRepository repository = new StudentRepository(staff.labs())) {
      return repository
          .readRecord(ProjectLayout.CURRENT, staff.plans(), StaffMember.request())
          .course();
    }
  }

  @Test
  void aFixKeepsEverythingThatWasPublished() throws IOException {
    byte[] raft = Files.readAllBytes(staff.labs().resolve("lib/raft.jar"));
    TinyBuilder.write(staff.planFile("4"), LAB_4);

    staff.publish();

    Course course = published();
    assertThat(course.assignments())
        .extracting(Course.Assignment::plan)
        .extracting(PublishedPlan::file, plan -> plan.contents().maxPoints())
        .containsExactly(
            tuple("grading/lab3/plan.json", 7.0), tuple("grading/lab4/plan.json", 10.0));
    assertThat(course.withheldTests()).contains(SECRET);
    assertThat(course.intro()).endsWith("Lab 4 is due on the ninth of March.");
    assertThat(staff.labs().resolve("lib/raft.jar")).hasBinaryContent(raft);
  }

  @Test
  void aCheckoutWithoutThePlanIsToldToFetchItAndNeverPublishesTheTest() throws IOException {
    assertThatThrownBy(() -> staff.stage("PARTS=5"))
        .hasMessageContainingAll("grading/lab4/plan.json", "copy it from");

    staff.publish("PARTS=5", "OVERRIDE=plan");
    assertThat(published().withheldTests()).contains(SECRET);
    assertThat(published().supplied()).containsOnlyKeys("raft", "kvsrv");
  }
}
