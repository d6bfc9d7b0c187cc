package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import labkit.FileTree;
import labkit.KitVersion;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult.Status;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whether a Lab 4 submission needs its own Raft depends only on the current plan. */
@Tag("long")
class GivenRaftTest extends GradingTestBase {

  private static final String LAB_4 =
      """
      {"name": "lab4", "seeds": 1, "raft": "%s", "isolation": "none", "audit": "none", "parts": [
        {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 6}]}]}
      """;

  @Test
  @Tag("soak")
  void checkAndRunBothFollowAPlanChange() throws Exception {
    Path ada = submitPackages("ada", "rsm", "mr");
    // This would be rejected, but the graded lab does not use it.
    Files.writeString(
        ada.resolve("mr/Stops.java"), "package mr; class Stops { void now() { System.exit(0); } }");

    assertThat(check(writePlan(LAB_4.formatted("own")), ada).status()).isEqualTo(1);
    run();
    assertThat(result("ada").status()).isEqualTo(Status.NOT_COMPILED);

    assertThat(check(writePlan(LAB_4.formatted("given")), ada).out()).contains(": accepted");
    run();
    assertThat(result("ada").points()).hasValue(6);
    assertThat(Files.readString(out.resolve("ada/feedback/index.html")))
        .doesNotContain(folder.toString());
  }

  @Test
  @Tag("soak")
  void theSuppliedRaftIsNeitherStoredNorQuoted() throws Exception {
    Path ada = submitPackages("ada", "rsm");
    edit(ada.resolve("rsm/Rsm.java"), "Codec.register(Op.class);", ""); // throws inside Raft
    writePlan(LAB_4.formatted("own").replace("\"seeds\"", "\"given\": [\"raft\"], \"seeds\""));
    Path feedback = out.resolve("ada/feedback/index.html");

    run("--replay-budget=60");

    assertThat(FileTree.files(out)).noneMatch(file -> file.endsWith("Raft.java"));
    String suspects =
        ReplaysFile.read(out.resolve("ada"), result("ada")).replays().getFirst().suspects();
    assertThat(suspects).contains("Rsm.java:").doesNotContain("Raft.java:", "Journal.java:");
    assertThat(feedback).content().contains("Suspect lines").doesNotContain("not implemented");

    // Version 1.5.0 may have stored quotations from it.
    edit(out.resolve("grading.json"), KitVersion.number(), "1.5.0");
    merge();
    assertThat(feedback).content().contains("make ").doesNotContain("Suspect lines");
  }

  private GradeCommand.Output check(String plan, Path submission) throws Exception {
    return grade("check", "--isolation=none", "--plan=" + plan, submission.toString());
  }
}
