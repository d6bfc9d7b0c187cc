package labkit.execution;

import java.time.Duration;
import labkit.cluster.RunSettings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs tests in real time through JUnit. Each test is a separate JUnit execution, so that a run can
 * stop after any of them.
 */
public final class JUnitTestExecutor implements TestExecutor {

  private final Class<?> testClass;
  private final Launcher launcher = newLauncher();

  public JUnitTestExecutor(Class<?> testClass) {
    this.testClass = testClass;
  }

  // Disables class path scanning, which is slow and could make a run depend on unrelated jars.
  private static Launcher newLauncher() {
    return LauncherFactory.create(
        LauncherConfig.builder()
            .enableTestEngineAutoRegistration(false)
            .enableLauncherSessionListenerAutoRegistration(false)
            .enableLauncherDiscoveryListenerAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .enablePostDiscoveryFilterAutoRegistration(false)
            .addTestEngines(new JupiterTestEngine())
            .build());
  }

  @Override
  public Execution execute(String test, RunSettings settings) {
    long startNanos = System.nanoTime();
    Collector collector = new Collector();
    try {
      LoadedTest found = TestFinder.findByName(test, testClass).orElseThrow();
      launcher.execute(
          LauncherDiscoveryRequestBuilder.request()
              .selectors(selector(found))
              .filters(onlyMethod(found.method().getName()))
              .enableImplicitConfigurationParameters(false)
              .configurationParameters(settings.asParameters())
              .build(),
          collector);
    } catch (Throwable e) { // JUnit rethrows some errors of a test, such as an OutOfMemoryError
      collector.failure = e;
    }
    return collector.outcome(Duration.ofNanos(System.nanoTime() - startNanos));
  }

  @Override
  public boolean isOwn(String test) {
    return TestFinder.isOwn(test, testClass);
  }

  /** A nested or overloaded test is selected through its class, and then filtered by name. */
  private static DiscoverySelector selector(LoadedTest test) {
    return !test.isNested() && !test.isOwn()
        ? DiscoverySelectors.selectMethod(test.owner(), test.method())
        : DiscoverySelectors.selectClass(test.owner());
  }

  private static PostDiscoveryFilter onlyMethod(String name) {
    return test ->
        FilterResult.includedIf(
            test.getSource().orElse(null) instanceof MethodSource method
                && method.getMethodName().equals(name));
  }

  private static final class Collector implements TestExecutionListener {

    private @Nullable String skipReason;
    private @Nullable Throwable failure;
    private boolean hasPassed;

    @Override
    public void executionSkipped(TestIdentifier identifier, String reason) {
      skipReason = skipReason == null ? reason : skipReason;
    }

    // A failed assumption counts as a failure. Otherwise a solution could throw the same exception
    // to skip a test that it fails. An undecided run is aborted too, but the Judge never passes it.
    @Override
    public void executionFinished(TestIdentifier identifier, TestExecutionResult result) {
      boolean isUndecided =
          result.getStatus() == TestExecutionResult.Status.ABORTED
              && RunEvidence.collect().undecidedCheck().isPresent();
      if (result.getStatus() == TestExecutionResult.Status.SUCCESSFUL || isUndecided) {
        hasPassed |= identifier.isTest();
      } else if (failure == null) { // the first failure is the most informative
        failure = result.getThrowable().orElseGet(() -> new AssertionError("failed"));
      }
    }

    Execution outcome(Duration time) {
      if (failure == null && skipReason == null && !hasPassed) {
        failure = new AssertionError("JUnit did not run any test");
      }
      return new Execution(failure == null ? skipReason : null, failure, time, null);
    }
  }
}
