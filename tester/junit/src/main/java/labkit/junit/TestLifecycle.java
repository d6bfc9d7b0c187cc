package labkit.junit;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.HierarchyTraversalMode.BOTTOM_UP;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import labkit.simulator.hooks.InitializerHooks;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.support.hierarchical.OpenTest4JAwareThrowableCollector;
import org.junit.platform.engine.support.hierarchical.ThrowableCollector;

/** Runs a test method and its lifecycle methods in the order JUnit would for that test alone. */
final class TestLifecycle {

  /** One class in a chain of {@code @Nested} classes. */
  private record Level(
      Class<?> type,
      List<Method> beforeAll,
      List<Method> beforeEach,
      List<Method> afterEach,
      List<Method> afterAll) {

    static Level of(Class<?> type) {
      return new Level(
          type,
          findAnnotatedMethods(type, BeforeAll.class, TOP_DOWN),
          findAnnotatedMethods(type, BeforeEach.class, TOP_DOWN),
          findAnnotatedMethods(type, AfterEach.class, BOTTOM_UP),
          findAnnotatedMethods(type, AfterAll.class, BOTTOM_UP));
    }
  }

  private final List<Level> levels;
  private final Method test;

  // The state of the current run. Threads from earlier runs never resume, so they cannot touch it.
  private final List<Object> instances = new ArrayList<>();
  private ThrowableCollector failures = new OpenTest4JAwareThrowableCollector();

  /** {@code classes} is the test class, preceded by any enclosing classes, outermost first. */
  TestLifecycle(List<Class<?>> classes, String method) {
    levels = classes.stream().map(Level::of).toList();
    test = ReflectionSupport.findMethod(classes.getLast(), method).orElseThrow();
  }

  void run() throws Throwable {
    instances.clear();
    failures = new OpenTest4JAwareThrowableCollector();
    runLevel(0);
    failures.assertEmpty(); // rethrows the first failure
  }

  private void runLevel(int depth) {
    Level level = levels.get(depth);
    // Runs the class's static initializer again, since each seed starts with fresh static state.
    failures.execute(() -> InitializerHooks.forName(level.type.getName()));
    invokeUntilFailure(level.beforeAll, depth);
    if (failures.isEmpty() && depth + 1 < levels.size()) {
      runLevel(depth + 1);
    } else if (failures.isEmpty()) {
      runTest(depth);
    }
    invokeDespiteFailures(level.afterAll, depth);
  }

  private void runTest(int innermost) {
    failures.execute(() -> instance(innermost));
    if (failures.isEmpty()) {
      for (int depth = 0; depth <= innermost; depth++) {
        invokeUntilFailure(levels.get(depth).beforeEach, depth);
      }
      invokeUntilFailure(List.of(test), innermost);
      for (int depth = innermost; depth >= 0; depth--) {
        invokeDespiteFailures(levels.get(depth).afterEach, depth);
      }
    }
  }

  private void invokeUntilFailure(List<Method> methods, int depth) {
    methods.stream().takeWhile(_ -> failures.isEmpty()).forEach(it -> invoke(it, depth));
  }

  private void invokeDespiteFailures(List<Method> methods, int depth) {
    methods.forEach(method -> invoke(method, depth));
  }

  private void invoke(Method method, int depth) {
    boolean isStatic = Modifier.isStatic(method.getModifiers());
    failures.execute(
        () -> ReflectionSupport.invokeMethod(method, isStatic ? null : instance(depth)));
  }

  /** The instance of the class at this nesting depth, which is created on first use. */
  private Object instance(int depth) throws Throwable {
    if (instances.size() <= depth) {
      Object[] enclosing = depth == 0 ? new Object[0] : new Object[] {instance(depth - 1)};
      instances.add(construct(levels.get(depth).type, enclosing));
    }
    return instances.get(depth);
  }

  /** Avoids {@code ReflectionSupport.newInstance}, which fails for an inherited nested class. */
  private static Object construct(Class<?> type, Object[] enclosing) throws Throwable {
    Constructor<?> constructor =
        Stream.of(type.getDeclaredConstructors())
            .filter(candidate -> !candidate.isSynthetic())
            .findFirst()
            .orElseThrow();
    constructor.setAccessible(true);
    try {
      return constructor.newInstance(enclosing);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
