package labkit.cluster;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs a test inside a simulation. It does not use JUnit, which is not simulated. */
public final class SimulatedTest {

  private static final String METHOD_OF_SCRIPTS = "TestScript";

  private SimulatedTest() {}

  /**
   * Runs a test method of a class, as {@link LabTest} does. A script that a user has named has no
   * method of its own, but one that runs any of them.
   *
   * @throws Throwable the first failure
   */
  public static void run(String className, String test, RunSettings settings) throws Throwable {
    Class<?> testClass = Class.forName(className);
    Constructor<?> constructor = testClass.getDeclaredConstructor();
    constructor.setAccessible(true);
    Method method = method(testClass, test, settings.script().isPresent());
    method.setAccessible(true);
    Object instance = constructor.newInstance();
    TestRun.execute(test, settings.withLimitOf(testClass), () -> invoke(method, instance));
  }

  private static Method method(Class<?> testClass, String test, boolean runsScript)
      throws NoSuchMethodException {
    boolean isTest = // a script may have the name of any other method
        find(testClass, test).filter(method -> method.isAnnotationPresent(Test.class)).isPresent();
    String name = runsScript && !isTest ? METHOD_OF_SCRIPTS : test;
    return find(testClass, name)
        .orElseThrow(() -> new NoSuchMethodException(testClass.getName() + "." + name + "()"));
  }

  /** The method without parameters that a class declares, or inherits from a class or interface. */
  private static Optional<Method> find(Class<?> testClass, String name) {
    Stream<Method> declared =
        Stream.<Class<?>>iterate(testClass, type -> type != Object.class, Class::getSuperclass)
            .flatMap(type -> Arrays.stream(type.getDeclaredMethods()));
    return Stream.concat(declared, Arrays.stream(testClass.getMethods()))
        .filter(method -> method.getName().equals(name) && method.getParameterCount() == 0)
        .findFirst();
  }

  private static void invoke(Method method, Object test) throws Throwable {
    try {
      method.invoke(test);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
