package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import labkit.Lab;
import labkit.grader.marks.AuditFile;
import labkit.grader.marks.AuditFile.Finding;
import labkit.grader.marks.Plan.RaftSetting;
import labkit.grader.marks.SampleClass;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.SubmissionResult.Audit;
import labkit.grader.marks.SubmissionResult.Status;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the findings of an audit change a result. */
@Tag("golden")
class AuditsTest {

  private static final GoldenEntries WORDING = new GoldenEntries("audits");

  private static final String FIRST = "TestInitialElection3A";
  private static final String SECOND = "TestPersist13C";

  private final Audits audits = new Audits(RaftSetting.OWN);

  /** It has passed all tests. The second one covers the first one. */
  private final SubmissionResult result = SampleClass.results().getFirst();

  private AuditFile audit =
      new AuditFile(result.submission(), result.kit(), result.isolation(), List.of());

  @Test
  void isIncompleteUntilTheTestIsAuditedThatCoversTheOthers() {
    assertThat(audits.missing(result, audit)).containsExactly(SECOND);
    assertThat(audits.audited(result, audit).status()).isEqualTo(Status.INCOMPLETE);
    WORDING.assertMatches("unfinished", audits.audited(result, audit).why().getFirst());

    audit = audit.with(new Finding(SECOND, ""));
    assertThat(audits.missing(result, audit)).isEmpty();
    assertThat(audits.audited(result, audit).status()).isEqualTo(Status.GRADED);
    assertThat(audits.audited(result, audit).audit().verdict()).isEqualTo(Audit.Verdict.AGREES);
  }

  @Test
  void anEarlierAuditOfTheCoveredTestsCounts() {
    audit = audit.with(new Finding(FIRST, ""));
    assertThat(audits.missing(result, audit)).isEmpty();
    assertThat(audits.audited(result, audit).status()).isEqualTo(Status.GRADED);
  }

  @Test
  void aLabWhoseServersCannotBeProcessesHasNoAudit() throws IOException {
    Lab known = Lab.all().getFirst();
    Lab own = new Lab("backup", "backup", "backup.BackupTest", Set.of("backup"), Set.of(), "");

    assertThat(Audits.withUnaudited(result, List.of(known))).isEqualTo(result);
    List<String> why = Audits.withUnaudited(result, List.of(known, own)).why();
    WORDING.assertMatches("a custom lab", String.join("\n", why));
  }

  @Test
  void oneDifferenceIsEnoughForAReview() {
    audit = audit.with(new Finding(FIRST, "the value is wrong"));

    assertThat(audits.missing(result, audit)).isEmpty();
    SubmissionResult audited = audits.audited(result, audit);
    assertThat(audited.status()).isEqualTo(Status.REVIEW);
    assertThat(audited.why().getFirst()).contains(FIRST).doesNotContain(SECOND);
    WORDING.assertMatches("a test fails", audited.why().getFirst());
  }
}
