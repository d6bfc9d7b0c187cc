package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import labkit.MoreOf;
import labkit.Sampled;
import mutants.PatchedSolution;
import mutants.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code FIELD=} on the command line. The kit shows a history only if the recorded run has the same
 * hash as the unrecorded one, so each of these tests checks that too.
 */
@Tag("long")
class FieldHistoryTest {

  private static final String EXPECTATION = "//: ";
  private static final Pattern CHANGE =
      Pattern.compile("change \\d+: \\w+\\.(?!ticks)(.*) {2}\\[at [\\w ]+\\(Sample.java:(\\d+)\\)");

  @TempDir Path solution;
  @TempDir Path output;

  private ShellCommand.Result run(String arguments) throws Exception {
    return ShellCommand.run(
        "./lab SIM=1 SEED=1 VIS_FILE=%s/run.html %s".formatted(output, arguments));
  }

  private String log() throws IOException {
    return Files.readString(output.resolve("run.log"));
  }

  private void edit(String file, String regex, String replacement) throws IOException {
    String source = Files.readString(solution.resolve(file));
    assertThat(source).containsPattern(regex);
    Files.writeString(solution.resolve(file), source.replaceFirst(regex, replacement));
  }

  /** Runs a Lab 2 server that calls one of the sample's methods when it starts. */
  private String runSample(String method, String variables) throws Exception {
    SolutionSources.writePackages(solution, "kvsrv");
    try (InputStream in = FieldHistoryTest.class.getResourceAsStream("Sample.java.txt")) {
      Files.copy(Objects.requireNonNull(in), solution.resolve("kvsrv/Sample.java"));
    }
    edit(
        "kvsrv/KvServer.java",
        "implements KvHandlers \\{",
        "$0 { try { new Sample().%s(); } catch (Exception e) { throw new Error(e); } }"
            .formatted(method));
    ShellCommand.Result result =
        run("SOLUTION=%s %s kvsrv1 -run TestReliablePut".formatted(solution, variables));
    assertThat(result.status()).as(result.text()).isZero();
    return result.text();
  }

  @ParameterizedTest
  @ValueSource(strings = {"RACE=1", "RACE=0"})
  @Sampled("RACE=1")
  void listsEachKindOfChangeAtItsLineWithoutRunningTheSolutionsCode(String variables)
      throws Exception {
    String printed = runSample("change", "FIELD=Sample.all,early,votes " + variables);
    List<String> source = Files.readAllLines(solution.resolve("kvsrv/Sample.java"), UTF_8);
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < source.size(); i++) {
      int comment = source.get(i).indexOf(EXPECTATION);
      if (comment >= 0) {
        expected.add((i + 1) + " " + source.get(i).substring(comment + EXPECTATION.length()));
      }
    }
    assertThat(CHANGE.matcher(log()).results().map(it -> it.group(2) + " " + it.group(1)))
        .as(printed)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(expected);
    assertThat(log().lines().filter(line -> line.matches(".*Sample.ticks: .*at tick\\(.*")))
        .hasSize(400)
        .noneMatch(line -> line.contains("set earlier"));
    assertThat(printed).containsPattern("recording stopped at .* more than a million values");
  }

  @Test
  @MoreOf("RecordingLimitsTest.aBusyFieldDoesNotCrowdOutAQuietOne")
  void aBusyFieldReachesTheLimitsWithoutCrowdingOutAQuietOne() throws Exception {
    assertThat(runSample("spin", "FIELD=count,text"))
        .contains("recording stopped at", "oldest changes to Sample.count\n", "null -> \"rare\"");
  }

  @Test
  @MoreOf("listsEachKindOfChangeAtItsLineWithoutRunningTheSolutionsCode")
  void showsAConstructorReplacingTheRestoredMap() throws Exception {
    SolutionSources.writePackages(solution, "raft", "rsm", "kvraft");
    edit("kvraft/KvServer.java", "final (Map<String, Versioned> values =)", "$1");
    edit("kvraft/KvServer.java", "rsm = new Rsm.*;", "$0 values = new TreeMap<>();");
    String printed =
        run("SOLUTION=%s FIELD=S2.values kvraft1 -run TestSnapshotRecover4C".formatted(solution))
            .text();
    assertThat(printed).containsSubsequence("S2   restarts", "]} -> {}", "at new KvServer(");
    assertThat(log()).contains("[at restore(").doesNotContainPattern(" S[013] .* change \\d+:");
  }

  @ParameterizedTest
  @CsvSource({
    "kvraft1 -run TestSnapshotRPC4C",
    "SOLUTION=src/test/fixtures/monitors raft1 -run TestPersist13C",
    "SOLUTION=src/test/fixtures/executors raft1 -run TestPersist13C",
    "production -run TestTransfer6B"
  })
  @Sampled("production")
  void namesTheRpcBehindACommitInEveryStyleAndLeavesEveryEventAsItWas(String arguments)
      throws Exception {
    String command = "RACE=1 VIS_ENABLE=always " + arguments;
    run(command);
    List<String> plain = events();

    ShellCommand.Result result = run(command + " FIELD=all");

    assertThat(result.status()).as(result.text()).isZero();
    assertThat(log().lines().filter(line -> line.matches(".*\\.(commit|match)Index\\b.*")))
        .anyMatch(line -> line.contains("handling appendEntries #"))
        .anyMatch(line -> line.contains("reply to appendEntries #"));
    assertThat(log()).contains(" change 1: ");
    assertThat(events()).isNotEmpty().isEqualTo(plain);
  }

  private List<String> events() throws IOException {
    return log().lines().filter(line -> !line.matches("#.*|.* change \\d+: .*")).toList();
  }

  @Test
  void listsTheBlamedServersChangesButNothingOfAPrecompiledRaft() throws Exception {
    Path classes = PatchedSolution.ofReference("provided", List.of()).compileIn(output);
    String jar = output.resolve("raft.jar").toString();
    ToolProvider.findFirst("jar")
        .orElseThrow()
        .run(System.out, System.err, "cf", jar, "-C", classes.toString(), "raft");
    SolutionSources.writePackages(solution, "rsm");
    edit("rsm/Rsm.java", "raft.snapshot\\(index,", "raft.snapshot(index - 1,");
    String command = "RAFT=%s SOLUTION=%s rsm1 -run TestSnapshot4C FIELD=".formatted(jar, solution);

    assertThat(run(command + "all,raft").text())
        .containsPattern(
            "(?s)first wrong: (\\S+) s Rsm on (S\\d).* \\1s ---- [^\\n]*\\n +\\S+ \\2 +change (\\d+):");
    assertThat(log()).contains("last calls between the layers");
    assertThat(log().lines().filter(line -> line.matches(".* change \\d+: .*")))
        .anyMatch(line -> line.contains("Rsm.raft: null -> (precompiled)"))
        .noneMatch(line -> line.matches(".*(Raft\\.java|commitIndex|Log\\.).*"));

    ShellCommand.Result refused = run(command + "commitIndex");
    assertThat(refused.text()).contains("has no field commitIndex").doesNotContain("Raft.");
    assertThat(refused.status()).isEqualTo(2);
  }

  @Test
  void suggestsNamesForAnUnknownField() throws Exception {
    ShellCommand.Result result = run("FIELD=S0.comitindex raft1");
    assertThat(result.text()).contains("try Raft.commitIndex").doesNotContain("=== RUN");
    assertThat(result.status()).isEqualTo(2);
  }
}
