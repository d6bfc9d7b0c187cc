package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.AuditRecord;
import labkit.grader.grades.Audits;
import labkit.grader.grades.BuildRecord;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.KitRecord;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.Scorer;
import labkit.grader.grades.SeedRounds;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.StopRecord;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import org.jspecify.annotations.Nullable;

/**
 * Computes what the tests give a submission, from nothing but a plan and the facts in its row: how
 * it compiled, its journal of runs, and its audit (reruns in separate processes, which check that
 * its servers share no memory). It also decides which of those facts are still valid.
 */
public record ResultCalculator(
    Plan plan, TestList testList, KitRecord kit, SeedRounds rounds, ResultsFolder resultsFolder) {

  private static final String NOT_STARTED = "this upload has not been graded yet";

  // ---- Compiling

  /** A hash of everything that compiling and verifying this code depends on. */
  String buildInputs(String id, String submissionHash) {
    return ShortHash.of(submissionHash + kit.buildHash(plan, testList) + plan.allowedCode(id));
  }

  public Optional<BuildRecord> findBuild(String id, String submissionHash) throws IOException {
    return BuildRecord.find(row(id), buildInputs(id, submissionHash));
  }

  /** Adds the outcome of compiling to the intake of an upload that has been read. */
  public static IntakeFile afterBuild(IntakeFile read, Optional<BuildRecord> build) {
    return build
        .map(it -> read.with(it.status(), it.why()))
        .orElseGet(() -> read.isPending() ? read.with(read.status(), List.of(NOT_STARTED)) : read);
  }

  // ---- Runs

  /** The scorer for the round of seeds that a submission gets. */
  public Scorer scorerFor(String submissionHash) {
    String keyHash = SeedRounds.keyHashOf(kit.keyHash(), rounds.roundOf(submissionHash));
    return new Scorer(plan, testList, kit.kitHash(), keyHash, kit.version());
  }

  /** The identity that each of a submission's runs must have in order to count. Thread-safe. */
  public Function<RunKey, GradingIdentity> identities(String submissionHash) {
    GradingIdentity shared = scorerFor(submissionHash).gradingIdentity(submissionHash);
    Map<RunKey, GradingIdentity> byTest = new ConcurrentHashMap<>();
    return run ->
        byTest.computeIfAbsent(
            new RunKey(run.test(), run.raft(), /* seedNumber= */ 1),
            key ->
                new GradingIdentity(
                    submissionHash,
                    shared.plan(),
                    kit.hashOf(key.test(), key.raft(), plan, testList),
                    shared.key()));
  }

  /** Reads the runs that count. */
  public RunJournal journal(String id, String submissionHash) throws IOException {
    Function<RunKey, GradingIdentity> identities = identities(submissionHash);
    return RunJournal.read(
        row(id),
        run ->
            testList.has(run.key().test())
                && run.identity().equals(identities.apply(run.key()))
                && run.isolation().isAtLeast(plan.isolation()));
  }

  // ---- The result

  /**
   * What the tests and the audit give a submission.
   *
   * @param problems about runs that could not be read
   */
  public record Earned(SubmissionResult result, Audits audits, List<String> problems) {}

  public Earned earned(IntakeFile intake) throws IOException {
    String hash = intake.submissionHash();
    RunJournal runs = intake.isRunnable() ? journal(intake.id(), hash) : new RunJournal();
    Optional<StopRecord> stop = StopRecord.find(row(intake.id()), hash);
    SubmissionResult scored =
        stop.filter(StopRecord::isOwnFault).isPresent()
            ? scorerFor(hash).scoreSoFar(intake, runs)
            : scorerFor(hash).score(intake, runs);
    Audits audits = new Audits(plan, testList, scored, readAudit(scored));
    SubmissionResult result =
        audits
            .apply()
            .forReviewIfUndecided(plan)
            .postponedBecause(stop.map(StopRecord::reason).orElse(null));
    return new Earned(
        result, audits, result.status() == Status.INCOMPLETE ? runs.corruptLines() : List.of());
  }

  // ---- The audit

  private AuditFile readAudit(SubmissionResult result) throws IOException {
    return AuditRecord.combine(
        AuditFile.empty(result, plan),
        AuditRecord.readAll(row(result.id())).stream()
            .filter(it -> testList.has(it.test()) && it.isolation().isAtLeast(plan.isolation()))
            .filter(it -> it.inputs().equals(auditInputs(result.submissionHash(), it.test())))
            .toList());
  }

  /** See {@link AuditRecord} for the meaning of {@code failure}. */
  public void recordAudit(String id, String submissionHash, String test, @Nullable String failure)
      throws IOException {
    new AuditRecord(test, auditInputs(submissionHash, test), plan.isolation(), failure)
        .addTo(row(id));
  }

  private String auditInputs(String submissionHash, String test) {
    ShortHash hash = new ShortHash().add(submissionHash).add(plan.runSettingsHash());
    plan.rafts(testList.lab(test))
        .forEach(raft -> hash.add(raft + kit.hashOf(test, raft, plan, testList)));
    return hash.toString();
  }

  private Path row(String id) {
    return resultsFolder.submissionFolder(id);
  }
}
