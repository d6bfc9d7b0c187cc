package labkit.runner.execution;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.cluster.RunSettings;
import labkit.cluster.raft.PlaysScript;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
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
  private final Map<String, UniqueId> ids = new HashMap<>();

  public JUnitTestExecutor(Class<?> testClass) {
    this.testClass = testClass;
    BackgroundMonitors.install();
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
  public List<TestMethod> tests() {
    List<Class<?>> classes = TestClasses.of(testClass);
    TestPlan plan =
        launcher.discover(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(classes.stream().map(DiscoverySelectors::selectClass).toList())
                .enableImplicitConfigurationParameters(false)
                .build());
    plan.getRoots().stream()
        .flatMap(root -> plan.getDescendants(root).stream())
        .forEach(test -> {
          if (test.getSource().orElse(null) instanceof MethodSource method
              && !method.getJavaMethod().isAnnotationPresent(PlaysScript.class)) {
            ids.put(method.getMethodName(), test.getUniqueIdObject());
          }
        });
    List<String> order =
        classes.stream().flatMap(type -> TestClasses.methodNames(type).stream()).toList();
    return ids.keySet().stream()
        .sorted(Comparator.<String>comparingInt(order::indexOf).thenComparing(name -> name))
        .map(name -> TestMethod.of(TestClasses.ownerOf(name, testClass), name))
        .toList();
  }

  @Override
  public TestOutcome execute(String test, RunSettings settings) {
    long startNanos = System.nanoTime();
    Collector collector = new Collector();
    try {
      launcher.execute(
          LauncherDiscoveryRequestBuilder.request()
              .selectors(DiscoverySelectors.selectUniqueId(ids.get(test)))
              .enableImplicitConfigurationParameters(false)
              .configurationParameters(settings.asParameters())
              .build(),
          collector);
    } catch (Throwable e) { // JUnit rethrows some errors of a test, such as an OutOfMemoryError
      collector.failure = e;
    }
    return collector.outcome(Duration.ofNanos(System.nanoTime() - startNanos));
  }

  private static final class Collector implements TestExecutionListener {

    private @Nullable String skipped;
    private @Nullable Throwable failure;
    private boolean hasPassed;

    @Override
    public void executionSkipped(TestIdentifier identifier, String reason) {
      skipped = skipped == null ? reason : skipped;
    }

    // A failed assumption counts as a failure. Otherwise a solution could throw the same exception
    // to skip a test that it fails.
    @Override
    public void executionFinished(TestIdentifier identifier, TestExecutionResult result) {
      if (result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
        hasPassed |= identifier.isTest();
      } else if (failure == null) { // the first failure is the most informative
        failure = result.getThrowable().orElseGet(() -> new AssertionError("failed"));
      }
    }

    TestOutcome outcome(Duration time) {
      if (failure == null && skipped == null && !hasPassed) {
        failure = new AssertionError("JUnit did not run any test");
      }
      return new TestOutcome(failure == null ? skipped : null, failure, time, null);
    }
  }
}
