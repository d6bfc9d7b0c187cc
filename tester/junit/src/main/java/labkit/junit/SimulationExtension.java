package labkit.junit;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs a test in the simulator's JVM instead of this one. */
final class SimulationExtension implements InvocationInterceptor {

  private static final int MAX_PORT = 65_535;

  /** The simulator's JVM has its own values for these. */
  private static final String FIXED_PROPERTIES =
      "java\\.class\\.path|user\\.(country|language|timezone)";

  @Override
  public void interceptTestMethod(
      Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext test)
      throws Throwable {
    invocation.skip();
    List<Class<?>> classes =
        test.getRequiredTestInstances().getAllInstances().stream()
            .<Class<?>>map(Object::getClass)
            .toList();
    UnsupportedFeatures.check(classes, test);
    Job job = job(classes, test);
    Throwable thrown =
        SimulatorJvm.run(JvmCommand.of(job, classes.getLast(), debugPort(job, test)), job).thrown();
    if (thrown != null) {
      throw thrown;
    }
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext test) {
    invocation.skip();
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext test) {
    invocation.skip();
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext test) {
    throw new ExtensionConfigurationException(
        "@SimulatedTest cannot be combined with @ParameterizedTest or @RepeatedTest");
  }

  private static Job job(List<Class<?>> classes, ExtensionContext test) {
    Method method = test.getRequiredTestMethod();
    SimulatedTest settings =
        AnnotationSupport.findAnnotation(method, SimulatedTest.class).orElseThrow();
    if (settings.seeds() < 1 || settings.limitSeconds() < 1 || settings.seed() < 0) {
      throw new ExtensionConfigurationException(
          "@SimulatedTest: seeds, seed and limitSeconds must be positive");
    }
    Optional<Long> seeds = number(test, "sim.seeds", Integer.MAX_VALUE);
    long seed =
        number(test, "sim.seed", Long.MAX_VALUE).orElse(seeds.isPresent() ? 0 : settings.seed());
    Map<String, String> properties = new HashMap<>();
    System.getProperties().forEach((key, value) -> properties.put("" + key, "" + value));
    properties.keySet().removeIf(key -> key.matches(FIXED_PROPERTIES));
    return new Job(
        classes.stream().map(Class::getName).toList(),
        method.getName(),
        Math.max(1, seed),
        seed > 0 ? 1 : seeds.map(Long::intValue).orElse(settings.seeds()),
        flag(test, "sim.races").orElse(settings.races()),
        settings.limitSeconds(),
        properties);
  }

  /** The editor's debugger is attached to this JVM, where no breakpoint in the test is reached. */
  private static Optional<Long> debugPort(Job job, ExtensionContext test) {
    Optional<Long> port = number(test, "sim.debug", MAX_PORT);
    if (port.isPresent() || !JvmCommand.isDebugged()) {
      return port;
    }
    if (job.seeds() > 1) {
      System.out.println("note: to stop at breakpoints, choose a seed in @SimulatedTest first");
      return Optional.empty();
    }
    return Optional.of(0L); // any free port
  }

  private static Optional<Long> number(ExtensionContext test, String key, long max) {
    return test.getConfigurationParameter(key)
        .map(text -> {
          long value = text.strip().matches("[0-9]{1,18}") ? Long.parseLong(text.strip()) : 0;
          if (value < 1 || value > max) {
            throw invalid(key, text, key.equals("sim.debug") ? "a port" : "a positive number");
          }
          return value;
        });
  }

  private static Optional<Boolean> flag(ExtensionContext test, String key) {
    return test.getConfigurationParameter(key)
        .map(text -> {
          if (!text.matches("(?i)true|false|")) {
            throw invalid(key, text, "true or false");
          }
          return !text.equalsIgnoreCase("false");
        });
  }

  private static RuntimeException invalid(String key, String text, String expected) {
    return new ExtensionConfigurationException("%s=%s: expected %s".formatted(key, text, expected));
  }
}
