package labkit.runner.execution;

import java.util.List;
import java.util.Optional;
import labkit.events.RecordedRun;
import labkit.events.Violation;
import labkit.timeline.RunSummary;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Reports a failed lab test as the runner does, when JUnit runs it without the runner, as editors
 * do. JUnit finds this listener by META-INF/services; the runner turns that search off.
 */
public final class EditorFailure implements TestExecutionListener {

  @Override
  public void executionStarted(TestIdentifier identifier) {
    if (identifier.isTest()) {
      BackgroundMonitors.watchTests();
      RecordedRun.forget();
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
        FailureText.of(result.getThrowable().orElseGet(() -> new AssertionError("failed")))
            .because(violations);
    FailureArtifacts.USUAL.summary(failure.lines().size()).forEach(System.out::println);
    RunSummary summary =
        new RunSummary(RunSummary.Result.FAILED, failure.reason(), failure.lines(), "", false);
    FailureArtifacts.USUAL.write(summary, Optional.empty()).forEach(System.out::println);
  }
}
