package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.runner.OrderedOutput.PendingRun;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrderedOutputTest {

  private static final TaskResult PASSED = TaskResult.of(0, TaskResult.Kind.PASSED, null, null, 0);

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final PendingRun a = new PendingRun(0, new Run("TestA", 1));
  private final PendingRun b = new PendingRun(1, new Run("TestB", 1));
  private PerRunReport reporter = reporter("-v");
  private OrderedOutput output = new OrderedOutput(reporter);

  @Test
  void printsEachTestWholeAndInOrder() {
    output.printed(b, "b1");
    output.printed(a, "a1");
    output.printed(b, "b2");
    output.ended(b, PASSED, false);
    assertThat(lines()).isEmpty();

    output.printed(a, "a2");
    output.ended(a, PASSED, false);
    assertThat(String.join("|", lines()))
        .isEqualTo(
            "=== RUN   TestA|a1|a2|--- PASS: TestA (0.00s)|"
                + "=== RUN   TestB|b1|b2|--- PASS: TestB (0.00s)");
  }

  @Test
  void anInconclusiveFailureFailsButBlamesTheMachine() {
    Failure failure =
        Failure.of(Failure.Kind.FATAL, "no leader")
            .plus(
                Report.of(Role.DIAGNOSIS, 4, "observed: possible problem: S1 sends no heartbeats"));
    output.ended(a, TaskResult.of(0, TaskResult.Kind.FAILED, null, failure, 0), true);

    assertThat(String.join("\n", lines()))
        .containsSubsequence("Fatal: no leader", "note: ", "overloaded", "replay: ", "--- FAIL")
        .doesNotContain("observed");
    assertThat(reporter.hasFailed()).isTrue();
  }

  @Test
  void anInterruptedTestKeepsTheOtherResultsOfItsRepetition(@TempDir Path folder)
      throws IOException {
    reporter = reporter("-xml=" + folder.resolve("report.xml"));
    output = new OrderedOutput(reporter);
    List<TestMethod> tests =
        List.of(new TestMethod("", "TestA", null), new TestMethod("", "TestB", null));
    reporter.commandStarted(Suite.of(reporter.flags, tests, Set.of()));
    output.ended(b, PASSED, false);
    output.ended(new PendingRun(2, new Run("TestA", 2)), PASSED, false);

    output.printFinished();
    output.printLive(a);
    output.printed(a, "where the threads are now:");

    assertThat(lines()).endsWith("=== RUN   TestA", "where the threads are now:");
    assertThat(Files.readString(folder.resolve("report.xml")))
        .contains("tests=\"2\" skipped=\"0\" failures=\"0\" errors=\"1\"");
    assertThat(Files.readString(folder.resolve("report-2.xml")))
        .contains("tests=\"2\" skipped=\"1\" failures=\"0\" errors=\"0\"");
  }

  private PerRunReport reporter(String flag) {
    return new PerRunReport(
        Flags.parse("some.Tests", "-seed=1", flag), new Console(out, "some", Console.Format.TEXT));
  }

  private List<String> lines() {
    return out.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
