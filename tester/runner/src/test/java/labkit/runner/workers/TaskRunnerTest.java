package labkit.runner.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.Rules;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ProcessMode;
import labkit.cluster.RunSettings;
import labkit.events.TestOutput;
import labkit.runner.execution.Failure;
import labkit.runner.execution.FailureArtifacts;
import labkit.runner.execution.TestExecutor;
import labkit.runner.execution.TestOutcome;
import labkit.runner.workers.WorkerSetup.Minimization;
import labkit.runner.workers.WorkerSetup.MonitorMode;
import labkit.runner.workers.WorkerSetup.RaceDetection;
import labkit.runner.workers.WorkerSetup.SimulationSetup;
import labkit.simulator.StallPoint;
import labkit.simulator.ThreadStall;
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
          FailureArtifacts.NO_FILES,
          ProcessMode.NONE,
          SimulationSetup.defaults(Duration.ofSeconds(1))
              .with(RaceDetection.OFF, "", Minimization.IF_CHEAP),
          List.of());

  private static final Failure INTERRUPT = Failure.of(Failure.Kind.STOPPED, "signal: interrupt");

  private static final TestExecutor FAILING =
      new TestExecutor() {

        @Override
        public TestOutcome execute(String test, RunSettings settings) {
          return new TestOutcome(null, new CheckFailedError("an entry is lost"), Duration.ZERO, 1L);
        }
      };

  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private final List<String> printed = new ArrayList<>();
  private final TaskRunner runner = new TaskRunner(SETUP, FAILING, this::stopSearch);

  @AfterEach
  void restoreOutput() { // running a task redirects all output
    System.setOut(out);
    System.setErr(err);
    TestOutput.setKitStream(null);
    TestOutput.begin();
  }

  @Test
  void onlyTheOldRulesExploreTheStallPointsOfAnAttack() {
    ThreadStall.Summary ofRun = ThreadStall.Summary.NONE;
    ThreadStall.Summary ofAttack =
        new ThreadStall.Summary(
            List.of(new StallPoint(1, StallPoint.Kind.BASIC, "Raft.java:1")), Optional.empty());

    assertThat(Judge.stallsToExplore(Rules.V1_2_0, ofRun, ofAttack)).isSameAs(ofAttack);
    assertThat(Judge.stallsToExplore(Rules.V1_3_0, ofRun, ofAttack)).isSameAs(ofRun);
  }

  private void stopSearch(WorkerMessage message) {
    if (message.activity() != null) {
      TaskResult result = runner.abort(new Worker.Stop(INTERRUPT, true), printed::add);
      printed.addAll(result.requireFailure().lines());
    }
  }

  @Test
  void printsFailureIfMinimizationIsInterrupted() {
    runner.run(new Task(1, "TestX", 7, new ReplayLine("rsm1", "some.Tests", List.of(), "")));

    assertThat(printed).startsWith("seed 7: Fatal: an entry is lost").endsWith("signal: interrupt");
  }
}
