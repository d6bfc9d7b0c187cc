package labkit.grader;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.Lab;
import labkit.grader.marks.AuditFile;
import labkit.grader.marks.AuditFile.Finding;
import labkit.grader.marks.Plan.RaftSetting;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.SubmissionResult.Audit;
import labkit.grader.marks.SubmissionResult.Status;
import labkit.grader.marks.TestResult;

/**
 * Selects the tests to audit, and applies the findings to the result. Only tests that passed with
 * all seeds are audited, since the others have failed already.
 *
 * @param raft on which Lab 4 runs
 */
public record Audits(RaftSetting raft) {

  /**
   * These cover workers that share what should be in files; clerks and locks that share what should
   * be in the server; then an election, a disconnected follower, crashes of all servers, a replay
   * of the log, a partition, snapshots of the service, also after a restart (the contract test
   * needs a third of the other's processes); and shards that move, by several controllers.
   */
  private static final List<String> TESTS =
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
          "TestPartitionControllerJoin5C");

  /** What a test covers of the others: these are audited only if it has not passed. */
  private static final Map<String, Set<String>> COVERED =
      Map.of(
          "TestPersist13C", Set.of("TestInitialElection3A", "TestFailAgree3B"),
          "TestSnapshotRPC4C", Set.of("TestOnePartition4B"),
          "TestSnapshotRecover4C", Set.of("TestRestartReplay4A"),
          "TestContractVersions4C", Set.of("TestSnapshotRecover4C"));

  /** The same where Lab 4 runs on the submission's own Raft: all of its servers crash there. */
  private static final Map<String, Set<String>> COVERED_WITH_OWN_RAFT =
      Map.of("TestContractVersions4C", Set.of("TestPersist13C"));

  /** The packages of labs of which tests are audited. */
  private static final Set<String> AUDITED =
      Set.of("mr", "kvsrv", "raft", "rsm", "kvraft", "shardkv");

  private static List<String> ofResult(SubmissionResult result) {
    return result.status() != Status.GRADED
        ? List.of()
        : result.tests().stream()
            .filter(TestResult::hasPassed)
            .map(TestResult::name)
            .filter(TESTS::contains)
            .toList();
  }

  /**
   * The tests whose audit is missing; none as soon as one differs, since the submission is for
   * review then.
   */
  public List<String> missing(SubmissionResult result, AuditFile audit) {
    List<String> passed = ofResult(result);
    return differing(result, audit).isEmpty()
        ? passed.stream()
            .filter(test -> audit.of(test).isEmpty())
            .filter(test -> passed.stream().noneMatch(larger -> covers(larger, test)))
            .filter(test -> !isCoveredInParts(test, passed, audit))
            .toList()
        : List.of();
  }

  private Set<String> covered(String test) {
    Set<String> covered = new HashSet<>(COVERED.getOrDefault(test, Set.of()));
    if (raft == RaftSetting.OWN) {
      covered.addAll(COVERED_WITH_OWN_RAFT.getOrDefault(test, Set.of()));
    }
    return covered;
  }

  private boolean covers(String larger, String test) {
    return covered(larger).stream().anyMatch(part -> part.equals(test) || covers(part, test));
  }

  /** Audits of earlier versions had the tests that this one covers instead. */
  private boolean isCoveredInParts(String test, List<String> passed, AuditFile audit) {
    List<String> parts = passed.stream().filter(covered(test)::contains).toList();
    return !parts.isEmpty()
        && parts.stream()
            .allMatch(part -> audit.of(part).isPresent() || isCoveredInParts(part, passed, audit));
  }

  /** The result with a sentence for each of these labs that cannot be audited. */
  public static SubmissionResult withUnaudited(SubmissionResult result, List<Lab> labs) {
    SubmissionResult all = result;
    for (Lab lab : labs) {
      if (result.status() == Status.GRADED && !AUDITED.contains(lab.testPackage())) {
        all =
            all.withNote(
                "%s was not audited; run it with PROCESS=1 to check whether its servers share state"
                    .formatted(lab.name()));
      }
    }
    return all;
  }

  private static List<String> differing(SubmissionResult result, AuditFile audit) {
    return ofResult(result).stream()
        .map(audit::of)
        .flatMap(Optional::stream)
        .filter(finding -> !finding.agrees())
        .map(Finding::test)
        .toList();
  }

  /** The result after its audit; incomplete if the audit is. */
  public SubmissionResult audited(SubmissionResult result, AuditFile audit) {
    if (ofResult(result).isEmpty()) {
      return result;
    }
    if (!missing(result, audit).isEmpty()) {
      return result.withoutMark(
          Status.INCOMPLETE,
          "the audit has not finished; rerun the grader to resume it",
          Audit.NOT_RUN);
    }
    List<String> differing = differing(result, audit);
    return differing.isEmpty()
        ? result.with(new Audit(Audit.Verdict.AGREES, List.of()))
        : result.withoutMark(
            Status.REVIEW,
            "the submission fails %s when each server runs in a separate process; check whether the servers share state"
                .formatted(String.join(", ", differing)),
            new Audit(Audit.Verdict.DIFFERS, differing));
  }
}
