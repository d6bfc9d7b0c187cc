package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import jdk.jfr.consumer.RecordingFile;
import labkit.MoreOf;
import labkit.cluster.ProcessMode;
import labkit.engine.Machine;
import labkit.engine.Program;
import labkit.engine.RunRequest;
import labkit.engine.Runner;
import labkit.engine.WorkerJvm;
import labkit.execution.TestMethod;
import labkit.files.FileTree;
import labkit.verdict.ReplayLine;
import labkit.verdict.Search;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.workers.CoverageRecorder;
import labkit.workers.Worker;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Coverage, a profiler and debug logging work on a solution, and do not change its runs. */
@Tag("long")
class ToolsTest {

  /** JaCoCo inverts the backward jumps that end both loops. */
  private static final String PLANTED =
      """
      int spins = 0;
      do {
        spins++;
      } while (spins < 3000);
      while (spins-- > 0) {
        if (spins < 0) {
          spins = "never".length() + "reached".length() + "by".length() + "a test".length();
          spins++;
          throw new IllegalStateException("after " + spins);
        }
      }
      System.getLogger("rsm.Rsm").log(System.Logger.Level.DEBUG, "through {0}", "the JDK");
      System.getLogger("other.Part").log(System.Logger.Level.DEBUG, "not asked for");
      org.slf4j.LoggerFactory.getLogger(Rsm.class).debug("through {}", "SLF4J");
      """;

  @TempDir static Path folder;

  private static String variables;

  @BeforeAll
  static void plant() throws Exception {
    for (String name : List.of("raft", "rsm", "kvraft", "kvsrv", "shardkv")) {
      FileTree.copy(Path.of("src/main/java", name), folder.resolve("src").resolve(name));
    }
    Path rsm = folder.resolve("src/rsm/Rsm.java");
    String start = "public SubmitResult submit(Object req) {\n";
    Files.writeString(rsm, Files.readString(rsm).replace(start, start + PLANTED));
    Path slf4j =
        Path.of(LoggerFactory.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    variables = "SOLUTION='%s' LIBS='%s'".formatted(folder.resolve("src"), slf4j);
  }

  @Test
  void oneCommandCoversProfilesAndLogs() throws Exception {
    Path recording = folder.resolve("run.jfr");

    ShellCommand.Result result =
        ShellCommand.run(
            "make %s COVER=1 TRACE=rsm JAVA_OPTS=-XX:StartFlightRecording=filename=%s RUN='-run Basic4A' rsm1"
                .formatted(variables, recording));

    assertThat(result.status()).as(result.text()).isZero();
    assertThat(result.text())
        .containsPattern("Rsm.java:\\d+-\\d+ never ran \\| spins = \"never\"")
        .doesNotContain("never ran | throw")
        .contains("[Rsm] through the JDK", "[Rsm] through SLF4J")
        .doesNotContain("not asked for");
    assertThat(Path.of("target/coverage/rsm1/rsm/Rsm.java.html")).content().contains("a test");
    assertThat(RecordingFile.readAllEvents(recording)).isNotEmpty();
  }

  @Test
  void runsHaveTheSameHashes() throws Exception {
    assertSameHashes("rsm1", "rsm.RsmTest", test -> test.contains("Leader"));
  }

  @ParameterizedTest
  @CsvSource({
    "rsm1, rsm.RsmTest",
    "rsm1, rsm.ScriptTest",
    "raft1, raft.RaftTest",
    "kvraft1, kvraft.KvRaftTest"
  })
  @MoreOf("runsHaveTheSameHashes")
  void allRunsHaveTheSameHashes(String lab, String testClass) throws Exception {
    assertSameHashes(lab, testClass, _ -> true);
  }

  private static void assertSameHashes(String lab, String testClass, Predicate<String> tests)
      throws Exception {
    List<String> lines =
        ShellCommand.run("sh lab %s class-path %s".formatted(variables, lab))
            .text()
            .lines()
            .toList();
    Program plain =
        new Program(
            lines.getLast(), setup(testClass, Set.of()), WorkerJvm.of(WorkerJvm.Role.SWEEP));
    Path data = Files.createTempDirectory(folder, "data");
    Program observed =
        plain.with(setup(testClass, Set.of("all"))).plus(List.of(CoverageRecorder.optionFor(data)));

    assertThat(hashes(observed, tests)).isNotEmpty().isEqualTo(hashes(plain, tests));
    assertThat(data).isNotEmptyDirectory();
  }

  private static WorkerSetup setup(String testClass, Set<String> topics) {
    return new WorkerSetup(
        testClass,
        /* monitorMode= */ null,
        WorkerSetup.Tracing.FOR_VERDICTS,
        topics,
        WantedFiles.NO_FILES,
        ProcessMode.NONE,
        SimulationSetup.defaults(Duration.ofSeconds(20)),
        List.of());
  }

  private static List<String> hashes(Program program, Predicate<String> tests)
      throws IOException, Worker.NotStartedException {
    List<String> hashes = new ArrayList<>();
    try (Runner runner = Runner.alone(Machine.LOCAL)) {
      for (TestMethod test : runner.tests(program, Worker.Listener.NONE)) {
        if (tests.test(test.name())) {
          Task task = new Task(1, test.name(), 1, ReplayLine.NONE).searching(Search.UNTIL_FAILURE);
          TaskResult result =
              runner.runOnce(new RunRequest(program, task), Worker.Listener.NONE).result();
          hashes.add(
              "%s %s %s %s".formatted(test.name(), result.kind(), result.time(), result.hash()));
        }
      }
    }
    return hashes;
  }
}
