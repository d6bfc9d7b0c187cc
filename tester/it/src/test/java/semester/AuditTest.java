package semester;

import static org.assertj.core.api.Assertions.assertThat;
import static semester.GradedClass.RIGHT;
import static semester.GradedClass.SHARING;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.grader.grades.AuditCheck;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.SubmissionResult.Audit.Verdict;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import mutants.SolutionSources;
import org.junit.jupiter.api.Test;

/**
 * Points are audited even if the plan has none of the audit's tests, or else the grader says so.
 */
@PartOfSemester
class AuditTest {

  @Test
  void aCorrectSolutionPasses() throws IOException {
    GradedClass graded = GradedClass.get();

    assertThat(graded.result(RIGHT).audit().verdict()).isEqualTo(Verdict.AGREES);
    assertThat(graded.output().text()).doesNotContain("not audited");
  }

  @Test
  void serversThatNeedEachOthersMemoryNeedReview() throws IOException {
    GradedClass graded = GradedClass.get();

    assertThat(graded.output().status()).isEqualTo(1);
    assertThat(graded.result(SHARING).status()).isEqualTo(Status.REVIEW);
    assertThat(graded.result(SHARING).audit().verdict()).isEqualTo(Verdict.DIFFERS);
  }

  @Test
  void theInstructorCanRepeatAnAuditInTheSandbox() throws Exception {
    assertThat(
            Instructor.run(
                "build/grade replay '%s' %s TestBasic4A --audit"
                    .formatted(GradedClass.get().out(), SHARING)))
        .contains("TestBasic4A failed in separate processes", "NullPointerException");
  }

  @Test
  void withoutTheAuditThoseServersEarnTheirPointsAndEveryCommandSaysSo() throws Exception {
    GradedClass graded = GradedClass.regraded();

    assertThat(graded.result(SHARING).points()).hasValue(graded.result(RIGHT).maxPoints() - 1);
    assertThat(graded.output().text()).contains("not audited");
    assertThat(graded.out().resolve("report.html")).content().contains("not audited");
    for (String command : List.of("merge", "export gradescope")) {
      assertThat(Instructor.tryToRun("build/grade %s '%s'".formatted(command, graded.out())).text())
          .contains("not audited");
    }
  }

  @Test
  void aSolutionThatCannotRestartYetPasses() throws Exception {
    Path folder = Instructor.newFolder("unfinished");
    Path ada = folder.resolve("submissions/ada");
    SolutionSources.writePackages(ada, "raft", "rsm");
    Instructor.edit(ada.resolve("raft/Journal.java"), "persister.readRaftState()", "new byte[0]");
    String plan =
        """
        {"name": "one", "rules": "%s", "seeds": 1, "isolation": "none", "parts": [
          {"name": "all", "tests": [{"name": "TestConcurrent4A", "points": 2}]}]}
        """
            .formatted(KitVersion.ofTests());

    GradedClass graded = GradedClass.grade(folder, Instructor.parse(plan));

    assertThat(graded.output().text()).doesNotContain("audited");
    assertThat(graded.result("ada").points()).hasValue(2);
    assertThat(graded.result("ada").audit().verdict()).isEqualTo(Verdict.AGREES);
    assertThat(graded.out().resolve("ada").resolve(AuditFile.NAME))
        .content()
        .containsIgnoringWhitespaces("\"unusable\": [\"TestRestartReplay4A\"]");
  }

  @Test
  void eachCheckOfPart4bAlsoEndsWithAProbeThatHasNoRestarts() throws IOException {
    assertThat(AuditCheck.of("TestSpeed4B", TestList.read(ProjectLayout.CURRENT)))
        .map(check -> check.probes().getLast())
        .containsOnly("TestBasic4B");
  }
}
