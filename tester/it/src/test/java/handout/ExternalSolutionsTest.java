package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.spi.ToolProvider;
import labkit.Sampled;
import labkit.runner.ShellCommand;
import mutants.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs make on solutions outside src/main/java, with SOLUTION, RAFT and LIBS. */
@Tag("long")
@Tag("concurrent")
class ExternalSolutionsTest {

  private static final String ELECTION = "SIM=1 SEED=1 RUN='-run TestInitialElection3A' raft1";

  private static final String ELECTION_WITHOUT_REPORT =
      "SEEDS=1-1 RUN='-run TestInitialElection3A' raft1";

  private static final HandoutCopy HANDOUT = HandoutCopy.shared().copy("solutions").withJvmCaches();

  // ---- Hostile solutions and variables

  @ParameterizedTest
  @CsvSource({
    "SOLUTION='$(shell touch pwned)'",
    "RAFT='a\";touch pwned;\"`touch pwned`'",
    "LIBS='$(touch pwned).jar'",
  })
  void neverExecutesVariableValues(String argument) {
    HandoutCopy.Output output = HANDOUT.run("make " + argument + " raft1");
    assertThat(output.status()).isEqualTo(2);
    assertThat(output.out()).isEmpty();
    // Whichever test runs first may also have to build the kit.
    assertThat(output.err().lines())
        .filteredOn(line -> !line.startsWith("make") && !line.startsWith("Building the kit"))
        .hasSize(1);
    assertThat(HANDOUT.folder().resolve("pwned")).doesNotExist();
  }

  @Test
  void neverExecutesFileNames() throws IOException {
    Path solution = writeReference("hostile");
    String name = "$(shell touch pwned) $(touch pwned) `touch pwned` ';touch pwned;'\n.java";
    Files.writeString(solution.resolve("raft").resolve(name), "");
    HandoutCopy.Output output = run(solution, "", ELECTION);
    assertThat(output.status()).isEqualTo(2);
    assertThat(output.out()).isEmpty();
    assertThat(output.err()).contains("target/hostile/raft/$(shell touch pwned)");
    assertThat(HANDOUT.folder().resolve("pwned")).doesNotExist();
  }

  @Test
  void refusesByDeclarationRatherThanFileName() throws IOException {
    Map<String, String> reasons =
        Map.of(
            "package labkit; class Mine {}", "labkit",
            "package raft; class RaftTest {}", "RaftTest",
            "package raft; class Persister {}", "Persister",
            "package raft; import lombok.Data; class Four {}", "Lombok");
    Path solution = writeReference("declares");
    for (String text : reasons.keySet()) {
      Path file = solution.resolve("raft/Mine" + text.length() + ".java");
      assertThat(file).doesNotExist();
      Files.writeString(file, text);
    }
    HandoutCopy.Output output = run(solution, "", ELECTION);
    assertThat(output.status()).isEqualTo(2);
    assertThat(output.out()).isEmpty();
    reasons.forEach((text, reason) ->
        assertThat(output.err())
            .containsPattern("raft/Mine" + text.length() + ".java:1: error: refused: .*" + reason));
  }

  // ---- Concurrent runs

  /** Each round edits the solution, so that it is compiled again. */
  @ParameterizedTest
  @ValueSource(strings = {"first", "second", "third"})
  @Sampled("first")
  void concurrentRunsEachTestTheirOwnSolution(String round) throws IOException {
    Path right = writeReference("right");
    Path wrong = Path.of("src/main/java"); // the skeletons
    Files.writeString(
        right.resolve("raft/Edited.java"), "package raft; class Edited { int " + round + "; }");
    List<CompletableFuture<HandoutCopy.Output>> runs = new ArrayList<>();
    for (Path solution : List.of(right, wrong)) {
      runs.add(CompletableFuture.supplyAsync(() -> run(solution, "", ELECTION_WITHOUT_REPORT)));
    }
    assertThat(runs.getFirst().join().out()).contains("PASS");
    assertThat(runs.getLast().join().out()).contains("FAIL");
  }

  // ---- Libraries

  @Test
  void aLibraryIsSimulatedAndNamedInTheReplayAndOneOfTheKitsGetsANote() throws IOException {
    Path folder = Files.createDirectories(HANDOUT.folder().resolve("target/library"));
    Path source = folder.resolve("Pause.java");
    Files.writeString(
        source,
        """
        package pauses;

        public class Pause {
          public static void of(long ms) throws InterruptedException {
            long start = System.nanoTime();
            Thread.sleep(ms);
            if (Math.abs(System.nanoTime() - start - ms * 1_000_000) > 100_000) {
              throw new IllegalStateException("this is real time");
            }
          }
        }
        """);
    runTool("javac", "-d", folder.toString(), source.toString());
    runTool("jar", "--create", "--file", folder + "/pauses.jar", "-C", folder.toString(), "pauses");

    Path solution = writeReference("paused");
    edit(solution.resolve("raft/Ticker.java"), "Thread.sleep(TICK_MS)", "pauses.Pause.of(TICK_MS)");
    Files.writeString(
        solution.resolve("raft/Mine.java"),
        "package raft; import com.google.gson.Gson; class Mine {}");
    String libs = "LIBS=target/library/pauses.jar ";
    HandoutCopy.Output output = run(solution, libs, ELECTION);
    assertThat(output.out()).contains("PASS");
    assertThat(output.err().lines())
        .filteredOn(line -> line.matches("note: .* com.google.gson.Gson .*"))
        .hasSize(1);
    assertThat(run(solution, libs, "J=1 SEEDS=1-2 RUN='-run TestInitialElection3A' raft1").out())
        .contains("PASS"); // a sweep, which uses worker processes

    edit(solution.resolve("raft/Ticker.java"), "elapsedTicks++;", "");
    assertThat(run(solution, libs, ELECTION).out())
        .anyMatch(line ->
            line.endsWith(
                "replay: make SIM=1 SEED=1 RUN=\"-run '^TestInitialElection3A$'\""
                    + " SOLUTION=target/paused LIBS=target/library/pauses.jar raft1"));
  }

  @Test
  void treatsAJarInLibAsALibrary() throws IOException {
    HandoutCopy own = HandoutCopy.shared().copy("dependency").withJvmCaches();
    Files.copy(Path.of("target/hooks.jar"), own.folder().resolve("lib/mine.jar"));
    assertThat(own.run("./lab class-path raft1").out())
        .singleElement()
        .asString()
        .endsWith(":lib/mine.jar");
  }

  // ---- RAFT=

  @Test
  void aGivenRaftMayUseItsOwnPackages() throws IOException {
    Path other = writeReference("helped");
    Files.createDirectories(other.resolve("pauses"));
    Files.writeString(
        other.resolve("pauses/Tick.java"),
        "package pauses; public class Tick { public static final int MS = 10; }");
    edit(
        other.resolve("raft/Ticker.java"), "Thread.sleep(TICK_MS)", "Thread.sleep(pauses.Tick.MS)");
    assertThat(HANDOUT.run("make RAFT=target/helped " + ELECTION).out()).contains("PASS");
  }

  // ---- Exit status

  @ParameterizedTest
  @CsvSource({
    "SOLUTION=target/status SIM=1 RUN='-run TestInitialElection3A', 0",
    "SIM=1 RUN='-run TestInitialElection3A', 1",
    "RUN=-nonsense, 2",
    "SOLUTION=none, 2",
    "SOLUTION=docs, 2",
  })
  @Sampled("3A.?, 1|nonsense")
  void theLabScriptPreservesTheExitStatus(String variables, int status) throws IOException {
    writeReference("status");
    assertThat(HANDOUT.run("./lab " + variables + " raft1").status()).isEqualTo(status);
  }

  @Test
  void theLabScriptExitsWith130OnCtrlC() throws IOException {
    writeReference("stopped");
    // With -m the job gets its own process group, so the signal reaches all of it, as Ctrl-C would.
    String script =
        """
        set -m
        ./lab SOLUTION=target/stopped SIM= RUN='-run TestBackup3B -count 5' raft1 >out &
        until grep -q '=== RUN' out || ! kill -0 $!; do sleep 0.1; done
        kill -INT -$!
        wait $!
        """;
    Files.writeString(HANDOUT.folder().resolve("target/stop"), script);
    String prefix = String.join(" ", ShellCommand.restoreSigintPrefix());
    assertThat(HANDOUT.run(prefix + " bash target/stop").status()).isEqualTo(130);
  }

  // ---- Helpers

  private static Path writeReference(String name) throws IOException {
    Path folder = HANDOUT.folder().resolve("target").resolve(name);
    SolutionSources.writeReference(folder);
    return folder;
  }

  private static HandoutCopy.Output run(Path solution, String variables, String rest) {
    Path relative =
        solution.startsWith(HANDOUT.folder()) ? HANDOUT.folder().relativize(solution) : solution;
    return HANDOUT.run("make SOLUTION=" + relative + " " + variables + rest);
  }

  private static void edit(Path file, String from, String to) throws IOException {
    String text = Files.readString(file);
    assertThat(text).contains(from);
    Files.writeString(file, text.replace(from, to));
  }

  private static void runTool(String name, String... arguments) {
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }
}
