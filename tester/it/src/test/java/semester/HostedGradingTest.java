package semester;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.KitVersion;
import labkit.MoreOf;
import labkit.files.FileTree;
import labkit.packaging.Archive;
import labkit.runner.ChildProcess;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandboxes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Grades with each export the way its host would: the same file layout and commands, in a clean
 * environment that has only a JDK.
 */
@PartOfSemester
class HostedGradingTest {

  @TempDir private Path host;

  @BeforeEach
  void requireRoot() throws IOException {
    Sandboxes.openOrSkip(Isolation.UID).close();
  }

  @Test
  void gradesOnGradescope() throws Exception {
    setUpGradescope(Autograders.exports());
    assertThat(run("sh " + host + "/source/kit/build/grade --version")).startsWith("raft-lab-kit ");
    assertThat(host.resolve("source/setup.sh")).isExecutable();
    assertThat(host.resolve("source/run_autograder")).isExecutable();

    Zips.extract(Student.upload(), host.resolve("submission"));
    assertThat(score(host + "/run_autograder")).isEqualTo(1);

    FileTree.delete(host.resolve("submission"));
    FileTree.copy(CURRENT.skeletons().resolve("rsm"), host.resolve("submission/rsm"));
    assertThat(score(host + "/run_autograder")).isZero();
  }

  /** PrairieLearn keeps nothing between submissions, so each of these compiles the tests. */
  @Test
  void gradesOnPrairieLearn() throws Exception {
    Files.copy(Student.upload(), setUpPrairieLearn());

    assertThat(score(host + "/tests/grade.sh")).isEqualTo(1);
  }

  @Test
  @MoreOf("gradesOnPrairieLearn")
  void theSkeletonEarnsNothingOnPrairieLearn() throws Exception {
    Archive.write(setUpPrairieLearn(), CURRENT.skeletons(), CURRENT.skeletons());

    assertThat(score(host + "/tests/grade.sh")).isZero();
  }

  @Test
  @MoreOf("gradesOnGradescope")
  void aLoopingSolutionKeepsItsPointsAndLearnsWhatDidNotRun(@TempDir Path exports)
      throws Exception {
    String plan =
        """
        {"name": "loop", "rules": "%s", "seeds": 2, "isolation": "uid", "audit": "none",
         "limits": {"patienceSeconds": 900}, "stops": {"alike": 0, "firstFailed": 0}, "parts": [
          {"name": "2B", "tests": [{"name": "TestOneClientReliable", "points": 6, "seeds": 500, "floor": 0}]},
          {"name": "2A", "tests": [{"name": "TestReliablePut", "points": 4}]}]}
        """
            .formatted(KitVersion.ofTests());
    Autograders.export("gradescope", Instructor.parse(plan), exports, 120);
    setUpGradescope(exports);
    FileTree.copy(CURRENT.mainSources().resolve("kvsrv"), host.resolve("submission/kvsrv"));
    Path lock = host.resolve("submission/kvsrv/Lock.java");
    String loop = "void acquire() { for (long i = 0; i >= 0; i = 1) {}";
    Files.writeString(
        lock, Files.readString(lock).replaceFirst("void acquire\\(\\)[^{]*\\{", loop));

    assertThat(score(host + "/run_autograder")).isEqualTo(4);
    assertThat(results().get("output").getAsString())
        .contains("Time ran out", "TestOneClientReliable");
  }

  @Test
  void fitsTheTimeLimitToTheHostAndWarnsOfAPlanThatExceedsIt(@TempDir Path exports)
      throws Exception {
    JsonObject plan =
        Instructor.parse(Autograders.plan().toString().replace("\"seeds\":1", "\"seeds\":9000"));

    assertThat(Autograders.export("prairielearn", plan, exports, 1200))
        .contains("at most 600 s", "a correct solution may run out of time");
    assertThat(exports.resolve("prairielearn/tests/grade.sh")).content().contains("seconds=600 ");
    assertThat(Files.readAllLines(exports.resolve(".gitignore")))
        .containsExactly("/key", "/prairielearn", "/prairielearn.zip");
  }

  private void setUpGradescope(Path exports) throws Exception {
    Zips.extract(exports.resolve("gradescope.zip"), host.resolve("source"));
    Files.copy(host.resolve("source/run_autograder"), host.resolve("run_autograder"));
    run(host + "/source/setup.sh");
  }

  /** Returns where the upload goes. */
  private Path setUpPrairieLearn() throws IOException {
    FileTree.copy(Autograders.exports().resolve("prairielearn/tests"), host.resolve("tests"));
    return FileTree.withParents(host.resolve("student/lab4 (1).zip"));
  }

  private double score(String command) throws Exception {
    run(command);
    return results().get("score").getAsDouble();
  }

  private JsonObject results() throws IOException {
    return Instructor.parse(Files.readString(host.resolve("results/results.json")));
  }

  /** Runs a command in a clean environment, as a host does, and returns its output. */
  private String run(String command) throws Exception {
    Path output = host.resolve("output");
    ProcessBuilder builder =
        ChildProcess.of(List.of("/bin/sh", "-c", command))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                "JAVA_HOME", System.getProperty("java.home"),
                "AUTOGRADER", host.toString(),
                "GRADE", host.toString()));
    int status = builder.start().waitFor();
    assertThat(status).as(Files.readString(output)).isZero();
    return Files.readString(output);
  }
}
