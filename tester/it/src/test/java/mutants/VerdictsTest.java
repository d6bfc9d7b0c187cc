package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.script.ScriptFile;
import labkit.verdict.TaskResult;
import labkit.verdict.TaskResult.Kind;
import labkit.verdict.WorkerSetup.Minimization;
import labkit.verdict.WorkerSetup.RaceDetection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The verdicts of checks that leave the reference's runs as they are, so that {@link RunHashesTest}
 * would not notice their removal.
 */
@Tag("long")
class VerdictsTest {

  @Test
  void theGuaranteesFailARun() {
    Path classes = Catalog.mutant("index-read-after-unlock").compile();

    assertThat(run(classes, "raft.TortureTest", "TestTortureStarts3B").kind())
        .isEqualTo(Kind.FAILED);
  }

  @Test
  void scriptsAimAtAPartlyRenamedRpc() {
    Optional<Path> classes =
        Optional.of(
            PatchedSolution.ofReference(
                    "put-renamed",
                    List.of(
                        new Patch("kvraft/Clerk.java", "\"KvServer.put\"", "\"KvServer.store\""),
                        new Patch(
                            "kvraft/KvServer.java",
                            "public PutReply put(PutArgs args) {",
                            "public PutReply put(PutArgs args) { return store(args); }\n"
                                + "public PutReply store(PutArgs args) {")))
                .compile());
    ScriptFile script =
        new ScriptFile(
            "lost-reply",
            """
            servers 3
            skip if unreachable
            elect S0
            get C0 k
            expect C0 got ErrNoKey within 30
            lose reply to put from C0 to S0
            put C0 k a 0
            expect C0 got OK or ErrMaybe within 30
            """);

    try (SimulationWorker worker = new SimulationWorker(classes, "kvraft.ScriptTest")) {
      assertThat(worker.run(script, 1).kind()).isEqualTo(Kind.PASSED);
    }
  }

  @Test
  void aJoinWithoutEffectFailsAtOnce() {
    Path classes =
        PatchedSolution.ofReference(
                "changes-nothing",
                List.of(
                    new Patch(
                        "shardkv/Controller.java",
                        "next.num() == current.num() + 1 && tryToBegin(next)",
                        "next.num() < 0 && tryToBegin(next)")))
            .compile();
    String test = "TestManyJoinLeaveReliable5A";
    String reason = "changeConfigTo() returned, but group 2 is not in the configuration";

    assertThat(run(classes, "shardkv.ShardKvTest", test).requireFailure().reason())
        .contains(reason);
  }

  @Test
  void attacksInterruptALogRepair() {
    Path classes = Catalog.mutant("truncates-to-commit-index").compile();

    assertThat(run(classes, "raft.TortureTest", "TestTortureCommits").kind())
        .isEqualTo(Kind.FAILED);
  }

  @Test
  void aMissedDeadlineFailsAnyScript() {
    Optional<Path> classes = Optional.of(Catalog.mutant("watcher-too-slow").compile());
    ScriptFile script =
        new ScriptFile(
            "expects-nothing",
            """
            elect S0
            partition S0 | S1 S2
            submit S0 a
            wait 0.05
            elect S1
            heal
            wait 2
            """);

    try (SimulationWorker worker = SimulationWorker.forScripts(classes, "rsm", "")) {
      assertThat(worker.run(script, 1).requireFailure().reason())
          .contains("S0 has known that it is not the leader", "the deadline is 1 s");
    }
  }

  @Test
  void aScriptTestIsAttackedLikeItsScript() {
    Optional<Path> classes = Optional.of(Catalog.mutant("committed-by-a-minority").compile());
    String test = "TestScriptShorterLog3B";

    try (SimulationWorker worker = new SimulationWorker(classes, "raft.RaftTest")) {
      assertThat(worker.run(test, 1).kind()).isEqualTo(Kind.FAILED);
    }
  }

  @Test
  void aThreadMayFinishTheShutdown() {
    Path classes = PatchedSolution.named("killed-by-its-own-thread", Catalog.variants()).compile();

    try (SimulationWorker worker = new SimulationWorker(Optional.of(classes), "raft.RaftTest")) {
      assertThat(worker.run("TestContractKill3A", 1).kind()).isEqualTo(Kind.PASSED);
    }
  }

  /** Otherwise {@code SCRIPT=} would spare or fail a solution that the graded test does not. */
  @Test
  void aBundledScriptRequiresPersistenceOnlyIfItsTestDoes() {
    Patch savesNothing =
        new Patch("raft/Raft.java", "journal.save(currentTerm, votedFor, log);", "");
    Path classes = PatchedSolution.ofReference("saves-nothing", List.of(savesNothing)).compile();

    try (SimulationWorker worker = new SimulationWorker(Optional.of(classes), "raft.ScriptTest")) {
      assertThat(worker.run("TestScriptShorterLog3B", 1).kind()).isEqualTo(Kind.PASSED);
      assertThat(worker.run(ScriptFile.bundled("raft", "shorter-log"), 1).kind())
          .isEqualTo(Kind.PASSED);
      assertThat(worker.run("TestScriptFigure73C", 1).kind()).isEqualTo(Kind.FAILED);
      assertThat(worker.run(ScriptFile.bundled("raft", "figure-7"), 1).kind())
          .isEqualTo(Kind.FAILED);
    }
  }

  @Test
  void raceDetectionKeepsTheGuarantees() throws Exception {
    Path classes = Catalog.mutant("follower-persists-on-commit").compile();
    ScriptFile scenario =
        ScriptFile.find(ProjectLayout.CURRENT, Path.of("followers-2"), "raft").getFirst();
    try (SimulationWorker worker =
        new SimulationWorker(
            Optional.of(classes),
            "raft.ScriptTest",
            SimulationWorker.SIMULATION.with(RaceDetection.ON, "", Minimization.NONE))) {

      assertThat(worker.run(scenario, 2).requireFailure().reason())
          .contains("before a majority had persisted it");
    }
  }

  @Test
  void duplicatesInAStreamFailNoRun() {
    String handler = "public AppendEntriesReply appendEntries(AppendEntriesArgs args) {";
    Patch refusesCopies =
        new Patch(
            "raft/Raft.java",
            handler,
            """
            private final java.util.Set<Integer> seen = java.util.concurrent.ConcurrentHashMap.newKeySet();
            %s
              if (args.prevLogIndex() / 1000 == 1 && !args.entries().isEmpty()
                  && args.leaderCommit() < 2000 && !seen.add(args.hashCode())) {
                throw new IllegalStateException("a copy");
              }
            """
                .formatted(handler));
    Path classes = PatchedSolution.ofReference("refuses-copies", List.of(refusesCopies)).compile();
    int seedWithDuplicates = 4;

    try (SimulationWorker worker = new SimulationWorker(Optional.of(classes), "raft.TortureTest")) {
      assertThat(worker.run("TestTortureLag3B", seedWithDuplicates).kind()).isEqualTo(Kind.PASSED);
    }
  }

  /** A new leader has to backtrack over 120 entries. */
  @Test
  void oneRejectionPerHeartbeatIsEnoughUntilPart3c() {
    Patch byOne =
        new Patch(
            "raft/Leader.java",
            "backtrack(args, reply), matchIndex[peer] + 1);",
            "args.prevLogIndex(), matchIndex[peer] + 1); return;");
    Path classes = PatchedSolution.ofReference("one-per-heartbeat", List.of(byOne)).compile();
    String script =
        """
        elect S0
        partition S0 S1 | S2
        %ssubmit S0 last
        await S1 has applied last
        elect S1
        expect recovery
        """
            .formatted("submit S0 a\n".repeat(120));

    try (SimulationWorker worker = SimulationWorker.forScripts(Optional.of(classes), "raft", "")) {
      assertThat(worker.run(new ScriptFile("long-repair", script, "3C"), 1).kind())
          .isEqualTo(Kind.FAILED);
      assertThat(worker.run(new ScriptFile("long-repair", script, "3B"), 1).kind())
          .isEqualTo(Kind.PASSED);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "snapshot-between-two-of-a-batch, rsm.RsmTest, TestContractSnapshotIndex4C",
    "saved-lines-end-anywhere, raft.TortureTest, TestTorturePersistence3C"
  })
  @MoreOf("theGuaranteesFailARun")
  void aDedicatedStepCatchesItsBugWithEachSeed(String mutant, String testClass, String test) {
    Path classes = Catalog.mutant(mutant).compile();

    try (SimulationWorker worker = new SimulationWorker(Optional.of(classes), testClass)) {
      assertThat(List.of(1, 2, 3, 4)).allMatch(seed -> worker.run(test, seed).isFailure());
    }
  }

  private static TaskResult run(Path classes, String testClass, String test) {
    try (SimulationWorker worker = new SimulationWorker(Optional.of(classes), testClass)) {
      return worker.run(test, 1);
    }
  }
}
