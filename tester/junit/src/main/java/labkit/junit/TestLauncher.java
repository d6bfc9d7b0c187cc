package labkit.junit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import labkit.simulator.Simulation.Body;
import labkit.simulator.hooks.InitializerHooks;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;

/**
 * Runs one test inside a simulation, with the project's own version of JUnit. Lifecycle methods,
 * parameters and extensions therefore work as they do anywhere else.
 */
final class TestLauncher {

  /** JUnit's JVM has already evaluated the conditions, and it enforces the timeouts. */
  private static final Map<String, String> FIXED_CONFIGURATION =
      Map.of(
          SimulationExtension.IS_SIMULATED,
          "true",
          "junit.jupiter.conditions.deactivate",
          "*",
          "junit.jupiter.execution.parallel.enabled",
          "false",
          "junit.jupiter.execution.timeout.mode",
          "disabled",
          "junit.platform.output.capture.stderr",
          "false",
          "junit.platform.output.capture.stdout",
          "false");

  /** Has none of the project's listeners or other engines, which would report on every seed. */
  private static final Launcher LAUNCHER =
      LauncherFactory.create(
          LauncherConfig.builder()
              .enableLauncherDiscoveryListenerAutoRegistration(false)
              .enableLauncherSessionListenerAutoRegistration(false)
              .enablePostDiscoveryFilterAutoRegistration(false)
              .enableTestEngineAutoRegistration(false)
              .enableTestExecutionListenerAutoRegistration(false)
              .addTestEngines(jupiterEngine())
              .build());

  private static final class Results implements TestExecutionListener {

    final List<Throwable> thrown = new ArrayList<>();
    boolean hasTestRun;

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
      hasTestRun |= test.isTest();
      boolean isAborted = result.getStatus() == TestExecutionResult.Status.ABORTED;
      result.getThrowable().map(it -> isAborted ? asAborted(it) : it).ifPresent(thrown::add);
    }

    /** Jupiter also aborts on JUnit 4's exception, which AssertJ throws if JUnit 4 is present. */
    private static Throwable asAborted(Throwable cause) {
      return cause instanceof TestAbortedException
          ? cause
          : new TestAbortedException(cause.getMessage(), cause);
    }
  }

  private TestLauncher() {}

  private static TestEngine jupiterEngine() {
    return ServiceLoader.load(TestEngine.class).stream()
        .filter(engine -> engine.type().getName().startsWith("org.junit.jupiter."))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("junit-jupiter-engine is missing"))
        .get();
  }

  /** Finds the test, and returns the body for one run. Call this outside the simulation. */
  static Body prepare(Job job) {
    TestPlan plan =
        LAUNCHER.discover(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectUniqueId(job.test().uniqueId()))
                .configurationParameter(TempDirs.FACTORY_PARAMETER, TempDirs.class.getName())
                .configurationParameters(job.configuration())
                .configurationParameters(FIXED_CONFIGURATION)
                .build());
    return () -> run(plan, job.test());
  }

  private static void run(TestPlan plan, TestId test) throws Throwable {
    // JUnit reads static fields by reflection, which would not rerun their initializers.
    for (String name : test.classes()) {
      InitializerHooks.forName(name);
    }
    Results results = new Results();
    LAUNCHER.execute(plan, results);
    List<Throwable> thrown = results.thrown;
    if (!thrown.isEmpty()) {
      // A failure in @AfterAll outranks a failed assumption.
      thrown.sort(Comparator.comparing(TestAbortedException.class::isInstance));
      Throwable first = thrown.getFirst();
      thrown.stream().filter(other -> !other.equals(first)).forEach(first::addSuppressed);
      throw first;
    }
    if (!results.hasTestRun) {
      throw new IllegalStateException("JUnit did not run the test inside the simulation");
    }
  }
}
