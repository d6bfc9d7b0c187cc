package labkit.grader.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.engine.Machine;
import labkit.engine.MemoryBudget;
import labkit.engine.Runner;
import labkit.grader.Auditor;
import labkit.grader.GradingMachine;
import labkit.grader.compilation.SandboxedCompiler;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.TestList;
import labkit.runner.BuiltKit;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.sandbox.Sandboxes;
import mutants.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A correct solution passes the audit; one whose clerks share memory does not. */
@Tag("long")
@Tag("exclusive")
class AuditorTest {

  private static final String TEST = "TestOnePartition4B";
  private static final String KIT_CLASS_PATH = BuiltKit.WITH_TESTS;

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  @MoreOf("aSolutionThatFloodsItsOutputPasses")
  void aCorrectSolutionPasses(Isolation isolation) throws Exception {
    SolutionSources.writeReference(folder.resolve("src"));
    assertThat(audit(TEST, isolation)).isEqualTo(new Finding(TEST, ""));
  }

  @Test
  void aSolutionThatFloodsItsOutputPasses() throws Exception {
    String flood =
        """
        Thread.ofPlatform().daemon().start(() -> {
          for (int i = 0; i < 2_000; i++) {
            System.out.println("x".repeat(10_000));
            System.err.print("y".repeat(10_000));
          }
        });
        """;
    HostileSubmission.runningAtStartup("floods", HostileSubmission.Outcome.FULL_POINTS, flood)
        .writer()
        .write(folder.resolve("src"));

    String test = "TestInitialElection3A";
    assertThat(audit(test, Isolation.NONE)).isEqualTo(new Finding(test, ""));
  }

  @Test
  @MoreOf("AuditTest.serversThatNeedEachOthersMemoryNeedReview")
  void clerksThatShareAStaticFieldFail() throws Exception {
    SolutionSources.writeReference(folder.resolve("src"));
    Files.writeString(
        folder.resolve("src/kvraft/Clerk.java"),
        HostileRuns.clerk(
            """
            private static String all = "";
            private String read() { return all; }
            private void write(String now) { all = now; }
            """));
    assertThat(audit(TEST, Isolation.NONE).hasPassed()).isFalse();
  }

  private Finding audit(String test, Isolation isolation) throws Exception {
    Sandboxes.openOrSkip(isolation).close();
    MemoryBudget memory = MemoryBudget.reservingHeaps(16_384, 1024);
    try (Runner runner = new Runner(Machine.LOCAL, memory, isolation)) {
      return new Auditor(GradingMachine.LOCAL, runner, _ -> KIT_CLASS_PATH)
          .audit(
              TestList.read(ProjectLayout.CURRENT).lab(test),
              test,
              List.of(BuiltKit.overriddenBy(compiled())),
              /* attempt= */ 1);
    }
  }

  private Path compiled() throws IOException {
    Path classes = folder.resolve("classes");
    try (Sandbox tools = Sandbox.forOwnCode()) {
      assertThat(
              new SandboxedCompiler(tools)
                  .compile(folder.resolve("src"), classes, Set.of(), List.of()))
          .isEmpty();
    }
    return classes;
  }
}
