package labkit.runner;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.TestName;
import labkit.UsageException;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.events.Violation;
import labkit.execution.BackgroundMonitors;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.execution.RunEvidence;
import labkit.execution.TestFinder;
import labkit.explain.FailureArtifacts;
import labkit.simulator.Simulation;
import labkit.timeline.RunSummary;
import labkit.verdict.WantedFiles;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints the kit's failure report when JUnit itself runs a lab test, in real time. JUnit finds this
 * listener in META-INF/services; the kit's runner disables that lookup.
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
    if (result.getStatus() == TestExecutionResult.Status.ABORTED
        && identifier.getSource().orElse(null) instanceof MethodSource method) {
      suggestSimulating(method);
    }
    if (!identifier.isTest()
        || result.getStatus() != TestExecutionResult.Status.FAILED
        || result.getThrowable().orElse(null) instanceof EditorExtension.ReportedFailure) {
      return;
    }
    RunEvidence evidence = RunEvidence.collect();
    List<Violation> violations = evidence.explainingViolations();
    violations.stream().limit(1).map(Violation::line).forEach(System.out::println);
    Failure failure =
        FailureText.of(
            result.getThrowable().orElseGet(() -> new AssertionError("failed")), violations);
    FailureArtifacts.serverNotes(evidence).text().forEach(System.out::println);
    String replay = "";
    Optional<RecordedRun> run = evidence.recording();
    Optional<SuggestedCommands> commands =
        run.isPresent() && identifier.getSource().orElse(null) instanceof MethodSource method
            ? commandsFor(method.getJavaClass())
            : Optional.empty();
    if (run.isPresent() && commands.isPresent()) {
      replay = commands.get().replay(run.get().test(), run.get().seed());
      Report.replay(Report.INDENT, replay)
          .plus(commands.get().huntLine(run.get().test()))
          .text()
          .forEach(System.out::println);
    }
    RunSummary summary =
        new RunSummary(
            RunSummary.Result.FAILED,
            failure.reason(),
            failure.report(),
            replay,
            /* isSimulated= */ false);
    FailureArtifacts.write(WantedFiles.DEFAULT, evidence, summary, Optional.empty())
        .forEach(System.out::println);
  }

  /** A script test skips itself in real time. */
  private static void suggestSimulating(MethodSource method) {
    String test = method.getMethodName();
    if (TestName.of(test).isScript() && !Simulation.isAvailable()) {
      commandsFor(method.getJavaClass(), "-sim")
          .map(commands ->
              "%s runs only in simulation: %s".formatted(test, commands.replay(test, 1)))
          .ifPresent(System.out::println);
    }
  }

  /** The commands of the first lab that runs this class's tests; empty if none does. */
  static Optional<SuggestedCommands> commandsFor(Class<?> testClass, String... flags) {
    try {
      return Lab.all(ProjectLayout.CURRENT).stream()
          .filter(lab -> includes(lab, testClass))
          .findFirst()
          .map(lab -> ArrayUtils.addAll(flags, lab.testClass(), "-target", lab.name()))
          .map(arguments -> new SuggestedCommands(Flags.parse(arguments)));
    } catch (IOException | UsageException _) {
      return Optional.empty(); // this folder has no list of labs
    }
  }

  private static boolean includes(Lab lab, Class<?> testClass) {
    try {
      Class<?> root = Class.forName(lab.testClass(), false, testClass.getClassLoader());
      return TestFinder.withIncluded(root).contains(testClass.getNestHost());
    } catch (ClassNotFoundException | LinkageError _) {
      return false; // that lab has not been compiled
    }
  }
}
