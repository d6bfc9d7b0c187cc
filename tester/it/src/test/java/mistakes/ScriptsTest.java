package mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.grader.marks.TestList;
import labkit.runner.TypedCommand;
import labkit.runner.workers.ChoiceList;
import labkit.runner.workers.TaskResult;
import labkit.script.ScriptFile;
import org.apache.commons.text.CaseUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import released.Release;

/**
 * The scripts that come with the kit: correct solutions pass them, and each fails in its first run
 * on the mistake that it is about.
 */
class ScriptsTest {

  private static final Path SCRIPTS = Path.of("scripts");

  /** A script and the title of its mistake. */
  record About(String script, String mistake) {

    /** How the name of its test begins. */
    String test() {
      String name = script.substring(script.indexOf('/') + 1);
      return "TestScript" + CaseUtils.toCamelCase(name, true, '-');
    }
  }

  private static final List<About> MISTAKES =
      List.of(
          new About("kvsrv/lock-in-doubt", "lock-waits-for-itself"),
          new About("kvsrv/lost-reply", "resend-is-ok"),
          new About("kvsrv/released-in-doubt", "release-until-ok"),
          new About("raft/figure-8", "old-term-committed"),
          new About("raft/figure-7", "previous-term-unchecked"),
          new About("raft/forgotten-vote", "vote-not-persisted"),
          new About("raft/installed-snapshot", "installed-not-saved"),
          new About("raft/late-snapshot", "snapshot-goes-back"),
          new About("raft/late-answer", "snapshot-counts-for-the-newest"),
          new About("raft/late-vote", "old-votes"),
          new About("raft/minority", "committed-by-a-minority"),
          new About("raft/old-answer", "reply-of-an-earlier-leadership"),
          new About("raft/old-entries", "log-always-truncated"),
          new About("raft/old-leader", "conflicts-kept"),
          new About("raft/second-try", "candidate-asks-late"),
          new About("raft/shorter-log", "vote-for-shorter-log"),
          new About("raft/split-vote", "candidate-tries-once"),
          new About("raft/vote-and-snapshot", "vote-lost-with-a-snapshot"),
          new About("rsm/lost-office", "nobody-watches"),
          new About("rsm/overwritten", "reply-by-index"),
          new About("kvraft/stale-read", "local-get"),
          new About("kvraft/paused-leader", "lease-too-long"),
          new About("kvraft/duplicate-put", "retry-not-maybe"),
          new About("kvraft/lost-leadership", "reply-by-index"),
          new About("kvraft/restart-from-snapshot", "versions-not-in-snapshot"),
          new About("kvraft/two-writers", "version-not-compared"),
          new About("shardkv/cut-off-leader", "install-answered-too-early"),
          new About("shardkv/frozen-shard", "frozen-takes-puts"),
          new About("shardkv/stopped-controller", "unfinished-change-left"));

  static Stream<About> mistakes() {
    return MISTAKES.stream();
  }

  @Test
  void eachIsAboutAMistake() throws IOException {
    try (Stream<Path> files = Files.walk(SCRIPTS)) {
      assertThat(
              files.filter(Files::isRegularFile).map(file -> SCRIPTS.relativize(file).toString()))
          .containsExactlyInAnyOrderElementsOf(
              mistakes().map(about -> about.script + ".play").toList());
    }
  }

  @Test
  void eachIsATest() throws IOException {
    TestList tests = TestList.read();
    List<String> names =
        tests.parts().stream().flatMap(part -> tests.tests(part).stream()).toList();
    assertThat(MISTAKES)
        .allSatisfy(about -> assertThat(names).anyMatch(name -> name.startsWith(about.test())));
  }

  /** The packages of the labs that have scripts, which are also the folders of these. */
  static List<String> packages() throws IOException {
    return Lab.all().stream()
        .map(Lab::testPackage)
        .distinct()
        .filter(folder -> Files.isDirectory(SCRIPTS.resolve(folder)))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("packages")
  @Tag("long")
  void theReferencePasses(String lab) throws Exception {
    try (TestProcess process = TestProcess.ofScripts(Optional.empty(), lab, "")) {
      List<TaskResult> results = new ArrayList<>();
      for (ScriptFile script : ScriptFile.find(SCRIPTS.resolve(lab), lab)) {
        for (int seed = 1; seed <= 3; seed++) {
          results.add(process.run(script, seed));
        }
      }
      assertThat(results).isNotEmpty().noneMatch(TaskResult::isFailure);
    }
  }

  // The other scripts are as slow, so only the long test has them.
  @Test
  void oneFindsItsMistake() throws Exception {
    findsItsMistake(new About("raft/figure-8", "old-term-committed"));
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("mistakes")
  void findsItsMistake(About about) throws Exception {
    String lab = about.script.substring(0, about.script.indexOf('/'));
    Path classes = Catalogue.mistake(about.mistake).compile();
    ScriptFile script = ScriptFile.of(SCRIPTS.resolve(about.script + ".play"));
    try (TestProcess process = TestProcess.ofScripts(Optional.of(classes), lab, ChoiceList.NONE)) {
      assertThat(process.run(script, 1).isFailure()).isTrue();
    }
  }

  /** What a test has done is a script that fails in the same way, and passes once it is mended. */
  @Test
  @Tag("long")
  void theScriptOfAFailureShowsItsMistake() throws Exception {
    showsItsMistake("conflicts-kept");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "half-is-a-majority",
        "refusal-without-backup",
        "entries-not-persisted",
        "local-get",
        "snapshot-forgotten"
      })
  void showsItsMistake(String mistake) throws Exception {
    FailureScript script = FailureScript.of(Catalogue.mistake(mistake));
    assertThat(script.isSame()).as("%s, %s", script.failure(), script.again()).isTrue();
    assertThat(script.inReference()).isEmpty();
  }

  /** A quarter of the drawn designs name neither RPCs nor fields as the paper does. */
  @Test
  @Tag("long")
  void scriptsThatNameMessagesApplyWhateverTheSolutionCallsThem() throws Exception {
    TypedCommand.Printed said =
        TypedCommand.run(
            "make SOLUTION=src/test/fixtures/drawn SEEDS=1-20"
                + " RUN='-run Script(LateVote|OldEntries|LateSnapshot)' raft1");
    assertThat(said.text().lines().filter(line -> line.contains("20 seeds  20 passed")))
        .as(said.text())
        .hasSize(3);
  }

  @Test
  @Tag("long")
  void aSolutionThatMakesNoProgressFailsInsteadOfBeingSkipped() throws Exception {
    TypedCommand.Printed said =
        TypedCommand.run("make SOLUTION=src/skeleton/java SCRIPT=minority raft1");
    assertThat(said.status()).isNotZero();
    assertThat(said.text())
        .contains("minority.play:6: elect S0", "--- FAIL")
        .doesNotContain("SKIP");
  }

  static Stream<Path> solutions() {
    return Stream.concat(
        Stream.of(Base.REFERENCE, Base.MONITORS, Base.EXECUTORS).map(Base::root),
        Release.all().map(release -> release.file("java")));
  }

  /** A few seeds are enough here: {@code make designs} varies timing far more than seeds do. */
  @Tag("long")
  @ParameterizedTest
  @MethodSource("solutions")
  void otherSolutionsPass(Path solution) throws Exception {
    for (String lab : packages()) {
      if (Files.exists(solution.resolve(lab))) {
        Lab first =
            Lab.all().stream().filter(it -> it.testPackage().equals(lab)).findFirst().orElseThrow();
        TypedCommand.Printed said =
            TypedCommand.run(
                "make SOLUTION=%s SCRIPT=scripts/%s SEEDS=1-5 %s"
                    .formatted(solution, lab, first.name()));
        assertThat(said.status()).as(said.text()).isZero();
      }
    }
  }
}
