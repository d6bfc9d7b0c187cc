package labkit.cluster.internal;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import labkit.TestName;
import labkit.cluster.LabTest;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import org.junit.jupiter.api.Test;

/** Runs a test inside a simulation, without JUnit's engine, which is not simulated. */
public final class SimulatedTest {

  private SimulatedTest() {}

  /**
   * Runs a test method and throws its first failure. A user's scenario script has no method of its
   * own, so the one named TestScript runs it.
   */
  public static void run(String className, String test, RunSettings settings) throws Throwable {
    run(className, test, settings, List.of(), List.of());
  }

  /** The same, between the class's {@code @BeforeEach} and {@code @AfterEach} methods. */
  public static void run(
      String className,
      String test,
      RunSettings settings,
      List<Method> beforeEach,
      List<Method> afterEach)
      throws Throwable {
    Class<?> testClass = Class.forName(className);
    Constructor<?> constructor = testClass.getDeclaredConstructor();
    constructor.setAccessible(true);
    Method method = method(testClass, test, settings.script().isPresent());
    Object instance = constructor.newInstance();
    for (Method setUp : beforeEach) {
      invoke(setUp, instance);
    }
    TestRun.execute(
        className,
        test,
        settings.withTimeLimitOf(testClass),
        LabTest.Extension.withAssumptionsOf(testClass, () -> invoke(method, instance)));
    // A failed run needs no cleanup, because the rest of the simulation never runs again.
    for (Method tearDown : afterEach) {
      invoke(tearDown, instance);
    }
  }

  private static Method method(Class<?> testClass, String test, boolean runsScript)
      throws NoSuchMethodException {
    // Require @Test, so that a script named like a helper method does not run that helper.
    boolean isTest =
        find(testClass, test).filter(method -> method.isAnnotationPresent(Test.class)).isPresent();
    String name = runsScript && !isTest ? TestName.Kind.SCRIPT.prefix() : test;
    return find(testClass, name)
        .orElseThrow(() -> new NoSuchMethodException(testClass.getName() + "." + name + "()"));
  }

  /** Finds a declared or inherited method with no parameters. */
  private static Optional<Method> find(Class<?> testClass, String name) {
    for (Class<?> type = testClass; type != Object.class; type = type.getSuperclass()) {
      try {
        return Optional.of(type.getDeclaredMethod(name));
      } catch (NoSuchMethodException _) {
        // It may be inherited.
      }
    }
    try {
      return Optional.of(testClass.getMethod(name)); // such as an interface's default method
    } catch (NoSuchMethodException _) {
      return Optional.empty();
    }
  }

  private static void invoke(Method method, Object instance) throws Throwable {
    method.setAccessible(true);
    try {
      method.invoke(instance);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
