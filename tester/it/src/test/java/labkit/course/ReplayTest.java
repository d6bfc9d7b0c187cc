package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import labkit.runner.ShellCommand;
import labkit.sandbox.Sandbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code replay} repeats the graded run, and so does the command that it prints. */
@Tag("long")
class ReplayTest extends GradingTestBase {

  private static final String TEST = "TestContractGet4B";

  @Test
  void usesTheRaftThatCounted() throws Exception {
    machine = GradeCommand.compilingInProcess(Sandbox::forOwnCode);
    out = folder.resolve("Ada's R&D grades");
    writePlan(
        """
        {"name": "appeal", "seeds": 1, "isolation": "none", "audit": "none", "raft": "both", "parts": [
          {"name": "4B", "tests": [{"name": "%s", "points": 1}]}]}
        """
            .formatted(TEST));
    Path clerk = submitPackages("ada", "rsm", "kvraft").resolve("kvraft/Clerk.java");
    edit(
        clerk,
        "if (reply.isPresent() &&",
        """
        if (reply.map(errOf).orElse(Err.OK) == Err.ErrNoKey) {
          if (attempt > 5) { throw new IllegalStateException("gave up"); }
          continue;
        } else if (reply.isPresent() &&\
        """);
    assertThat(grade(arguments(out, 0)).status()).isZero();
    String graded = result("ada").tests().getFirst().failures().getFirst().reason();
    assertThat(graded).contains("gave up");
    assertThat(Files.exists(out.resolve("ada/src/raft"))).isFalse();

    assertThat(grade("replay", out.toString(), "ada", TEST, "1").out())
        .contains("gave up", TEST + " failed with SEED=");
    String command = grade("replay", out.toString(), "ada", TEST, "1", "--command").out().strip();

    assertThat(ShellCommand.run("export VIS_ENABLE=never; " + command).text())
        .contains(graded.lines().findFirst().orElseThrow(), "replay: make ");
  }
}
