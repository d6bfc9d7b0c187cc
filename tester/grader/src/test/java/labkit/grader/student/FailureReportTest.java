package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import labkit.cluster.CheckFailedError.Cause;
import labkit.events.Harm;
import labkit.events.Violation.Certainty;
import labkit.grader.grades.RunFixtures;
import labkit.runner.execution.Failure;
import labkit.runner.execution.Failure.Kind;
import labkit.runner.workers.TaskResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureReportTest {

  @Test
  void aWrongResultComesBeforeAHangAndAHangBeforeAWrongCount() {
    List<FailureReport> best =
        List.of(
            report("TestExplained", Kind.FATAL, Harm.DATA, Certainty.SURE),
            report("TestWrong", Kind.FATAL, Harm.DATA, null),
            report("TestExploreCalls4A", Kind.FATAL, Harm.DATA, null),
            report("TestSuspected", Kind.FATAL, Harm.PROGRESS, Certainty.SUSPECTED),
            report("TestStuck", Kind.ASSERTION, Harm.PROGRESS, Certainty.OBSERVED),
            report("TestDeadlock", Kind.STANDSTILL, null, null),
            report("TestMiscounted", Kind.ASSERTION, null, null));

    assertThat(best.reversed().stream().sorted(FailureReport.MOST_USEFUL_FIRST))
        .containsExactlyElementsOf(best);
  }

  @Test
  void theGradersVerdictReplacesTheWorkersForANondeterministicRun() {
    TaskResult passed = TaskResult.of(1, TaskResult.Kind.PASSED, null, null, 0);

    FailureReport report =
        FailureReport.of(RunFixtures.passed("TestA", 1).asNondeterministic("it varies"), passed);

    assertThat(report.lines()).containsExactly("Fatal: it varies");
    assertThat(report.lacksTraces()).isFalse();
  }

  @Test
  void aStoredReportReadsBackWhole(@TempDir Path folder) {
    Path file = folder.resolve("report.json");
    for (Certainty cause : Arrays.asList(null, Certainty.SURE)) {
      FailureReport report = report("TestWrong", Kind.FATAL, Harm.DATA, cause);
      CachedRecord.write(file, report);
      assertThat(CachedRecord.read(file, FailureReport.class)).contains(report);
    }
  }

  private static FailureReport report(
      String test, Kind kind, @Nullable Harm harm, @Nullable Certainty cause) {
    List<String> lines = List.of("no");
    Failure failure = new Failure(kind, "no", "", lines, List.of(), lines, "", null, cause, Cause.OTHER, harm);
    return FailureReport.of(
        RunFixtures.failed(test, 1, "no"),
        TaskResult.of(1, TaskResult.Kind.FAILED, null, failure, 0));
  }
}
