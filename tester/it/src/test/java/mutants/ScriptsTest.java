package mutants;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.MoreOf;
import labkit.Sampled;
import labkit.engine.Machine;
import labkit.engine.Runner;
import labkit.events.MessageDetail;
import labkit.execution.Failure;
import labkit.grader.grades.TestList;
import labkit.runner.ShellCommand;
import labkit.script.ScriptCommand;
import labkit.script.ScriptFile;
import labkit.simulator.choices.InjectionList;
import labkit.verdict.ReplayLine;
import labkit.verdict.WantedFiles;
import labkit.verdict.WantedFiles.TimelinePolicy;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.Minimization;
import org.apache.commons.text.CaseUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Correct solutions pass the bundled scripts, and each script catches its target mutant on the
 * first seed.
 */
class ScriptsTest {

  private static final Path SCRIPTS = Path.of("scripts");

  /** A script, and the title of the mutant that it is meant to catch. */
  record ScriptTarget(String script, String mutant) {

    String folder() {
      return script.substring(0, script.indexOf('/'));
    }

    String testNamePrefix() {
      String name = script.substring(script.indexOf('/') + 1);
      return "TestScript" + CaseUtils.toCamelCase(name, true, '-');
    }
  }

  private static final List<ScriptTarget> TARGETS =
      List.of(
          new ScriptTarget("kvsrv/lock-in-doubt", "lock-waits-for-itself"),
          new ScriptTarget("kvsrv/lost-reply", "resend-is-ok"),
          new ScriptTarget("kvsrv/released-in-doubt", "release-until-ok"),
          new ScriptTarget("raft/below-snapshot", "acknowledged-below-snapshot"),
          new ScriptTarget("raft/figure-8", "old-term-committed"),
          new ScriptTarget("raft/figure-7", "previous-term-unchecked"),
          new ScriptTarget("raft/forgotten-vote", "vote-not-persisted"),
          new ScriptTarget("raft/installed-snapshot", "installed-not-saved"),
          new ScriptTarget("raft/late-snapshot", "snapshot-goes-back"),
          new ScriptTarget("raft/late-answer", "snapshot-counts-for-the-newest"),
          new ScriptTarget("raft/late-vote", "old-votes"),
          new ScriptTarget("raft/minority", "committed-by-a-minority"),
          new ScriptTarget("raft/old-answer", "reply-of-an-earlier-leadership"),
          new ScriptTarget("raft/old-entries", "log-always-truncated"),
          new ScriptTarget("raft/old-leader", "conflicts-kept"),
          new ScriptTarget("raft/refused-first", "vote-saved-only-with-term"),
          new ScriptTarget("raft/deposed-snapshot", "stale-snapshot-deposes"),
          new ScriptTarget("raft/second-try", "candidate-asks-late"),
          new ScriptTarget("raft/shorter-log", "vote-for-shorter-log"),
          new ScriptTarget("raft/split-vote", "candidate-tries-once"),
          new ScriptTarget("raft/vote-and-snapshot", "vote-lost-with-a-snapshot"),
          new ScriptTarget("rsm/lost-office", "nobody-watches"),
          new ScriptTarget("rsm/overwritten", "reply-by-index"),
          new ScriptTarget("rsm/skipped-index", "waiter-lost-in-snapshot"),
          new ScriptTarget("kvraft/stale-read", "local-get"),
          new ScriptTarget("kvraft/paused-leader", "lease-too-long"),
          new ScriptTarget("kvraft/duplicate-put", "retry-not-maybe"),
          new ScriptTarget("kvraft/lagging-replica", "restore-keeps-values"),
          new ScriptTarget("kvraft/lost-leadership", "reply-by-index"),
          new ScriptTarget("kvraft/restart-from-snapshot", "versions-not-in-snapshot"),
          new ScriptTarget("kvraft/two-writers", "version-not-compared"),
          new ScriptTarget("shardkv/cut-off-leader", "install-answered-too-early"),
          new ScriptTarget("shardkv/frozen-shard", "frozen-takes-puts"),
          new ScriptTarget("shardkv/missed-move", "restore-keeps-shards"),
          new ScriptTarget("shardkv/stopped-controller", "unfinished-change-left"));

  /** These scripts are for teaching, and are not tests. */
  private static final List<String> LECTURES =
      List.of(
          "raft/figure-8e",
          "rsm/why-check-the-entry",
          "kvraft/why-errmaybe",
          "kvraft/why-log-a-get");

  static Stream<ScriptTarget> targets() {
    return TARGETS.stream();
  }

  @Test
  void everyScriptTargetsAMutantOrIsALecture() throws IOException {
    try (Stream<Path> files = Files.walk(SCRIPTS)) {
      assertThat(
              files
                  .filter(ScriptFile::isNamedLikeScript)
                  .map(file -> SCRIPTS.relativize(file).toString()))
          .containsExactlyInAnyOrderElementsOf(
              Stream.concat(targets().map(ScriptTarget::script), LECTURES.stream())
                  .map(script -> script + ".play")
                  .toList());
    }
  }

  @Test
  void everyScriptHasATest() throws IOException {
    TestList tests = TestList.read(CURRENT);
    List<String> names =
        tests.parts().stream().flatMap(part -> tests.tests(part).stream()).toList();
    assertThat(TARGETS)
        .allSatisfy(
            target -> assertThat(names).anyMatch(name -> name.startsWith(target.testNamePrefix())));
  }

  @ParameterizedTest
  @MethodSource("targets")
  @Sampled("figure-8,")
  void catchesItsMutant(ScriptTarget target) throws Exception {
    Path classes = Catalog.mutant(target.mutant).compile();
    ScriptFile script = ScriptFile.of(SCRIPTS.resolve(target.script + ".play"));
    try (SimulationWorker process =
        SimulationWorker.forScripts(Optional.of(classes), target.folder(), InjectionList.NONE)) {
      assertThat(process.run(script, 1).isFailure()).isTrue();
    }
  }

  /** The script generated from a failed test fails in the same way, and passes on the reference. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "conflicts-kept",
        "half-is-a-majority",
        "refusal-without-backup",
        "entries-not-persisted",
        "local-get",
        "snapshot-forgotten"
      })
  @Sampled("conflicts-kept")
  void generatedScriptReproducesTheFailure(String title, @TempDir Path folder) throws Exception {
    PatchedSolution mutant = Catalog.mutant(title);
    Detector detector = mutant.detector();
    Optional<Path> classes = Optional.of(mutant.compile());
    WantedFiles files =
        new WantedFiles(
            TimelinePolicy.FAILED, folder.resolve("run.html").toString(), MessageDetail.SHORT);
    WorkerSetup setup =
        SimulationWorker.forReports(
            detector.lab().testClassOf(detector.test()), Minimization.IF_CHEAP, files);
    ReplayLine replay =
        new ReplayLine("make", List.of(), List.of(), null, "", new ScriptCommand("make", "", ""));
    String labPackage = detector.lab().testPackage();

    try (var test = new SimulationWorker(Runner.alone(Machine.LOCAL), classes, setup);
        var onMutant = SimulationWorker.forScripts(classes, labPackage, InjectionList.NONE);
        var onReference =
            SimulationWorker.forScripts(Optional.empty(), labPackage, InjectionList.NONE)) {
      Failure failure = test.run(detector.test(), detector.seed(), replay).requireFailure();
      ScriptFile script = ScriptFile.of(folder.resolve("run" + ScriptFile.EXTENSION));

      assertThat(onMutant.run(script, 1).requireFailure().groupingKey())
          .isEqualTo(failure.groupingKey());
      assertThat(onReference.run(script, 1).failure()).isNull();
    }
  }

  /**
   * Designs 2, 5 and 6 do not use the paper's names for RPCs and fields. Design 7 sends each vote
   * as a message of its own, so there is no reply for late-vote.play to hold.
   */
  @Test
  @Tag("long")
  void scriptsThatNameMessagesApplyWhateverTheSolutionCallsThem() throws Exception {
    ShellCommand.Result output =
        ShellCommand.run(
            "make SOLUTION=src/test/fixtures/drawn J=1 SEEDS=1-7"
                + " RUN='-run Script(LateVote|OldEntries|LateSnapshot)' raft1");
    assertThat(output.text())
        .containsPattern("OldEntries3C +7 seeds +7 passed")
        .containsPattern("LateSnapshot3D +7 seeds +7 passed")
        .containsPattern("LateVote3C +7 seeds +6 passed +1 skipped.*\n.*seed 7: ");
  }

  @Test
  @Tag("long")
  void aSolutionThatMakesNoProgressFailsInsteadOfBeingSkipped(@TempDir Path folder)
      throws Exception {
    SolutionSources.compile(CURRENT.skeletons().resolve("raft"), folder);
    ScriptFile script = ScriptFile.of(SCRIPTS.resolve("raft/minority.play"));

    try (SimulationWorker process =
        SimulationWorker.forScripts(
            Optional.of(folder.resolve("classes")), "raft", InjectionList.NONE)) {
      assertThat(process.run(script, 1).requireFailure().reason())
          .contains("minority.play:6: elect S0");
    }
  }

  static Stream<String> folders() {
    return targets().map(ScriptTarget::folder).distinct();
  }

  /** {@code make more-seeds} and {@code make designs} run the scripts' tests on other solutions. */
  @ParameterizedTest
  @MethodSource("folders")
  @MoreOf("catchesItsMutant")
  void theReferencePasses(String folder) throws Exception {
    Lab lab =
        Lab.all(CURRENT).stream()
            .filter(each -> each.testPackage().equals(folder))
            .findFirst()
            .orElseThrow();
    ShellCommand.Result output =
        ShellCommand.run("make J=1 SCRIPT=scripts/%s SEEDS=1-2 %s".formatted(folder, lab.name()));

    assertThat(output.status()).as(output.text()).isZero();
  }
}
