package mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.Sampled;
import labkit.engine.Machine;
import labkit.engine.Runner;
import labkit.events.Headlines;
import labkit.events.MessageDetail;
import labkit.events.ViolationKind;
import labkit.report.Screen;
import labkit.usercode.ClassList;
import labkit.verdict.WantedFiles;
import labkit.verdict.WantedFiles.TimelinePolicy;
import labkit.verdict.WorkerSetup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Failure reports are true, and fit on a screen. */
@Tag("long")
class ReportsTest {

  private static final String PAGE = "info: wrote history visualization to ";

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource(names = {"REFERENCE", "MONITORS", "EXECUTORS"})
  @Sampled("EXECUTORS")
  void blamesRsmForAWrongSnapshotIndex(BaseSolution base) throws IOException {
    Patch bug = new Patch("rsm/Rsm.java", "raft.snapshot(index,", "raft.snapshot(index - 1,");
    List<String> log = probedLog(mutant(base, bug, "rsm1", "TestScriptSkippedIndex4C"));

    assertThat(causeIn(log)).isEqualTo(ViolationKind.SNAPSHOT_INDEX_BEHIND);
    assertThat(log).anyMatch(it -> it.matches("#.* ScriptTest.java:\\d+"));
    assertThat(RealState.verify(log)).containsExactly("commit", "executed", "snapshot", "time");
    for (String claim :
        List.of(
            "doOp for entry ",
            "new snapshot through index ",
            "first wrong: ",
            "(]|empty) +(?=\\d)")) {
      List<String> falsified =
          log.stream().map(it -> it.replaceAll("(" + claim + ")", "$19")).toList();
      assertThatThrownBy(() -> RealState.verify(falsified), claim)
          .hasMessageContaining("false claim");
    }
  }

  @Test
  void blamesRaftRatherThanSubmitForAnEntryThatItDeliversAgain() throws IOException {
    Patch bug =
        new Patch(
            "raft/Raft.java",
            "log.compact(index, log.termAt(index))",
            "log.compact(index - 1, log.termAt(index - 1))");
    List<String> log = probedLog(mutant(BaseSolution.REFERENCE, bug, "rsm1", "TestSnapshot4C"));

    assertThat(causeIn(log)).isEqualTo(ViolationKind.REAPPLIED_SNAPSHOTTED_ENTRY);
  }

  @Test
  void followsASnapshotThatRsmCopies() throws IOException {
    Patch bug =
        new Patch(
            "rsm/Rsm.java",
            "raft.snapshot(index, stateMachine.snapshot()",
            "raft.snapshot(index - 1, stateMachine.snapshot().clone()");
    List<String> log =
        probedLog(mutant(BaseSolution.REFERENCE, bug, "rsm1", "TestScriptSkippedIndex4C"));

    assertThat(causeIn(log)).isEqualTo(ViolationKind.SNAPSHOT_INDEX_BEHIND);
  }

  @Test
  void blamesASubmitThatDisownsAnExecutedOperation() throws IOException {
    Patch bug =
        new Patch("rsm/Rsm.java", "waiter.id == op.id()", "waiter.id == op.id() && index != 3");
    List<String> log = probedLog(mutant(BaseSolution.REFERENCE, bug, "rsm1", "TestBasic4A"));

    assertThat(causeIn(log)).isEqualTo(ViolationKind.SUBMIT_REFUSED_EXECUTED);
    assertThat(RealState.verify(log)).contains("executed", "time");
  }

  /** The first test submits a counter's requests, and the second a ledger's numbered ones. */
  @ParameterizedTest
  @ValueSource(strings = {"TestBasic4A", "TestContractSubmit4A"})
  @Sampled(oneIn = 2)
  void givesASubmitOneNumber(String test) throws IOException {
    Patch bug = new Patch("rsm/Rsm.java", "deliverResult(op, index, value);", "");

    List<String> log = probedLog(mutant(BaseSolution.REFERENCE, bug, "rsm1", test));

    assertThat(numbersIn(log, "call op(\\d+) submit"))
        .isNotEmpty()
        .hasSameElementsAs(numbersIn(log, "submit (\\d+): called"))
        .containsAll(numbersIn(log, "submit\\((\\d+)\\)"));
  }

  private static List<String> numbersIn(List<String> log, String regex) {
    Matcher matcher = Pattern.compile(regex).matcher(String.join("\n", log));
    return matcher.results().map(it -> it.group(1)).toList();
  }

  /** In Lab 6, Node.submit() passes each request on to Rsm.submit(). */
  @Test
  void recordsADelegatedSubmitOnceAndDoesNotClaimThatAnUnloggedReadHasAnEntry() throws IOException {
    PatchedSolution mutant = Catalog.mutant("read-never-signaled");

    List<String> log = log(mutant.compile(), mutant.detector());

    assertThat(causeIn(log)).isEqualTo(ViolationKind.NO_REPLY_WHILE_WAITING);
    assertThat(log)
        .anyMatch(it -> it.contains("submit 1: start() returns"))
        .anyMatch(it -> it.contains("submit 1: returns "));
  }

  /** Whatever the outer submit() does to a request, the report must not blame start(). */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "req",
        "req instanceof PutArgs it ? new PutArgs(it.key(), it.value(), it.version()) : req"
      })
  @Sampled(oneIn = 2)
  void followsAHangThroughADelegatingSubmit(String passedOn) throws IOException {
    Patch wrapper =
        new Patch(
            "kvraft/KvServer.java",
            "rsm = new Rsm(peers, me, persister, maxRaftState, this);",
            """
            RsmPeer inner = new Rsm(peers, me, persister, maxRaftState, this);
            rsm = new RsmPeer() {
              public rsm.SubmitResult submit(Object req) { return inner.submit(%s); }
              public RaftPeer raft() { return inner.raft(); }
              public void kill() { inner.kill(); }
            };
            """
                .formatted(passedOn));
    Patch bug = new Patch("rsm/Rsm.java", "deliverResult(op, index, value);", "");
    PatchedSolution mutant =
        mutant(BaseSolution.REFERENCE, bug, "kvraft1", "TestBasic4B").with(wrapper);
    Path classes = mutant.compileIn(folder);

    assertThat(causeIn(log(classes, mutant.detector())))
        .isEqualTo(ViolationKind.NO_REPLY_AFTER_APPLYING);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rsm/Rsm.java | raft.snapshot(index, | raft.snapshot(index + 1, | rsm1 | TestSnapshot4C | Raft has delivered nothing after
          rsm/Rsm.java | opsSinceSnapshot++; | if (opsSinceSnapshot++ == 3) throw new Error(); | rsm1 | TestBasic4A | doOp for entry 3
          raft/Applier.java | return List.of(snapshot); | return List.of(); | rsm1 | TestScriptSkippedIndex4C | nor delivered one
          kvraft/Clerk.java | ? Err.ErrMaybe | ? Err.OK | kvraft1 | TestUnreliable4B | the clerk last got ErrVersion from S
          """)
  @Sampled(oneIn = 4)
  void showsWhatCrossedTheBrokenContract(
      String file, String correct, String wrong, String lab, String test, String evidence)
      throws IOException {
    PatchedSolution mutant =
        mutant(BaseSolution.REFERENCE, new Patch(file, correct, wrong), lab, test);
    Path classes = mutant.compileIn(folder);

    assertThat(log(classes, mutant.detector())).anyMatch(it -> it.contains(evidence));
  }

  @Test
  void diagnosesAServiceWhoseCommandsHaveUuids() throws IOException {
    Patch bug = new Patch("kvraft/KvState.java", "old.version() + 1", "old.version() + 2");
    List<String> log = probedLog(mutant(BaseSolution.EXECUTORS, bug, "kvraft1", "TestSpeed4B"));

    assertThat(causeIn(log)).isEqualTo(ViolationKind.WRONG_REPLY);
    assertThat(RealState.verify(log)).contains("executed", "time");
  }

  @ParameterizedTest
  @CsvSource({
    "commit-on-refusal, time",
    "retry-not-maybe, executed",
    "retry-is-ok, executed",
    "snapshot-forgotten, snapshot",
    "key-created-with-a-version, time",
    "two-appliers, time",
    "snapshot-without-applied, snapshot",
    "delivery-by-pool, time",
    "heartbeats-die, snapshot"
  })
  @Sampled("two-appliers")
  void claimsMatchTheRealState(String title, String claim) throws IOException {
    assertThat(RealState.verify(probedLog(Catalog.mutant(title)))).contains("commit", claim);
  }

  @Test
  void savedScriptNamesTheLabOfAnIncludedTest() throws IOException {
    PatchedSolution mutant = Catalog.mutant("given-up-means-done");

    assertThat(logOf(report(mutant.compile(), mutant.detector())))
        .anyMatch(it -> it.matches("# +script: .* rsm1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          learners-commit | members: voters S0 S1 S2; learners S3 S4;
          rpc-under-lock | waits for a lock that
          two-votes | vote granted t
          ids-from-zero | return op1
          type-registered-too-late | Journal.recover(
          """)
  @Sampled(oneIn = 5)
  void fitsOnOneScreenAndKeepsTheEvidenceInTheLog(String title, String evidence)
      throws IOException {
    PatchedSolution mutant = Catalog.mutant(title);
    List<String> report = report(mutant.compile(), mutant.detector());
    assertThat(logOf(report)).anyMatch(it -> it.contains(evidence));
    assertThat(Screen.rows(report)).isLessThanOrEqualTo(Screen.ROWS);
  }

  /** The test's own state machine rejects the operation, so the failure is not a panic. */
  @Test
  void tracesAFailedCheckToTheCallThatTriggeredIt() throws IOException {
    PatchedSolution mutant = Catalog.mutant("no-op-reaches-the-service");
    Path classes = mutant.compileIn(folder);
    ClassList.SOLUTION.write(classes, ClassList.namesIn(classes)); // as a student's build does

    assertThat(report(classes, mutant.detector()))
        .asString()
        .containsPattern("Rsm\\.apply \\(\\S+\\), +on .{0,20}: the exception was thrown here");
  }

  private static PatchedSolution mutant(BaseSolution base, Patch bug, String lab, String test) {
    return PatchedSolution.of(base)
        .with(bug)
        .with(new Detector(Detector.Symptom.FAILURE, Catalog.lab(lab), test, 1, List.of()));
  }

  /** The log of the failing run, which starts with the full report. */
  private List<String> probedLog(PatchedSolution mutant) throws IOException {
    List<Path> sources = mutant.write(folder);
    for (Path source : sources) {
      if (folder.relativize(source).getName(0).toString().matches("raft|rsm|kvraft")) {
        Files.writeString(source, RealState.withProbes(Files.readString(source)));
      }
    }
    Path classes = SolutionSources.compileFiles(sources, folder);
    return log(classes, mutant.detector());
  }

  /** Traces the run at the first attempt and does not minimize it, which saves most reruns. */
  private List<String> log(Path classes, Detector detector) throws IOException {
    WantedFiles files =
        new WantedFiles(
            TimelinePolicy.FAILED, folder.resolve("run.html").toString(), MessageDetail.SHORT);
    WorkerSetup setup =
        WorkerSetup.forSweep(detector.lab().testClass(), SimulationWorker.SIMULATION)
            .forKnownFailure(
                Duration.ofMillis(SimulationWorker.SIMULATION.hangTimeoutMillis()), files);
    try (var worker =
        new SimulationWorker(Runner.alone(Machine.LOCAL), Optional.of(classes), setup)) {
      assertThat(worker.run(detector.test(), detector.seed()).isFailure()).isTrue();
    }
    return Files.readAllLines(folder.resolve("run.log"));
  }

  private static List<String> logOf(List<String> report) throws IOException {
    String page = report.stream().filter(it -> it.startsWith(PAGE)).findFirst().orElseThrow();
    return Files.readAllLines(Path.of(page.substring(PAGE.length()).replace(".html", ".log")));
  }

  private static List<String> report(Path classes, Detector detector) {
    List<String> lines =
        LabRunner.run(
            Optional.of(classes),
            detector.lab(),
            "^" + detector.test() + "$",
            "-sim",
            "-seed=" + detector.seed());
    assertThat(lines).anyMatch(it -> it.startsWith("--- FAIL"));
    // On a terminal, the report overwrites the lines that show progress.
    return lines.stream().filter(it -> !it.matches(".* \\(\\d+ s\\)")).toList();
  }

  private static ViolationKind causeIn(List<String> log) {
    return log.stream().flatMap(it -> Headlines.kindIn(it).stream()).findFirst().orElseThrow();
  }
}
