package labkit.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ProcessMode;
import labkit.cluster.RunSettings;
import labkit.events.TestOutput;
import labkit.execution.Execution;
import labkit.execution.Failure;
import labkit.execution.TestExecutor;
import labkit.verdict.Explanations;
import labkit.verdict.ReplayLine;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.Minimization;
import labkit.verdict.WorkerSetup.MonitorMode;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.verdict.WorkerSetup.SimulationSetup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A user who interrupts minimization still learns why the test failed. */
class TaskRunnerTest {

  private static final WorkerSetup SETUP =
      new WorkerSetup(
          "some.Tests",
          MonitorMode.EXPLAIN,
          WorkerSetup.Tracing.FOR_FAILURES,
          Set.of(),
          WantedFiles.NO_FILES,
          ProcessMode.NONE,
          SimulationSetup.defaults(Duration.ofSeconds(1))
              .with(RaceDetection.OFF, "", Minimization.IF_CHEAP),
          List.of());

  private static final Failure INTERRUPT = Failure.of(Failure.Kind.STOPPED, "signal: interrupt");

  private static final TestExecutor FAILING =
      new TestExecutor() {

        @Override
        public Execution execute(String test, RunSettings settings) {
          return new Execution(null, new CheckFailedError("an entry is lost"), Duration.ZERO, 1L);
        }
      };

  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private final List<String> printed = new ArrayList<>();
  private final TaskRunner runner =
      new TaskRunner(SETUP, FAILING, Explanations.load(), this::stopSearch);

  @AfterEach
  void restoreOutput() { // running a task redirects all output
    System.setOut(out);
    System.setErr(err);
    TestOutput.setStreams(null, null);
    TestOutput.begin();
  }

  private void showOpening(WorkerMessage message) {
    printed.addAll(((WorkerMessage.Failed) message).earlyFailure().opening().text());
  }

  private void stopSearch(WorkerMessage message) {
    if (message instanceof WorkerMessage.Activity) {
      TaskResult result = runner.abort(new Worker.Stop(INTERRUPT, true), this::showOpening);
      printed.addAll(result.requireFailure().lines());
    }
  }

  @Test
  void printsFailureIfMinimizationIsInterrupted() {
    runner.run(new Task(1, "TestX", 7, ReplayLine.of("rsm1", "TestX")), List::of);

    assertThat(printed).startsWith("seed 7: Fatal: an entry is lost").endsWith("signal: interrupt");
  }
}
