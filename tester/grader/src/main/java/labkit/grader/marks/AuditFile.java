package labkit.grader.marks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code audit.json} beside a result: the findings of tests with each server and each clerk as a
 * process. The reasons for failures are only in this file, because they differ from run to run.
 */
public record AuditFile(
    String submission, String kit, Isolation isolation, List<Finding> findings) {

  public static final String NAME = "audit.json";

  public AuditFile {
    findings = List.copyOf(findings);
  }

  /** The reason for the last failure of a test; empty if it has passed. */
  public record Finding(String test, String failure) {

    public boolean agrees() {
      return failure.isEmpty();
    }
  }

  /**
   * The audit that belongs to a result, without findings if there is none yet. Findings with weaker
   * isolation do not count.
   */
  public static AuditFile of(Path folder, SubmissionResult result, Isolation least)
      throws IOException {
    return JsonFile.find(folder.resolve(NAME), AuditFile.class)
        .filter(read -> read.submission.equals(result.submission()))
        .filter(read -> read.kit.equals(result.kit()) && read.isolation.isAtLeast(least))
        .orElse(new AuditFile(result.submission(), result.kit(), least, List.of()));
  }

  /** The finding for a test; empty if it was not audited. */
  public Optional<Finding> of(String test) {
    return findings.stream().filter(finding -> finding.test().equals(test)).findFirst();
  }

  /** A copy with one more finding. */
  public AuditFile with(Finding finding) {
    return new AuditFile(
        submission, kit, isolation, Stream.concat(findings.stream(), Stream.of(finding)).toList());
  }

  public void write(Path folder) throws IOException {
    JsonFile.write(folder.resolve(NAME), this);
  }
}
