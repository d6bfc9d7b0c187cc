package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import labkit.Sampled;
import labkit.course.GradeCommand;
import labkit.runner.ShellCommand;
import labkit.sandbox.Sandbox;
import mutants.SolutionSources;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A student who submits too few files is told which are missing, before grading starts. */
class LabTestCheckTest {

  @TempDir private Path folder;

  @Sampled("Lock")
  @ParameterizedTest
  @CsvSource({
    "kvsrv, kvsrv/Lock.java, 'lock1, torture2 ', kvsrv/Lock.java",
    "raft rsm, raft/Raft.java, '', class Raft",
    "kvsrv raft rsm shardkv, kvsrv/KvServer.java, 'kvsrv1, lock1, shardkv, torture2, torture5 ', kvsrv/KvServer.java"
  })
  void namesMissingFiles(String packages, String missing, String labs, String makeMessage)
      throws Exception {
    Path solution = Files.createDirectory(folder.resolve("ada"));
    SolutionSources.writePackages(solution, packages.split(" "));
    Files.delete(solution.resolve(missing));

    GradeCommand.Output byGrader =
        GradeCommand.runInProcess(
            GradeCommand.compilingInProcess(Sandbox::forOwnCode),
            "check",
            "--isolation=none",
            solution.toString());
    ShellCommand.Result byMake =
        ShellCommand.run("make SOLUTION=" + solution + " check-submission");

    assertThat(byGrader.out() + byGrader.err()).containsPattern("ada: .*" + labs + ".*" + missing);
    assertThat(byGrader.status()).isOne();
    assertThat(byMake.text()).contains(makeMessage);
    assertThat(byMake.status()).isNotZero();
  }
}
