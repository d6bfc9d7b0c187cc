package labkit.junit;

import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Refuses a test that needs JUnit's engine while it runs, since the simulator's JVM has none. */
final class UnsupportedFeatures {

  private static final String AUTODETECTION = "junit.jupiter.extensions.autodetection.enabled";

  private static final Set<String> OWN_EXTENSIONS =
      Set.of(SimulationExtension.class.getName(), "labkit.cluster.LabTest$Extension");

  /** Extension points that only decide whether a test runs, or observe its result. */
  private static final Set<String> HARMLESS_CALLBACKS =
      Set.of("Extension", "ExecutionCondition", "TestWatcher", "PreInterruptCallback");

  /** By name, because not every JUnit release has all of them. */
  private static final Set<String> FIELD_ANNOTATIONS =
      Set.of("AutoClose", "RegisterExtension", "TempDir");

  private UnsupportedFeatures() {}

  static void check(List<Class<?>> classes, ExtensionContext test) {
    Stream<String> problems =
        Stream.of(
                parameters(test.getRequiredTestMethod(), 0),
                extensions(test.getRequiredTestMethod()),
                classes.stream().flatMap(type -> inClass(type, classes.indexOf(type) > 0)),
                autodetected(test))
            .flatMap(stream -> stream);
    problems
        .findFirst()
        .ifPresent(problem -> {
          throw new ExtensionConfigurationException(
              "@SimulatedTest does not support " + problem + "; do that setup in the test instead");
        });
  }

  private static Stream<String> inClass(Class<?> type, boolean isNested) {
    Stream<String> fields =
        ReflectionSupport.findFields(type, _ -> true, TOP_DOWN).stream()
            .flatMap(field ->
                Stream.concat(
                    extensions(field),
                    Arrays.stream(field.getAnnotations())
                        .map(annotation -> annotation.annotationType().getSimpleName())
                        .filter(FIELD_ANNOTATIONS::contains)
                        .map(name -> "@" + name + " on the field " + field.getName())));
    Stream<String> constructors =
        Arrays.stream(type.getDeclaredConstructors())
            .filter(constructor -> !constructor.isSynthetic())
            .flatMap(constructor -> parameters(constructor, isNested ? 1 : 0));
    Stream<String> lifecycleMethods =
        Stream.of(BeforeAll.class, BeforeEach.class, AfterEach.class, AfterAll.class)
            .flatMap(kind -> AnnotationSupport.findAnnotatedMethods(type, kind, TOP_DOWN).stream())
            .flatMap(method -> parameters(method, 0));
    return Stream.of(extensions(type), fields, constructors, lifecycleMethods)
        .flatMap(stream -> stream);
  }

  private static Stream<String> parameters(Executable executable, int implicit) {
    return executable.getParameterCount() > implicit
        ? Stream.of("the parameters of " + executable.getName() + "()")
        : Stream.empty();
  }

  private static Stream<String> extensions(AnnotatedElement element) {
    return unsupported(
        AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class).stream()
            .flatMap(annotation -> Arrays.stream(annotation.value())));
  }

  private static Stream<String> autodetected(ExtensionContext test) {
    return test.getConfigurationParameter(AUTODETECTION).filter(Boolean::parseBoolean).isPresent()
        ? unsupported(ServiceLoader.load(Extension.class).stream().map(it -> it.type()))
        : Stream.empty();
  }

  private static Stream<String> unsupported(Stream<Class<? extends Extension>> extensions) {
    return extensions
        .filter(type -> !OWN_EXTENSIONS.contains(type.getName()) && takesPartInTest(type))
        .map(type -> "the extension " + type.getName());
  }

  private static boolean takesPartInTest(Class<?> type) {
    return type.getPackageName().equals(Extension.class.getPackageName())
        ? !HARMLESS_CALLBACKS.contains(type.getSimpleName())
        : Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .anyMatch(UnsupportedFeatures::takesPartInTest);
  }
}
