package labkit.course;

import static labkit.course.ScriptedUploads.BUGGY;
import static labkit.course.ScriptedUploads.CORRECT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import labkit.files.FileTree;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.AssignmentFile;
import labkit.grader.submissions.TestArchives;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copying one results folder into another combines two people's work. */
@Tag("long")
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
class SharedResultsTest extends GradingTestBase {

  private final ScriptedMachine scripted = ScriptedUploads.newMachine();
  private Path other;

  /** Ada resubmits to a second person, who has their own copy of the plan and the key. */
  @BeforeEach
  void gradeTheClass() throws Exception {
    machine = scripted;
    ScriptedUploads.write(submissions, "ada", BUGGY, 0);
    Files.writeString(submissions.resolve("ada/raft/Old.java"), "package raft; class Old {}");
    TestArchives.setTimes(submissions, FileTime.fromMillis(1));
    ScriptedUploads.write(submissions, "bob", CORRECT, 0);
    run();
    other = Files.createDirectory(folder.resolve("other"));
    for (String name : List.of("plan.json", "plan.json.key")) {
      Files.copy(folder.resolve(name), other.resolve(name));
    }
  }

  private void gradeResubmission() throws Exception {
    Path late = ScriptedUploads.write(folder.resolve("late"), "ada", CORRECT, 1);
    grade("run", "--submissions=" + late, "--plan=" + other.resolve("plan.json"));
  }

  private static void copy(Path from, Path to) throws IOException {
    FileTree.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ada"})
  void aResubmissionCountsWithoutAnotherRun(String part) throws Exception {
    gradeResubmission();
    copy(other.resolve("marks").resolve(part), out.resolve(part));
    int runs = scripted.runs().size();

    assertThat(merge().status()).isZero();
    assertThat(out.resolve("grades.csv")).content().contains("ada,GRADED,10.0", "bob,GRADED,10.0");
    assertThat(out.resolve("ada/src/raft/Old.java")).doesNotExist();
    assertThat(run().status()).isZero();
    assertThat(result("ada").points()).hasValue(10);
    assertThat(scripted.runs()).hasSize(runs);
  }

  @Test
  void aColleaguesEditToThePlanIsNotUndone() throws Exception {
    gradeResubmission();
    edit(other.resolve("plan.json"), "\"seeds\"", "\"allowed\": {\"bob\": []}, \"seeds\"");
    grade("merge", other.resolve("marks").toString());
    copy(other.resolve("marks"), out);
    String[] merge = {"merge", folder.resolve("plan.json").toString()};

    assertThat(grade(merge).combined()).contains("plan.json.theirs").endsWith("status 2");
    assertThat(grade(merge).status()).isEqualTo(2);

    Files.move(
        folder.resolve("plan.json.theirs"),
        folder.resolve("plan.json"),
        StandardCopyOption.REPLACE_EXISTING);
    assertThat(grade(merge).status()).isZero();
    assertThat(out.resolve("plan.json")).content().contains("allowed");

    edit(folder.resolve("plan.json"), "bob", "ada");
    assertThat(grade(merge).status()).isZero();
  }

  @Test
  void olderResultsUndoNothing() throws Exception {
    gradeResubmission();
    copy(out, other.resolve("marks"));
    out = other.resolve("marks");

    assertThat(merge().status()).isZero();
    assertThat(result("ada").points()).hasValue(10);
    assertThat(out.resolve("ada/src/raft/Raft.java")).content().contains(CORRECT);
    assertThat(grade("replay", out.toString(), "ada", "TestBasic4A").err())
        .contains("not from the graded code");
  }

  @Test
  void runsWithAnotherKeyAreRepeated() throws Exception {
    Files.delete(other.resolve("plan.json.key"));
    gradeResubmission();
    copy(other.resolve("marks"), out);

    assertThat(merge().status()).isEqualTo(3);
    assertThat(out.resolve("grades.csv")).content().contains("ada,INCOMPLETE,", "bob,GRADED,10.0");
    assertThat(run().status()).isZero();
    assertThat(result("ada").points()).hasValue(10);
  }

  @Test
  void anotherAssignmentsResultsDoNotCount() throws Exception {
    edit(other.resolve("plan.json"), "small", "large");
    gradeResubmission();
    copy(other.resolve("marks"), out);

    assertThat(grade("merge", folder.resolve("plan.json").toString()).status()).isZero();
    assertThat(out.resolve("grades.csv")).content().contains("ada,GRADED,0.0", "bob,GRADED,10.0");
  }

  @Test
  void aRevealIsNotUndone() throws Exception {
    copy(out, other.resolve("marks"));
    grade("reveal", out.toString());
    copy(other.resolve("marks"), out);

    assertThat(AssignmentFile.read(out).rounds().closed()).hasSize(1);
  }
}
