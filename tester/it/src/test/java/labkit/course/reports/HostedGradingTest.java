package labkit.course.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import labkit.FileTree;
import labkit.course.GradeCommand;
import labkit.grader.grades.Isolation;
import labkit.grader.sandbox.Sandboxes;
import labkit.packaging.Archive;
import labkit.runner.ChildProcess;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds each export and grades with it the way its host would: the same file layout and commands,
 * in a clean environment that has only a JDK.
 */
@Tag("long")
class HostedGradingTest {

  private static final String PLAN =
      """
      {"name": "hosted", "seeds": 1, "isolation": "uid", "audit": "none", "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 4}]},
        {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 6}]}]}
      """;

  private static final Path SOLUTION = Path.of("src", "main", "java");
  private static final Path SKELETON = Path.of("src", "skeleton", "java");

  @TempDir private Path folder;
  private String warnings = ""; // of the latest export

  @BeforeEach
  void requireRoot() throws IOException {
    Sandboxes.openOrSkip(Isolation.UID).close();
  }

  private Path export(String host) throws Exception {
    return export(host, PLAN, 600);
  }

  private Path export(String host, String planText, int seconds) throws Exception {
    Path plan = Files.writeString(folder.resolve("plan.json"), planText);
    Path export = folder.resolve("export");
    String key = folder.resolve("key").toString();
    GradeCommand.Output output =
        GradeCommand.runInProcess(
            "export-autograder",
            host,
            export.toString(),
            "--plan",
            plan.toString(),
            "--key",
            key,
            "--time-limit=" + seconds);
    assertThat(output.status()).as(output.err()).isZero();
    warnings = output.err();
    return export;
  }

  /** Runs a command in a clean environment, as a host does. */
  private void run(Map<String, String> environment, String command) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        ChildProcess.of(List.of("/bin/sh", "-c", command))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().clear();
    builder
        .environment()
        .put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().putAll(environment);
    int status = builder.start().waitFor();
    assertThat(status).as(Files.readString(output)).isZero();
  }

  private static JsonObject json(Path file) throws IOException {
    return JsonParser.parseString(Files.readString(file)).getAsJsonObject();
  }

  /** Setting up a host compiles every lab, so only the soak tests go on to grade. */
  @Test
  void theExportedGraderStartsWithOnlyAJdk() throws Exception {
    export("gradescope");
    Path source = folder.resolve("source");
    unzip(folder.resolve("export.zip"), source);

    run(Map.of(), "sh " + source + "/kit/build/grade --version");

    assertThat(folder.resolve("output")).content().startsWith("raft-lab-kit ");
    assertThat(source.resolve("setup.sh")).isExecutable();
    assertThat(source.resolve("run_autograder")).isExecutable();
  }

  @Test
  @Tag("soak")
  @Tag("exclusive")
  void onGradescopeALoopingSolutionKeepsItsPointsAndLearnsWhatDidNotRun() throws Exception {
    String plan =
        """
        {"name": "loop", "seeds": 2, "isolation": "uid", "audit": "none",
         "limits": {"patienceSeconds": 900}, "stops": {"alike": 0, "firstFailed": 0}, "parts": [
          {"name": "2B", "tests": [{"name": "TestOneClientReliable", "points": 6, "seeds": 500}]},
          {"name": "2A", "tests": [{"name": "TestReliablePut", "points": 4}]}]}
        """;
    export("gradescope", plan, 120);
    Path host = folder.resolve("autograder");
    Map<String, String> environment = setUpGradescope(host);
    Path lock = host.resolve("submission/kvsrv/Lock.java");
    FileTree.copy(SOLUTION.resolve("kvsrv"), host.resolve("submission/kvsrv"));
    String loop = "void acquire() { for (long i = 0; i >= 0; i = 1) {}";
    Files.writeString(
        lock, Files.readString(lock).replaceFirst("void acquire\\(\\)[^{]*\\{", loop));

    run(environment, host + "/run_autograder");

    JsonObject results = json(host.resolve("results/results.json"));
    assertThat(results.get("score").getAsDouble()).isEqualTo(4);
    assertThat(results.get("output").getAsString())
        .contains("Time ran out", "TestOneClientReliable");
  }

  @Test
  @Tag("soak")
  void gradesOnPrairieLearn() throws Exception {
    Path export = export("prairielearn");
    Path grade = folder.resolve("grade");
    FileTree.copy(export.resolve("tests"), grade.resolve("tests"));
    Map<String, String> environment = Map.of("GRADE", grade.toString());
    for (Path sources : List.of(SOLUTION, SKELETON)) {
      FileTree.delete(grade.resolve("student"));
      Archive.write(FileTree.withParents(grade.resolve("student/lab4 (1).zip")), sources, sources);
      run(environment, grade + "/tests/grade.sh");
      JsonObject results = json(grade.resolve("results/results.json"));
      assertThat(results.get("score").getAsDouble()).isEqualTo(sources.equals(SOLUTION) ? 1 : 0);
    }
  }

  @Test
  @Tag("soak")
  void gradesOnGradescope() throws Exception {
    export("gradescope");
    Path host = folder.resolve("autograder");
    Map<String, String> environment = setUpGradescope(host);

    for (Path sources : List.of(SOLUTION, SKELETON)) {
      FileTree.delete(host.resolve("submission"));
      FileTree.copy(sources, host.resolve("submission"));
      run(environment, host + "/run_autograder");

      JsonObject results = json(host.resolve("results/results.json"));
      assertThat(results.get("score").getAsDouble()).isEqualTo(sources.equals(SOLUTION) ? 10 : 0);
    }
  }

  /** Returns the environment for the host's scripts. */
  private Map<String, String> setUpGradescope(Path host) throws Exception {
    unzip(folder.resolve("export.zip"), host.resolve("source"));
    Files.copy(host.resolve("source/run_autograder"), host.resolve("run_autograder"));
    Map<String, String> environment = Map.of("AUTOGRADER", host.toString());
    run(environment, host + "/source/setup.sh");
    return environment;
  }

  @Test
  @Tag("soak")
  void fitsTheTimeLimitToTheHostAndWarnsOfAPlanThatExceedsIt() throws Exception {
    Path export = export("prairielearn", PLAN.replace("\"seeds\": 1", "\"seeds\": 9000"), 1200);

    assertThat(warnings).contains("at most 600 s", "a correct solution may run out of time");
    assertThat(export.resolve("tests/grade.sh")).content().contains("seconds=600 ");
    assertThat(Files.readAllLines(folder.resolve(".gitignore")))
        .containsExactly("/key", "/export", "/export.zip");
  }

  private static void unzip(Path zip, Path to) throws IOException {
    try (ZipFile read = ZipFile.builder().setPath(zip).get()) {
      for (ZipArchiveEntry entry : Collections.list(read.getEntries())) {
        Path file = to.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        try (InputStream in = read.getInputStream(entry)) {
          Files.copy(in, file);
        }
        assertThat(file.toFile().setExecutable((entry.getUnixMode() & 0100) != 0)).isTrue();
      }
    }
  }
}
