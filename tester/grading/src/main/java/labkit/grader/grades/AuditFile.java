package labkit.grader.grades;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.sandbox.Isolation;
import org.jspecify.annotations.Nullable;

/**
 * {@code audit.json} in a submission's result folder: the outcome of the audit, which detects
 * shared memory by rerunning tests with each server and clerk (client) in a separate process.
 * Failure reasons vary from run to run, so they are kept here and not in the result.
 *
 * @param isolation how strictly the student's code was sandboxed from the machine
 * @param raft the plan's setting; null if an earlier kit did not record it
 * @param settings the plan's {@link Plan#runSettingsHash}; null if an earlier kit did not record it
 * @param unusable the tests that fail too often in simulation to show anything in an audit
 */
public record AuditFile(
    @SerializedName("submission") String submissionHash,
    @SerializedName("kit") String kitHash,
    Isolation isolation,
    @Nullable RaftSetting raft,
    @Nullable String settings,
    List<Finding> findings,
    @Nullable List<String> unusable) {

  public static final String NAME = "audit.json";

  public AuditFile {
    findings = List.copyOf(findings);
  }

  /** One test's audit, passed or not. The failure is the last attempt's reason; empty on a pass. */
  public record Finding(String test, String failure) {

    public boolean hasPassed() {
      return failure.isEmpty();
    }
  }

  /**
   * Reads the audit for a result. Returns an empty audit if the stored file is missing, belongs to
   * another version of the submission or the kit, or was run with weaker isolation, another Raft or
   * other settings.
   */
  static AuditFile read(Path folder, SubmissionResult result, Plan plan) throws IOException {
    return JsonFile.tryRead(folder.resolve(NAME), AuditFile.class)
        .filter(stored -> stored.submissionHash.equals(result.submissionHash()))
        .filter(stored -> stored.kitHash.equals(result.kitHash()))
        .filter(stored -> stored.isolation.isAtLeast(plan.isolation()))
        .filter(stored -> stored.raft == null || stored.raft == plan.raftSetting())
        .filter(stored -> stored.settings == null || stored.settings.equals(plan.runSettingsHash()))
        .orElse(empty(result, plan));
  }

  public static AuditFile empty(SubmissionResult result, Plan plan) {
    return new AuditFile(
        result.submissionHash(),
        result.kitHash(),
        plan.isolation(),
        plan.raftSetting(),
        plan.runSettingsHash(),
        List.of(),
        List.of());
  }

  public Optional<Finding> findingFor(String test) {
    return findings.stream().filter(finding -> finding.test().equals(test)).findFirst();
  }

  boolean isUnusable(String test) {
    return unusable != null && unusable.contains(test);
  }

  public AuditFile withFinding(Finding finding) {
    List<Finding> all = Stream.concat(findings.stream(), Stream.of(finding)).toList();
    return new AuditFile(submissionHash, kitHash, isolation, raft, settings, all, unusable);
  }

  public AuditFile withUnusable(String test) {
    List<String> all = new ArrayList<>(unusable == null ? List.of() : unusable);
    all.add(test);
    return new AuditFile(submissionHash, kitHash, isolation, raft, settings, findings, all);
  }

  /** Leaves no file if there is nothing to show. */
  public void write(Path folder) throws IOException {
    if (findings.isEmpty() && (unusable == null || unusable.isEmpty())) {
      Files.deleteIfExists(folder.resolve(NAME));
    } else {
      JsonFile.write(folder.resolve(NAME), this);
    }
  }
}
