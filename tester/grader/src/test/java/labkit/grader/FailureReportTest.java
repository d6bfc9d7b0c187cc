package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import labkit.cluster.CheckFailedError.Cause;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.grader.grades.JsonFile;
import labkit.grader.grades.RunFixtures;
import labkit.runner.execution.Failure;
import labkit.runner.execution.Failure.Kind;
import labkit.runner.workers.TaskResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureReportTest {

  @Test
  void aWrongResultComesBeforeAHangAndAHangBeforeAWastedRetry() {
    List<FailureReport> best =
        List.of(
            report("TestExplained", Kind.FATAL, Harm.DATA, "first wrong: x", ViolationKind.CUSTOM),
            report("TestWrong", Kind.FATAL, Harm.DATA, "", null),
            report("TestExploreCalls4A", Kind.FATAL, Harm.DATA, "", null),
            report("TestStuck", Kind.ASSERTION, Harm.PROGRESS, "observed: x", ViolationKind.CUSTOM),
            report("TestDeadlock", Kind.STANDSTILL, null, "", null),
            report(
                "TestRetried",
                Kind.FATAL,
                Harm.PROGRESS,
                "suspicious: x",
                ViolationKind.SUBMIT_REFUSED_EXECUTED),
            report("TestMiscounted", Kind.ASSERTION, null, "", null));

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
  void aStoredReportReadsBackWhole(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("report.json");
    for (String cause : List.of("", "first wrong: x")) {
      FailureReport report = report("TestWrong", Kind.FATAL, Harm.DATA, cause, null);

      JsonFile.writeCompact(file, report);

      assertThat(JsonFile.read(file, FailureReport.class)).isEqualTo(report);
    }
  }

  private static FailureReport report(
      String test,
      Kind kind,
      @Nullable Harm harm,
      String cause,
      @Nullable ViolationKind violation) {
    List<String> lines = List.of("no");
    Failure failure =
        new Failure(kind, "no", "", lines, lines, cause, violation, Cause.OTHER, harm);
    return FailureReport.of(
        RunFixtures.failed(test, 1, "no"),
        TaskResult.of(1, TaskResult.Kind.FAILED, null, failure, 0));
  }
}
