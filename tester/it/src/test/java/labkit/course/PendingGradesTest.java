package labkit.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.course.GradeCommand.Output;
import labkit.files.FileTree;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.SubmissionResult.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * The tables stay true if the jobs that {@code slurm} prepares never run. No test here starts a
 * worker: ada's upload has no code, so she is refused at once.
 */
@Tag("long")
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
class PendingGradesTest extends GradingTestBase {

  @BeforeEach
  void gradeAda() throws Exception {
    useScriptedMachine();
    submit("ada/notes.txt", "to do");
    assertThat(queue("all")).containsExactly("ada");
    assertThat(run("--only=ada", "--no-reports").status()).isOne();
  }

  @Test
  void aFinishedResultIsNotRetriedAndReachesTheTablesWithoutAMerge() throws Exception {
    submit("ada/raft/Raft.java", "package raft; class Raft {}");
    queue("all");
    assertThat(grade("run", "--out=" + out, "--only=ada", "--no-reports").status()).isZero();
    assertThat(rows()).containsExactly("ada,INCOMPLETE,");

    assertThat(queue("missing")).isEmpty();
    assertThat(rows()).containsExactly("ada,GRADED,10.0");
  }

  @Test
  void aNewUploadAndANewStudentHaveNoGradeUntilTheirJobsHaveRun() throws Exception {
    submit("ada/raft/Raft.java", "package raft; class Raft {}");
    submit("bob/raft/Raft.java", "package raft; class Raft {}");

    assertThat(queue("missing")).containsExactly("ada", "bob");

    assertThat(rows()).containsExactly("ada,INCOMPLETE,", "bob,INCOMPLETE,");
    Output merged = merge();
    assertThat(merged.status()).isEqualTo(3);
    assertThat(merged.out()).contains("2 incomplete");
    assertThat(rows()).containsExactly("ada,INCOMPLETE,", "bob,INCOMPLETE,");
    assertThat(queue("missing")).containsExactly("ada", "bob");
  }

  @Test
  void aSubmissionIsCheckedAgainOnceThePlanAllowsMore() throws Exception {
    submit("ada/raft/Raft.java", "package raft; class Raft {}");
    run();
    writePlan(PLAN.replace("\"seeds\"", "\"allowed\": {\"ada\": [\"java.io.File\"]}, \"seeds\""));

    assertThat(queue("missing")).containsExactly("ada");
  }

  @Test
  void aJobThatWasKilledWhileCompilingCountsAsIncomplete() throws Exception {
    submit("ada/raft/Raft.java", "package raft; class Raft {}");
    queue("all");
    Files.delete(out.resolve("ada").resolve(IntakeFile.NAME));

    assertThat(merge().status()).isEqualTo(3);
    assertThat(rows()).containsExactly("ada,INCOMPLETE,");
    assertThat(queue("missing")).containsExactly("ada");
  }

  @Test
  void aSlowJobCannotBringBackAnOldUploadsResultForGood() throws Exception {
    IntakeFile old = IntakeFile.read(out.resolve("ada")).orElseThrow();
    submit("ada/raft/Raft.java", "package raft; class Raft {}");
    queue("all");
    old.write(out.resolve("ada"));

    assertThat(queue("missing")).containsExactly("ada");
  }

  @Test
  void aDecisionHoldsOnlyForItsUpload() throws Exception {
    assertThat(grade("decide", out.toString(), "ada", "3", "for the notes").status()).isZero();
    assertThat(queue("missing")).isEmpty();
    assertThat(rows()).containsExactly("ada,GRADED,3.0");

    submit("ada/raft/Raft.java", "package raft; class Raft {}");

    assertThat(queue("missing")).containsExactly("ada");
    assertThat(result("ada").status()).isEqualTo(Status.INCOMPLETE);
  }

  @Test
  void exportsOfAReplacedUploadDoNotSurvive() throws Exception {
    grade("export", "excel", out.toString());
    grade("export", "gradescope", out.toString());
    queue("missing");
    assertThat(out.resolve("ada/exports/gradescope.json")).exists();
    submit("ada/raft/Raft.java", "package raft; class Raft {}");

    queue("missing");

    assertThat(out.resolve("ada/exports/gradescope.json")).doesNotExist();
    assertThat(out.resolve("grades-excel.csv")).content(UTF_8).contains("ada,INCOMPLETE");
  }

  @Test
  void doesNotReplayTheSourcesOfAReplacedUpload() throws Exception {
    submit("ada/raft/Raft.java", "package raft; class Raft {}");
    queue("missing");
    Files.createDirectories(out.resolve("ada/src"));
    String key = folder.resolve("plan.json.key").toString();

    Output output = grade("replay", out.toString(), "ada", "TestBasic4A", "1", "--key", key);

    assertThat(output.status()).isEqualTo(2);
    assertThat(output.err()).contains("finish grading first");
  }

  private void submit(String file, String text) throws IOException {
    Files.writeString(FileTree.withParents(submissions.resolve(file)), text);
  }

  /** Does what submit.sh does before it calls sbatch, and returns the IDs that would get a job. */
  private List<String> queue(String selection) throws Exception {
    Path plan = folder.resolve("plan.json");
    Output output =
        grade(
            "slurm",
            "--submissions=" + submissions,
            "--plan=" + plan,
            "--out=" + out,
            "--queue=" + selection);
    assertThat(output.status()).as(output.err()).isZero();
    return Files.readAllLines(out.resolve(SlurmCommand.FOLDER).resolve("queued"));
  }

  /** The ID, status and points of each row in grades.csv. */
  private List<String> rows() throws IOException {
    return Files.readAllLines(out.resolve("grades.csv")).stream()
        .skip(1)
        .map(line -> String.join(",", List.of(line.split(",", -1)).subList(0, 3)))
        .toList();
  }
}
