package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import labkit.grader.grades.SubmissionResult.Audit;
import labkit.grader.grades.SubmissionResult.Status;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Points are audited even if the plan has none of the audit's tests, or else the grader says so.
 */
@Tag("long")
@Tag("exclusive")
class AuditedGradingTest extends GradingTestBase {

  private static final String ONE_TEST =
      """
      {"name": "one", "seeds": 1, "isolation": "none", "audit": "%s", "rules": "1.3.0", "parts": [
        {"name": "all", "tests": [{"name": "%s", "points": 2}]}]}
      """;

  @Test
  @Tag("soak")
  void serversThatNeedEachOthersMemoryNeedReview() throws Exception {
    // Failing at startup keeps the audit's attempts short, and under these rules there are few.
    Path raft = submitPackages("ada", "raft").resolve("raft");
    Files.writeString(
        raft.resolve("Shared.java"), "package raft; class Shared { static Raft first; }");
    edit(
        raft.resolve("Raft.java"),
        "this.me = me;",
        "this.me = me; if (me == 0) { Shared.first = this; } java.util.Objects.requireNonNull(Shared.first);");

    writePlan(ONE_TEST.formatted("none", "TestManyElections3A"));
    assertThat(run().err()).contains("not audited");
    assertThat(result("ada").points()).hasValue(2);
    assertThat(merge().err()).contains("not audited");
    assertThat(grade("export", "gradescope", out.toString()).err()).contains("not audited");
    assertThat(out.resolve("report.html")).content().contains("not audited");

    writePlan(ONE_TEST.formatted("processes", "TestManyElections3A"));
    assertThat(run().status()).isEqualTo(1);
    assertThat(result("ada").status()).isEqualTo(Status.REVIEW);
  }

  @Test
  @Tag("soak")
  void aSolutionThatCannotRestartYetPassesTheAudit() throws Exception {
    Path ada = submitPackages("ada", "raft", "rsm", "kvraft");
    edit(ada.resolve("raft/Journal.java"), "persister.readRaftState()", "new byte[0]");
    writePlan(ONE_TEST.formatted("processes", "TestSpeed4B"));

    assertThat(run().err()).doesNotContain("audited");
    assertThat(result("ada").points()).hasValue(2);
    assertThat(result("ada").audit().verdict()).isEqualTo(Audit.Verdict.AGREES);
  }
}
