package labkit.grader;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.Lab;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Audit;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestResult;

/**
 * Selects the tests to audit, and applies the findings (pass or fail) to a result. An audit reruns
 * a test with each server in its own process, to catch servers that share memory. Only tests that
 * passed on every seed are audited, since the others have already failed.
 *
 * @param raft whether Lab 4 runs on the student's Raft, the kit's or both
 */
public record Audits(RaftSetting raft) {

  /**
   * Tests that cover each way of cheating with shared memory: MapReduce workers could bypass their
   * files, clerks and locks could bypass the server, and servers could bypass RPCs or the
   * Persister. The tests of servers cover elections, crashes, log replay, partitions, snapshots and
   * shard moves. TestContractVersions4C covers the same ground as TestSnapshotRecover4C with a
   * third as many processes.
   */
  private static final List<String> AUDITED_TESTS =
      List.of(
          "TestWc",
          "TestPutConcurrentReliable",
          "TestManyClientsReliable",
          "TestInitialElection3A",
          "TestFailAgree3B",
          "TestPersist13C",
          "TestRestartReplay4A",
          "TestOnePartition4B",
          "TestSnapshotRPC4C",
          "TestSnapshotRecover4C",
          "TestContractVersions4C",
          "TestDeleteBasic5A",
          "TestJoinLeave5B",
          "TestPartitionControllerJoin5C",
          "TestNewLeaderReads6A",
          "TestFailedTransfer6B",
          "TestJoinBySnapshot6C");

  /** Maps a test to the tests whose audits its own audit makes unnecessary. */
  private static final Map<String, Set<String>> SUBSUMED =
      Map.of(
          "TestPersist13C", Set.of("TestInitialElection3A", "TestFailAgree3B"),
          "TestSnapshotRPC4C", Set.of("TestOnePartition4B"),
          "TestSnapshotRecover4C", Set.of("TestRestartReplay4A"),
          "TestContractVersions4C", Set.of("TestSnapshotRecover4C"));

  /**
   * Added to SUBSUMED if Lab 4 runs only on the submission's own Raft: TestContractVersions4C
   * crashes every server, so it covers Raft's persistence too.
   */
  private static final Map<String, Set<String>> SUBSUMED_WITH_OWN_RAFT =
      Map.of("TestContractVersions4C", Set.of("TestPersist13C"));

  private static final Set<String> AUDITED_PACKAGES =
      Set.of("mr", "kvsrv", "raft", "rsm", "kvraft", "shardkv", "production");

  private static List<String> auditableTests(SubmissionResult result) {
    return result.status() != Status.GRADED
        ? List.of()
        : result.tests().stream()
            .filter(TestResult::hasPassed)
            .map(TestResult::name)
            .filter(AUDITED_TESTS::contains)
            .toList();
  }

  /** The tests still to audit; none once an audit has failed, since a person must then review. */
  public List<String> pendingTests(SubmissionResult result, AuditFile audit) {
    List<String> passed = auditableTests(result);
    return failedAudits(result, audit).isEmpty()
        ? passed.stream()
            .filter(test -> audit.findingFor(test).isEmpty())
            .filter(test -> passed.stream().noneMatch(broader -> subsumes(broader, test)))
            .filter(test -> !areSubsumedTestsAudited(test, passed, audit))
            .toList()
        : List.of();
  }

  private Set<String> directlySubsumedBy(String test) {
    Set<String> subsumed = new HashSet<>(SUBSUMED.getOrDefault(test, Set.of()));
    if (raft == RaftSetting.OWN) {
      subsumed.addAll(SUBSUMED_WITH_OWN_RAFT.getOrDefault(test, Set.of()));
    }
    return subsumed;
  }

  private boolean subsumes(String broader, String test) {
    return directlySubsumedBy(broader).stream()
        .anyMatch(narrower -> narrower.equals(test) || subsumes(narrower, test));
  }

  /** Whether the tests that this one subsumes were audited instead, by an earlier release. */
  private boolean areSubsumedTestsAudited(String test, List<String> passed, AuditFile audit) {
    List<String> subsumed = passed.stream().filter(directlySubsumedBy(test)::contains).toList();
    return !subsumed.isEmpty()
        && subsumed.stream()
            .allMatch(narrower ->
                audit.findingFor(narrower).isPresent()
                    || areSubsumedTestsAudited(narrower, passed, audit));
  }

  /** Adds a note for each of these labs that the audit does not support. */
  public static SubmissionResult noteUnauditedLabs(SubmissionResult result, List<Lab> labs) {
    SubmissionResult noted = result;
    for (Lab lab : labs) {
      if (result.status() == Status.GRADED && !AUDITED_PACKAGES.contains(lab.testPackage())) {
        noted =
            noted.withNote(
                "lab '%s' was not audited; run it with PROCESS=1 to check whether its servers share state"
                    .formatted(lab.name()));
      }
    }
    return noted;
  }

  private static List<String> failedAudits(SubmissionResult result, AuditFile audit) {
    return auditableTests(result).stream()
        .map(audit::findingFor)
        .flatMap(Optional::stream)
        .filter(finding -> !finding.hasPassed())
        .map(Finding::test)
        .toList();
  }

  /** Applies the audit's findings. The result is incomplete until the audit has finished. */
  public SubmissionResult apply(SubmissionResult result, AuditFile audit) {
    if (auditableTests(result).isEmpty()) {
      return result;
    }
    if (!pendingTests(result, audit).isEmpty()) {
      return result.withoutGrade(
          Status.INCOMPLETE,
          "the audit has not finished; rerun the grader to resume it",
          Audit.NOT_RUN);
    }
    List<String> failed = failedAudits(result, audit);
    return failed.isEmpty()
        ? result.withAudit(new Audit(Audit.Verdict.AGREES, List.of()))
        : result.withoutGrade(
            Status.REVIEW,
            "the submission fails %s when each server runs in a separate process; check whether the servers share state"
                .formatted(String.join(", ", failed)),
            new Audit(Audit.Verdict.DIFFERS, failed));
  }
}
