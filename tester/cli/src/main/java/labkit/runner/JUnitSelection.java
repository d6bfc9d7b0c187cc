package labkit.runner;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Remembers which tests an editor or Maven has selected, because JUnit does not tell an extension.
 * JUnit finds this listener in META-INF/services.
 */
public final class JUnitSelection implements TestExecutionListener {

  private record Selected(String className, String methodName) {}

  private static volatile Set<Selected> selected = Set.of();

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    selected =
        plan.getRoots().stream()
            .flatMap(root -> plan.getDescendants(root).stream())
            .flatMap(identifier -> identifier.getSource().stream())
            .<Selected>mapMulti((source, tests) -> {
              if (source instanceof MethodSource method) {
                tests.accept(new Selected(method.getClassName(), method.getMethodName()));
              }
            })
            .collect(Collectors.toUnmodifiableSet());
  }

  /** False if the user has picked some of the class's tests by name. */
  static boolean includesAllOf(Class<?> testClass) {
    return AnnotationSupport.findAnnotatedMethods(
            testClass, Testable.class, HierarchyTraversalMode.TOP_DOWN)
        .stream()
        .map(Method::getName)
        .allMatch(name -> selected.contains(new Selected(testClass.getName(), name)));
  }
}
