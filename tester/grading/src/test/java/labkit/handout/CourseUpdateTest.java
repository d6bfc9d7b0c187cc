package labkit.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.handout.Course.Assignment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a series of commands decides, without building or publishing anything. */
class CourseUpdateTest {
  private static final String SECRET = "TestContractMaybe4B";
  private static final List<String> NONE = List.of();
  private static final List<String> RAFT = List.of("raft");
  private static final List<String> EVERYTHING = List.of("raft", "rsm", "kvraft", "kvsrv");

  private final StaffMember staff;
  private Course course = Course.EMPTY;

  CourseUpdateTest(@TempDir Path kit) {
    staff = new StaffMember(kit, kit);
  }

  private CourseUpdate preview(String... variables) throws IOException {
    return new CourseUpdate(
        ProjectLayout.CURRENT, staff.plans(), StaffMember.request(variables), course);
  }

  private CourseUpdate publish(String... variables) throws IOException {
    CourseUpdate update = preview(variables);
    course = update.course();
    return update;
  }

  // ---- Plans

  @Test
  void withoutAPlanAHandoutHasLabs3And4() throws IOException {
    assertThat(preview().course().labNumbers()).containsExactly("3", "4");
  }

  @Test
  void aHandoutFollowsTheCoursesOnlyPlan() throws IOException {
    staff.writePlan("4", "ours", RAFT, NONE);

    assertThat(preview().course()).isEqualTo(preview("PARTS=4").course());
    assertThat(preview().chosenPlan().flatMap(ChosenPlan::file)).contains(staff.planFile("4"));
    assertThat(preview().course().labNumbers()).containsExactly("4");

    staff.writePlan("3", "ours", NONE, NONE);
    assertThatThrownBy(this::preview).hasMessageContaining("several assignments");
  }

  @Test
  void aFixNeverReleasesTheNextLab() throws IOException {
    staff.writePlan("3", "ours", NONE, NONE);
    publish("PLAN=lab3");
    staff.writePlan("4", "next", NONE, NONE);
    Files.writeString(staff.planFile("3"), Files.readString(staff.planFile("4")));

    assertThat(preview().course().assignments()).isEqualTo(course.assignments());
  }

  @Test
  void revisingAnEarlierPlanDoesNotMakeItTheNewest() throws IOException {
    staff.writePlan("3", "first", NONE, NONE);
    publish("PLAN=lab3");
    publish("PARTS=4");
    staff.writePlan("3", "second", NONE, NONE);

    assertThat(preview().notes()).anyMatch(note -> note.contains("differs from the published"));
    assertThat(publish("PLAN=lab3").replacedPlans()).hasSize(1);
    assertThat(course.assignments())
        .extracting(Assignment::graded)
        .containsExactly(List.of("3"), List.of("4"));
  }

  // ---- Withheld tests

  @ParameterizedTest
  @ValueSource(strings = {"lab4/final.json", "spring/quiz/plan.json", "lab4/marks/plan.json"})
  void aPlanAnywhereInTheGradingFolderWithholdsItsTests(String path) throws IOException {
    Path other = FileTree.withParents(staff.kit().resolve("grading", path));
    staff.writePlan("4", "ours", RAFT, List.of(SECRET));
    Files.move(staff.planFile("4"), other);
    staff.writePlan("4", "ours", RAFT, NONE);
    TinyBuilder.write(staff.kit().resolve("grading/lab4/marks/grading.json"), "{}");

    assertThat(publish("PARTS=5").notes())
        .contains(SECRET + " is left out, because " + other + " withholds it");
    assertThat(course.withheldTests()).containsExactly(SECRET);
  }

  @Test
  void aPlanElsewhereIsRememberedIfItWithholdsATest() throws IOException {
    staff.writePlan("4", "ours", RAFT, List.of(SECRET));
    Path plan = Files.move(staff.planFile("4"), staff.kit().resolve("private.json"));
    staff.plans().assignments().registerSecrets(plan);

    assertThat(preview("PARTS=5").course().withheldTests()).containsExactly(SECRET);
  }

  @Test
  void aPlanThatCannotBeReadMayWithholdAnything() throws IOException {
    TinyBuilder.write(staff.planFile("4"), "{\"name\"");

    assertThatThrownBy(() -> preview("PARTS=5")).isInstanceOf(UsageException.class);
  }

  @Test
  void aTestStaysWithheldUntilBothThePlanAndTheCommandReleaseIt() throws IOException {
    staff.writePlan("4", "ours", RAFT, List.of(SECRET));
    publish("PLAN=lab4");
    assertThatThrownBy(() -> preview("OVERRIDE=" + SECRET)).hasMessageContaining("still withholds");

    staff.writePlan("4", "ours", RAFT, NONE);
    assertThat(publish("PLAN=lab4").notes()).singleElement().asString().contains("stays withheld");
    assertThat(course.withheldTests()).containsExactly(SECRET);

    assertThat(publish("OVERRIDE=" + SECRET).course().withheldTests()).isEmpty();
    assertThatThrownBy(() -> preview("OVERRIDE=TestTypo")).hasMessageContaining("not withhold");
  }

  @Test
  void aWithheldTestThatTheKitLacksMayHaveBeenRenamed() throws IOException {
    publish("PARTS=4");
    course =
        new Course(
            course.assignments(),
            Set.of(),
            Set.of(SecretNames.mask("TestOldName4B")),
            course.supplied(),
            null);

    assertThatThrownBy(this::preview).hasMessageContaining("a test that this kit lacks");
    assertThat(preview("OVERRIDE=TestOldName4B").course().withheld()).isEmpty();
  }

  // ---- Supplied labs

  @Test
  void withoutAPlanTheLabsThatAreSkippedAreSupplied() throws IOException {
    assertThat(preview("PARTS=4").course().supplied()).containsOnlyKeys("raft");
    assertThat(preview("PARTS=5").course().supplied()).containsOnlyKeys(EVERYTHING);
  }

  @Test
  void aLabThatAnotherPlanGradesIsNotSuppliedByDefault() throws IOException {
    staff.writePlan("3", "ours", NONE, NONE);

    publish("PARTS=4");
    assertThat(course.supplied()).isEmpty();
    assertThat(course.labNumbers()).containsExactly("3", "4");
  }

  @Test
  void aLabThatHasBeenPublishedIsNotSuppliedByDefault() throws IOException {
    publish("PARTS=4");
    staff.writePlan("5", "ours", EVERYTHING, NONE);

    assertThat(preview("PARTS=5").course().supplied()).containsOnlyKeys("raft", "kvsrv");
    assertThat(preview("PLAN=lab5", "OVERRIDE=given").course().supplied())
        .containsOnlyKeys(EVERYTHING);
  }

  @Test
  void aPlanMaySupplyALabThatTheCourseAssigns() throws IOException {
    publish("PARTS=3");
    staff.writePlan("4", "ours", RAFT, NONE);

    assertThat(publish("PLAN=lab4").notes()).singleElement().asString().contains("lab is due");
    assertThat(course.supplied()).containsOnlyKeys("raft");
  }

  @Test
  void studentsWriteWhatThePlanDoesNotSupply() throws IOException {
    staff.writePlan("5", "ours", List.of("kvsrv", "raft"), NONE);

    assertThat(preview().course().labNumbers()).containsExactly("4", "5");
    assertThat(preview().course().supplied()).containsOnlyKeys("kvsrv", "raft");
    assertThatThrownBy(() -> preview("PARTS=5")).hasMessageContaining("does not supply rsm");
  }

  @Test
  void aPlanCannotExpectAPackageThatStudentsGotCompiled() throws IOException {
    publish("PARTS=4");
    staff.writePlan("5", "ours", List.of("kvsrv"), NONE);

    assertThatThrownBy(() -> preview("PLAN=lab5")).hasMessageContaining("does not supply raft");
  }

  @Test
  void onlyTheReferenceIsCompiledAgainUnasked() throws IOException {
    publish("PARTS=5", "RAFT=ours");

    assertThat(preview().packagesToCompile()).containsExactly("kvraft", "kvsrv", "rsm");
    assertThat(preview("RAFT=fixed").packagesToCompile()).contains("raft");
  }
}
