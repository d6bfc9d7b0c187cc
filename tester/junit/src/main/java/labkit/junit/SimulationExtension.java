package labkit.junit;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Runs a test and its per-test lifecycle methods in the simulator's JVM instead of this one. */
final class SimulationExtension implements InvocationInterceptor {

  private static final int MAX_PORT = 65_535;

  /** System properties that are not passed on, because the simulator's JVM has its own values. */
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

  private static Job job(List<Class<?>> classes, ExtensionContext test) {
    Method method = test.getRequiredTestMethod();
    SimulatedTest settings = findAnnotation(method, SimulatedTest.class).orElseThrow();
    if (settings.seeds() < 1 || settings.limitSeconds() < 1 || settings.seed() < 0) {
      throw new ExtensionConfigurationException(
          "@SimulatedTest: seeds, seed and limitSeconds must be positive");
    }
    Optional<Long> seeds = number(test, "sim.seeds", Integer.MAX_VALUE, "a positive number");
    // -Dsim.seeds asks for many seeds, so it cancels the annotation's one seed (0 means none).
    long defaultSeed = seeds.isPresent() ? 0 : settings.seed();
    long seed = number(test, "sim.seed", Long.MAX_VALUE, "a positive number").orElse(defaultSeed);
    Properties properties = new Properties(); // strings only, so that it can be serialized
    System.getProperties().forEach((key, value) -> properties.put("" + key, "" + value));
    properties.keySet().removeIf(key -> key.toString().matches(FIXED_PROPERTIES));
    return new Job(
        classes.stream().map(Class::getName).toList(),
        method.getName(),
        // Whether a nested class is inherited, which changes how the replay command selects it.
        classes.stream().skip(1).anyMatch(type -> !classes.contains(type.getEnclosingClass())),
        Math.max(1, seed), // the first seed
        seed > 0 ? 1 : seeds.map(Long::intValue).orElse(settings.seeds()), // the number of seeds
        flag(test, "sim.races").orElse(settings.races()),
        settings.limitSeconds(),
        properties);
  }

  /**
   * The port for debugging the simulator's JVM, if any. A debugger attached to this JVM would never
   * reach the test's breakpoints.
   */
  private static Optional<Long> debugPort(Job job, ExtensionContext test) {
    Optional<Long> port = number(test, "sim.debug", MAX_PORT, "a port");
    if (port.isPresent() || !JvmCommand.isDebugged()) {
      return port;
    }
    if (job.seeds() > 1) {
      System.out.println("note: to stop at breakpoints, choose a seed in @SimulatedTest first");
      return Optional.empty();
    }
    return Optional.of(0L); // any free port
  }

  private static Optional<Long> number(
      ExtensionContext test, String key, long max, String expected) {
    Predicate<String> isValid =
        text -> text.matches("0*[1-9][0-9]{0,17}") && Long.parseLong(text) <= max;
    return property(test, key, isValid, expected).map(Long::valueOf);
  }

  /** As in Maven, a property without a value is true. */
  private static Optional<Boolean> flag(ExtensionContext test, String key) {
    return property(test, key, text -> text.matches("(?i)true|false|"), "true or false")
        .map(text -> !text.equalsIgnoreCase("false"));
  }

  private static Optional<String> property(
      ExtensionContext test, String key, Predicate<String> isValid, String expected) {
    Optional<String> value = test.getConfigurationParameter(key).map(String::strip);
    if (value.isPresent() && !isValid.test(value.get())) {
      throw new ExtensionConfigurationException(key + "=" + value.get() + ": expected " + expected);
    }
    return value;
  }
}
