package labkit.course.results;

import static labkit.grader.grades.RunOutcomes.part;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.course.results.AuditGaps.Cause;
import labkit.grader.GoldenEntries;
import labkit.grader.grades.AuditCheck;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.Audits;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.Plan.StopRules;
import labkit.grader.grades.RunOutcomes;
import labkit.grader.grades.SampleClass;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Audit;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import labkit.sandbox.Isolation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which tests the audit runs, and how its findings change a result. */
@Tag("golden")
class AuditsTest {

  private static final GoldenEntries WORDING = new GoldenEntries("audits");

  @TempDir private Path folder;

  private final TestList testList;
  private final RunOutcomes runs = new RunOutcomes();

  AuditsTest() throws IOException {
    testList = TestList.read(ProjectLayout.CURRENT);
  }

  @Test
  void everyTestThatEarnsPointsIsAudited() throws IOException {
    for (TestList.Part part : testList.parts()) {
      for (String test : testList.tests(part)) {
        Audits audits = audits(RaftSetting.OWN, runs.test(test, "PF"));
        if (part.name().equals("5D")) {
          assertThat(AuditGaps.partsByCause(audits)).containsOnlyKeys(Cause.UNSUPPORTED);
        } else {
          assertThat(audits.pendingTests())
              .as(test)
              .isNotEmpty()
              .allMatch(probe ->
                  testList.lab(test).packages().containsAll(testList.lab(probe).packages()));
        }
      }
    }
  }

  @Test
  void theProbesOfAPassingSubmissionAreKnownInAdvance() throws IOException {
    for (TestList.Part part : testList.parts()) {
      String test = testList.tests(part).getFirst();
      Audits audits =
          audits(RaftSetting.OWN, runs.test(test, "P"), runs.test("TestContractVersions4C", "P"));

      assertThat(Audits.expectedTests(audits.plan(), testList))
          .containsExactlyInAnyOrderElementsOf(audits.pendingTests());
    }
  }

  @Test
  void everyProbeExists() {
    assertThat(AuditCheck.ALL).flatMap(AuditCheck::probes).allMatch(testList::has);
    assertThat(AuditCheck.ALL).flatMap(AuditCheck::standIns).allMatch(testList::has);
  }

  @Test
  void lab4StandsInForLab3OnlyOnTheStudentsOwnRaft() throws IOException {
    PlannedTest[] tests =
        DefaultPlan.of(testList, List.of("3", "4"))
            .tests()
            .map(test -> runs.test(test.name(), "P"))
            .toArray(PlannedTest[]::new);

    assertThat(audits(RaftSetting.OWN, tests).pendingTests())
        .containsExactlyInAnyOrder("TestContractVersions4C", "TestSnapshotRPC4C");
    assertThat(audits(RaftSetting.BOTH, tests).pendingTests())
        .contains("TestPersist13C", "TestSnapshotInit3D");
  }

  @Test
  void part5cReusesTheProbeOfPart5b() throws IOException {
    PlannedTest[] tests = {
      runs.test("TestJoinLeave5B", "P"), runs.test("TestConcurrentReliable5C", "P")
    };

    assertThat(audits(RaftSetting.OWN, tests).pendingTests())
        .containsExactlyInAnyOrder("TestDeleteBasic5A", "TestJoinLeave5B");
  }

  @Test
  void staysIncompleteUntilTheProbePasses() throws IOException {
    PlannedTest test = runs.test("TestManyElections3A", "P");
    Audits audits = audits(RaftSetting.OWN, test);
    assertThat(audits.apply().status()).isEqualTo(Status.INCOMPLETE);
    WORDING.assertMatches("unfinished", audits.apply().why().getFirst());

    audits.file().withFinding(new Finding("TestReElection3A", "")).write(folder);
    audits = audits(RaftSetting.OWN, test);
    assertThat(audits.apply().audit().verdict()).isEqualTo(Audit.Verdict.AGREES);
    assertThat(AuditGaps.partsByCause(audits)).isEmpty();
  }

  @Test
  void anAuditOnTheKitsRaftSaysNothingAboutTheStudents() throws IOException {
    PlannedTest test = runs.test("TestRestartReplay4A", "P");
    audits(RaftSetting.BOTH, test).file().withFinding(new Finding(test.name(), "")).write(folder);

    assertThat(audits(RaftSetting.BOTH, test).pendingTests()).isEmpty();
    assertThat(audits(RaftSetting.OWN, test).pendingTests()).containsExactly(test.name());
  }

  @Test
  void anUnfinishedSolutionFallsBackToEasierProbesAndKeepsItsGrade() throws IOException {
    PlannedTest[] tests = {
      runs.test("TestRPCBytes3B", "P"),
      runs.test("TestFailAgree3B", "F"),
      runs.test("TestPersist23C", "F")
    };
    Audits audits = audits(RaftSetting.OWN, tests);
    assertThat(audits.pendingTests()).containsExactly("TestBasicAgree3B");

    audits.file().withUnusable("TestBasicAgree3B").write(folder);
    audits = audits(RaftSetting.OWN, tests);
    assertThat(audits.apply().status()).isEqualTo(Status.GRADED);
    assertThat(audits.apply().audit()).isEqualTo(Audit.NOT_RUN);
    assertThat(AuditGaps.partsByCause(audits)).containsOnlyKeys(Cause.NO_USABLE_TEST);
  }

  @Test
  void anEarlierKitsGradeIsReportedIfItLacksAnAudit() throws IOException {
    Audits audits = audits(RaftSetting.OWN, runs.test("TestBasic4B", "P"));
    assertThat(audits.applyFindingsSoFar()).isEqualTo(audits.result());
    assertThat(AuditGaps.partsByCause(audits)).containsOnlyKeys(Cause.EARLIER_GRADE);
  }

  @Test
  void notesThatACustomLabIsNotAudited() throws IOException {
    SubmissionResult result = SampleClass.results().getFirst();
    Lab known = Lab.all(ProjectLayout.CURRENT).getFirst();
    Lab custom =
        new Lab(
            ProjectLayout.CURRENT,
            "backup",
            "backup",
            "backup.BackupTest",
            Set.of("backup"),
            Set.of(),
            "");

    assertThat(Audits.noteCustomLabs(result, List.of(known))).isEqualTo(result);
    List<String> why = Audits.noteCustomLabs(result, List.of(known, custom)).why();
    WORDING.assertMatches("a custom lab", String.join("\n", why));
  }

  @Test
  void oneFailedProbeTriggersAReview() throws IOException {
    PlannedTest test = runs.test("TestInitialElection3A", "P");
    audits(RaftSetting.OWN, test)
        .file()
        .withFinding(new Finding(test.name(), "no leader"))
        .write(folder);

    Audits audits = audits(RaftSetting.OWN, test);
    assertThat(audits.pendingTests()).isEmpty();
    assertThat(audits.apply().status()).isEqualTo(Status.REVIEW);
    WORDING.assertMatches("a test fails", audits.apply().why().getFirst());
  }

  @Test
  void aFindingHoldsOnlyUnderTheSettingsThatItWasMadeWith() throws IOException {
    PlannedTest test = runs.test("TestBasic4B", "PP");
    audits("first", RaftSetting.OWN, test)
        .file()
        .withFinding(new Finding(test.name(), "too slow"))
        .write(folder);

    assertThat(audits("first", RaftSetting.OWN, test).file().findings()).hasSize(1);
    assertThat(audits("second", RaftSetting.OWN, test).file().findings()).isEmpty();
  }

  private Audits audits(RaftSetting raft, PlannedTest... tests) throws IOException {
    return audits("plan", raft, tests);
  }

  private Audits audits(String name, RaftSetting raft, PlannedTest... tests) throws IOException {
    Plan plan =
        new Plan(
            name,
            raft,
            Isolation.BOX,
            AuditMode.PROCESSES,
            RunLimits.DEFAULT,
            StopRules.DEFAULT,
            List.of(part("all", tests)));
    return Audits.read(folder, plan, testList, runs.score(plan));
  }
}
