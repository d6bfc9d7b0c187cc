package labkit.junit;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.ReflectionSupport;

/** Rejects a {@code @SimulatedTest} that needs JUnit's engine, which the simulator's JVM lacks. */
final class UnsupportedFeatures implements BeforeEachCallback {

  private static final String AUTODETECTION = "junit.jupiter.extensions.autodetection.enabled";

  /** Extension points that only decide whether a test runs, or observe its result. */
  private static final List<Class<?>> HARMLESS_CALLBACKS =
      List.of(
          Extension.class,
          ExecutionCondition.class,
          TestWatcher.class,
          // Loaded dynamically, because it does not exist before JUnit 5.12.
          ReflectionSupport.tryToLoadClass("org.junit.jupiter.api.extension.PreInterruptCallback")
              .toOptional()
              .orElse(Extension.class));

  @Override
  public void beforeEach(ExtensionContext test) {
    Method method = test.getRequiredTestMethod();
    if (isAnnotated(method, TestTemplate.class) || isAnnotated(method, TestFactory.class)) {
      throw new ExtensionConfigurationException(
          "@SimulatedTest does not support @ParameterizedTest, @RepeatedTest or @TestFactory");
    }
    checkParameters(method, /* implicitParameters= */ 0);
    checkExtensions(method);
    List<Object> instances = test.getRequiredTestInstances().getAllInstances();
    for (int depth = 0; depth < instances.size(); depth++) {
      checkClass(instances.get(depth).getClass(), /* isNested= */ depth > 0);
    }
    if (test.getConfigurationParameter(AUTODETECTION, Boolean::valueOf).orElse(false)) {
      ServiceLoader.load(Extension.class).stream().forEach(found -> checkExtension(found.type()));
    }
  }

  private static void checkClass(Class<?> type, boolean isNested) {
    checkExtensions(type);
    ReflectionSupport.findFields(type, _ -> true, TOP_DOWN).forEach(field -> checkField(field));
    Stream.of(type.getDeclaredConstructors())
        .filter(constructor -> !constructor.isSynthetic())
        // A nested class's constructor implicitly takes the enclosing instance.
        .forEach(constructor -> checkParameters(constructor, isNested ? 1 : 0));
    Stream.of(BeforeAll.class, BeforeEach.class, AfterEach.class, AfterAll.class)
        .flatMap(annotation -> findAnnotatedMethods(type, annotation, TOP_DOWN).stream())
        .forEach(method -> checkParameters(method, /* implicitParameters= */ 0));
  }

  /** Rejects JUnit's field annotations, such as {@code @TempDir}, because they need its engine. */
  private static void checkField(Field field) {
    checkExtensions(field);
    for (Annotation annotation : field.getAnnotations()) {
      Class<?> type = annotation.annotationType();
      if (type.getPackageName().startsWith("org.junit.jupiter.") && type != ExtendWith.class) {
        throw unsupported("@" + type.getSimpleName() + " on the field " + field.getName());
      }
    }
  }

  private static void checkParameters(Executable executable, int implicitParameters) {
    if (executable.getParameterCount() > implicitParameters) {
      throw unsupported("the parameters of " + executable.getName() + "()");
    }
  }

  private static void checkExtensions(AnnotatedElement element) {
    findRepeatableAnnotations(element, ExtendWith.class).stream()
        .flatMap(annotation -> Stream.of(annotation.value()))
        .forEach(UnsupportedFeatures::checkExtension);
  }

  /** The kit's own extensions, such as {@code @LabTest}'s, know about {@code @SimulatedTest}. */
  private static void checkExtension(Class<?> type) {
    if (!type.getPackageName().startsWith("labkit.") && needsEngine(type)) {
      throw unsupported("the extension " + type.getName());
    }
  }

  /** Whether an extension implements any JUnit extension point other than the harmless ones. */
  private static boolean needsEngine(Class<?> type) {
    return type.getPackageName().equals(Extension.class.getPackageName())
        ? !HARMLESS_CALLBACKS.contains(type)
        : Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .anyMatch(UnsupportedFeatures::needsEngine);
  }

  private static RuntimeException unsupported(String feature) {
    return new ExtensionConfigurationException(
        "@SimulatedTest does not support " + feature + "; do that setup in the test instead");
  }
}
