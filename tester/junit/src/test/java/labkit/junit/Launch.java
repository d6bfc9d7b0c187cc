package labkit.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs samples through JUnit, as an editor or Surefire does. */
record Launch(List<TestExecutionResult> results, String output) {

  /** Runs a class or {@code Class#method} of the package {@code simulated.junit}. */
  static Launch of(String sample) {
    return of(sample, Map.of());
  }

  static Launch of(String sample, Map<String, String> properties) {
    String name = "simulated.junit." + sample;
    List<TestExecutionResult> results = new ArrayList<>();
    TestExecutionListener listener =
        new TestExecutionListener() {
          @Override
          public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (test.isTest() || result.getThrowable().isPresent()) {
              results.add(result);
            }
          }
        };
    PrintStream console = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(
                      name.contains("#")
                          ? DiscoverySelectors.selectMethod(name)
                          : DiscoverySelectors.selectClass(name))
                  .configurationParameters(properties)
                  .build(),
              listener);
    } finally {
      System.setOut(console);
    }
    return new Launch(results, output.toString(UTF_8));
  }

  List<Throwable> thrown() {
    return results.stream().flatMap(result -> result.getThrowable().stream()).toList();
  }

  /** Runs a sample in a JVM of its own, which a test can kill. */
  public static void main(String[] arguments) {
    of(arguments[0], Map.of("junit.jupiter.execution.timeout.mode", "disabled"));
  }
}
