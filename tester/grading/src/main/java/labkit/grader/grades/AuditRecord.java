package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import labkit.grader.grades.AuditFile.Finding;
import labkit.sandbox.Isolation;
import org.jspecify.annotations.Nullable;

/**
 * A fact about a row: how one test's audit ended.
 *
 * @param inputs a hash of everything that the outcome depends on
 * @param failure empty after a pass; null if the test fails too often in simulation to show
 *     anything
 */
public record AuditRecord(
    String test, String inputs, Isolation isolation, @Nullable String failure) {

  private static final String KIND = "audit";

  /** Oldest first. */
  public static List<AuditRecord> readAll(Path row) throws IOException {
    return new Facts(row).contents(KIND, AuditRecord.class);
  }

  /** Adds findings to an audit. Servers that share memory never pass, so one pass is enough. */
  public static AuditFile combine(AuditFile empty, List<AuditRecord> records) {
    Map<String, Finding> findings = new LinkedHashMap<>();
    AuditFile file = empty;
    for (AuditRecord each : records) {
      if (each.failure != null) {
        findings.merge(
            each.test,
            new Finding(each.test, each.failure),
            (earlier, later) -> earlier.hasPassed() ? earlier : later);
      } else if (!file.isUnusable(each.test)) {
        file = file.withUnusable(each.test);
      }
    }
    for (Finding finding : findings.values()) {
      file = file.withFinding(finding);
    }
    return file;
  }

  public void addTo(Path row) throws IOException {
    new Facts(row).add(KIND, this);
  }
}
