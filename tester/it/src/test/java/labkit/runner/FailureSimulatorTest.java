package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import labkit.ProjectLayout;
import labkit.cluster.CheckFailedError;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.report.Screen;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real-time failure borrows the diagnosis of a simulation that fails in the same way. */
class FailureSimulatorTest {
  private static final Failure TIMEOUT =
      FailureText.of(CheckFailedError.outOfTime("test took too long", new StackTraceElement[0]));

  @Test
  void comparesFailuresWithoutNumbersOrExplanations() {
    Failure real = FailureText.of(new CheckFailedError("one(10) failed").withMessage("S1 is slow"));
    Failure simulated =
        FailureText.of(new CheckFailedError("one(7) failed").withMessage("deadlock"));

    assertThat(FailureSimulator.isSameFailure(real, simulated)).isTrue();
    assertThat(FailureSimulator.isSameFailure(real, fatal("no leader"))).isFalse();
    assertThat(FailureSimulator.isSameFailure(real, TIMEOUT)).isFalse();
    assertThat(FailureSimulator.isSameFailure(Failure.of(Failure.Kind.STANDSTILL, "a"), TIMEOUT))
        .isTrue();
  }

  @Test
  void marksTheDiagnosisAndCutsItToFitTheScreen() {
    Failure verbose = fatal("b").plus(Report.of(Role.DETAIL, 0, Collections.nCopies(40, "more")));

    List<String> lines =
        FailureSimulator.diagnosis(failed(TIMEOUT), failed(verbose), 3, "make it").text();

    assertThat(lines.getFirst()).startsWith("    simulation: seed 3 ");
    assertThat(lines.subList(1, lines.size())).allMatch(line -> line.startsWith("    | "));
    assertThat(lines).endsWith("    | replay: make it").hasSizeLessThan(Screen.ROWS);
  }

  @Test
  @Tag("long")
  void simulatesAHangAndGivesItsReplayCommand() {
    TaskResult result = simulator().diagnose(new Run("TestHangsWithServers", 7), failed(TIMEOUT));

    assertThat(result.requireFailure()).isEqualTo(TIMEOUT);
    assertThat(String.join("\n", result.report().only(Role.SIMULATION).text()))
        .contains("| Fatal: test took longer", "| replay: make SIM=1 SEED=1 ");
  }

  @Test
  void leavesTheResultAloneInProcessMode() {
    TaskResult real = failed(TIMEOUT);

    assertThat(simulator("-process=1").diagnose(new Run("TestHangsWithServers", 7), real))
        .isSameAs(real);
  }

  private static FailureSimulator simulator(String... flags) {
    Console console = new Console(OutputStream.nullOutputStream(), "", Console.Format.TEXT);
    Launch launch = Launch.of(ProjectLayout.CURRENT, BuiltKit.WITH_TESTS, List.of());
    List<String> arguments = List.of(ArrayUtils.addAll(flags, "fixtures.Pictured", "-target=rsm1"));
    return new FailureSimulator(Reporter.of(Flags.parse(Map.of(), arguments, launch), console));
  }

  private static Failure fatal(String reason) {
    return Failure.of(Failure.Kind.FATAL, reason);
  }

  private static TaskResult failed(Failure failure) {
    return TaskResult.of(1, TaskResult.Kind.FAILED, null, failure, 0);
  }
}
