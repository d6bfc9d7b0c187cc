package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.Scorer;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** A result records the version of the kit that ran its tests, whichever kit merges it later. */
@ResourceLock(Resources.SYSTEM_OUT)
class KitVersionTest {

  @TempDir private Path out;

  private SubmissionResult merge(ResultsFolder.Metadata metadata) throws IOException {
    TestList tests = TestList.read(ProjectLayout.CURRENT);
    Plan plan = DefaultPlan.of(tests, List.of("3A"), 1);
    new ResultsFolder(out).storePlan(plan);
    new ResultsFolder(out).writeMetadata(metadata);
    Path folder = out.resolve("ada");
    IntakeFile intake =
        new IntakeFile("ada", "class/ada", "files", "kit", Status.REFUSED, List.of(), null);
    intake.write(folder);
    new Scorer(plan, tests, "kit", "key", metadata.kitVersion())
        .score(intake, new RunJournal())
        .write(folder);
    assertThat(GraderCommand.run("merge", out.toString()))
        .isEqualTo(GraderCommand.EXIT_PARTIALLY_GRADED);
    return SubmissionResult.read(folder);
  }

  @Test
  void mergeKeepsTheVersionThatMadeTheRunsAndBothPagesShowIt() throws IOException {
    assertThat(merge(new ResultsFolder.Metadata("kit", "key", "0.7.3", null, null)).kitVersion())
        .isEqualTo("0.7.3");
    for (String page : List.of("report.html", "ada/feedback/index.html")) {
      assertThat(out.resolve(page)).content().contains("0.7.3").doesNotContain(KitVersion.number());
    }
    assertThat(out.resolve("grades.csv")).content().doesNotContain("0.7.3");
  }

  @Test
  void resultsWithoutAVersionAreNotAttributedToThisKit() throws IOException {
    assertThat(merge(new ResultsFolder.Metadata("kit", "key", null, null, null)).kitVersion())
        .isNull();
    for (String file :
        List.of("grading.json", "ada/result.json", "report.html", "ada/feedback/index.html")) {
      assertThat(Files.readString(out.resolve(file)))
          .doesNotContain("kitVersion", KitVersion.number());
    }
  }
}
