package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.stream.Stream;
import labkit.events.Notice;
import labkit.events.WorkDone;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import labkit.verdict.TaskResult.Kind;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever its format, a report passes only if every selected run has finished and is decided. */
class CommandResultTest {

  /** The first of two tests passes. The second has this result, or none if it never finishes. */
  @ParameterizedTest
  @CsvSource({
    "PASSED,        PASS,      0",
    "SKIPPED,       PASS,      0",
    "UNDECIDED,     UNDECIDED, 3",
    "FAILED,        FAIL,      1",
    "WORKER_EXITED, FAIL,      1",
    ",              FAIL,      1"
  })
  void theWorstRunDecides(@Nullable Kind second, String word, int status) {
    for (String mode : List.of("-v", "-sim", "-seeds=1-1", "-explore")) {
      Flags flags = Flags.parse("some.ScriptTest", mode);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      Reporter reporter = Reporter.of(flags, new Console(out, "some", Console.Format.TEXT));
      List<TestMethod> tests =
          Stream.of("TestX", "TestY").map(name -> new TestMethod("some", name, null)).toList();
      reporter.commandStarted(new Suite(flags.testClass, tests, tests, List.of()));

      run(reporter, "TestX", Kind.PASSED);
      if (second != null) {
        run(reporter, "TestY", second);
      }

      assertThat(new RunShutdown(reporter, (_, _) -> false, () -> {}).finishNormally())
          .as(mode)
          .isEqualTo(status);
      assertThat(out.toString(UTF_8).lines()).as(mode).contains(word);
    }
  }

  private static void run(Reporter reporter, String test, Kind kind) {
    boolean isFailure = kind == Kind.FAILED || kind == Kind.WORKER_EXITED;
    Run run = new Run(test, 1);
    reporter.runStarted(run);
    reporter.runEnded(
        run,
        new TaskResult(
            1,
            kind,
            kind == Kind.SKIPPED ? "S0 stepped down" : null,
            isFailure ? Failure.of(Failure.Kind.FATAL, "wrong") : null,
            0,
            null,
            kind == Kind.UNDECIDED ? List.of(Notice.undecided("a check crashed")) : List.of(),
            WorkDone.NONE,
            TaskResult.Details.NONE));
  }
}
