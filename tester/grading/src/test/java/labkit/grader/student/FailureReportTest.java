package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.Failure;
import labkit.execution.Failure.Kind;
import labkit.grader.grades.RunFixtures;
import labkit.verdict.TaskResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureReportTest {

  @Test
  void aRerunsReportReplacesTheBareOne() {
    FailureReport report = report("Fatal: no");

    assertThat(
            report.withTraces(Optional.of(failure("Fatal: no", "at A.java:1")), "").report().text())
        .containsExactly("Fatal: no", "at A.java:1");
    assertThat(
            report.withTraces(Optional.of(failure("Fatal: no; S1 is stuck")), "").report().text())
        .containsExactly("Fatal: no; S1 is stuck");
    assertThat(report.withTraces(Optional.empty(), "").report().text())
        .containsExactly("Fatal: no");
  }

  @Test
  void saysWhyItHasNoLinesUntilARerunSucceeds() {
    FailureReport report = report("Fatal: no").withoutTraces().withoutTraces();

    assertThat(report.notes().text())
        .singleElement()
        .asString()
        .contains("no timeline", "was killed");
    assertThat(report.lacksTraces()).isTrue();
    assertThat(report.withTraces(Optional.of(failure("Fatal: no")), "").notes().text()).isEmpty();
    assertThat(report.withTraces(Optional.empty(), "").notes().text())
        .singleElement()
        .asString()
        .contains("too slow");
  }

  @Test
  void includesTheNotesThatAReplayPrintsBelowTheFailure() {
    TaskResult bare = failure("Fatal: no");
    TaskResult.Details details =
        new TaskResult.Details(Report.of(Role.NOTE, 0, "note: unread"), null);
    TaskResult traced =
        new TaskResult(
            1, bare.kind(), null, bare.failure(), 0, null, List.of(), bare.work(), details);

    assertThat(report("Fatal: no").withTraces(Optional.of(traced), "").report().text())
        .containsExactly("Fatal: no", "note: unread");
  }

  @Test
  void theGradersVerdictReplacesTheWorkersForANondeterministicRun() {
    TaskResult passed = TaskResult.of(1, TaskResult.Kind.PASSED, null, null, 0);

    FailureReport report =
        FailureReport.of(RunFixtures.passed("TestA", 1).asNondeterministic("it varies"), passed);

    assertThat(report.report().text()).containsExactly("Fatal: it varies");
    assertThat(report.lacksTraces()).isFalse();
  }

  @Test
  void aStoredReportReadsBackWhole(@TempDir Path folder) {
    Path file = folder.resolve("report.json");
    FailureReport report = report("Fatal: no");
    CachedRecord.write(file, report);
    assertThat(CachedRecord.read(file, FailureReport.class)).contains(report);
  }

  private static FailureReport report(String line) {
    return FailureReport.of(RunFixtures.failed("TestA", 1, "no"), failure(line));
  }

  private static TaskResult failure(String... lines) {
    Failure failure = Failure.of(Kind.FATAL, "no").with(Report.of(Role.MESSAGE, 0, List.of(lines)));
    return TaskResult.of(1, TaskResult.Kind.FAILED, null, failure, 0);
  }
}
