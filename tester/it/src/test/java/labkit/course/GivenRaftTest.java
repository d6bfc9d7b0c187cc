package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import labkit.KitVersion;
import labkit.grader.Assignments;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.packaging.Archive;
import labkit.sandbox.Sandbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import released.Release;

/** Whether a Lab 4 submission needs its own Raft depends only on the current plan. */
@Tag("long")
class GivenRaftTest extends GradingTestBase {

  private static final String LAB_4 =
      """
      {"name": "lab4", "rules": "%s", "seeds": 1, "raft": "%s", "isolation": "none", "audit": "none", "parts": [
        {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 6}]}]}
      """;

  @Test
  void checkAndRunBothFollowAPlanChange() throws Exception {
    machine = GradeCommand.compilingInProcess(Sandbox::forOwnCode);
    Path ada = submitPackages("ada", "rsm", "mr");
    // This would be rejected, but the graded lab does not use it.
    Files.writeString(
        ada.resolve("mr/Stops.java"), "package mr; class Stops { void now() { System.exit(0); } }");

    assertThat(check(writePlan(LAB_4.formatted(KitVersion.ofTests(), "own")), ada).status())
        .isEqualTo(1);
    run();
    assertThat(result("ada").status()).isEqualTo(Status.NOT_COMPILED);

    assertThat(check(writePlan(LAB_4.formatted(KitVersion.ofTests(), "given")), ada).out())
        .contains(": accepted");
    run();
    assertThat(result("ada").points()).hasValue(6);
    assertThat(Files.readString(out.resolve("ada/feedback/index.html")))
        .doesNotContain(folder.toString());

    // This is where make handout RAFT= leaves the course's own Raft.
    Map<String, byte[]> raft = Archive.read(Release.last().file("raft.jar"), _ -> true);
    raft.put("raft/Ours.class", ClassFile.of().build(ClassDesc.of("raft.Ours"), _ -> {}));
    Archive.write(Assignments.raftBeside(folder.resolve("plan.json")), raft);
    run();
    assertThat(result("ada").points()).hasValue(6);
    assertThat(out.resolve("ada/classes/given/raft/Ours.class")).exists();
  }

  private GradeCommand.Output check(String plan, Path submission) throws Exception {
    return grade("check", "--isolation=none", "--plan=" + plan, submission.toString());
  }
}
