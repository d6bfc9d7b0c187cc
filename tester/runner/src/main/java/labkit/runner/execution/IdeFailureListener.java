package labkit.runner.execution;

import java.util.List;
import java.util.Optional;
import labkit.events.RecordedRun;
import labkit.events.Violation;
import labkit.timeline.RunSummary;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints the kit's failure report when an IDE runs a lab test directly through JUnit. JUnit finds
 * this listener in META-INF/services; the kit's runner disables that lookup.
 */
public final class IdeFailureListener implements TestExecutionListener {

  /** Installs the monitors only once, so that a class that runs simulations can replace them. */
  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    BackgroundMonitors.install();
  }

  @Override
  public void executionStarted(TestIdentifier identifier) {
    if (identifier.isTest()) {
      RecordedRun.forget(); // the previous test's run, in case this one records none
    }
  }

  @Override
  public void executionFinished(TestIdentifier identifier, TestExecutionResult result) {
    if (!identifier.isTest() || result.getStatus() != TestExecutionResult.Status.FAILED) {
      return;
    }
    List<Violation> violations =
        RecordedRun.latest().map(recording -> recording.log().explanation()).orElse(List.of());
    violations.stream().limit(1).map(Violation::line).forEach(System.out::println);
    Failure failure =
        FailureText.of(
            result.getThrowable().orElseGet(() -> new AssertionError("failed")), violations);
    FailureArtifacts.DEFAULT.serverStateLines(failure.lines()).forEach(System.out::println);
    RunSummary summary =
        new RunSummary(
            RunSummary.Result.FAILED,
            failure.reason(),
            failure.lines(),
            /* replayCommand= */ "",
            /* isSimulated= */ false);
    FailureArtifacts.DEFAULT.write(summary, Optional.empty()).forEach(System.out::println);
  }
}
