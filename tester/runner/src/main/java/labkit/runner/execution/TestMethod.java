package labkit.runner.execution;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A test, as a worker lists it.
 *
 * @param packageName the package of its class
 * @param disabled why it is disabled; null if it is enabled
 * @param measuresSpeed whether it is tagged {@code speed}, so that no other test may run beside it
 */
public record TestMethod(
    String packageName, String name, @Nullable String disabled, boolean measuresSpeed) {

  private static final String SPEED = "speed";

  public TestMethod(String packageName, String name, @Nullable String disabled) {
    this(packageName, name, disabled, false);
  }

  static TestMethod of(Class<?> testClass, String name) {
    Stream<Method> methods =
        Stream.concat(
            TestClasses.testMethod(testClass, name).stream(),
            Arrays.stream(testClass.getDeclaredMethods())
                .filter(method -> method.getName().equals(name)));
    List<AnnotatedElement> annotated =
        Stream.<AnnotatedElement>concat(methods.limit(1), Stream.of(testClass)).toList();
    return new TestMethod(
        testClass.getPackageName(),
        name,
        annotated.stream()
            .flatMap(element -> AnnotationSupport.findAnnotation(element, Disabled.class).stream())
            .map(Disabled::value)
            .findFirst()
            .orElse(null),
        annotated.stream()
            .flatMap(element -> Arrays.stream(element.getAnnotationsByType(Tag.class)))
            .anyMatch(tag -> tag.value().equals(SPEED)));
  }
}
