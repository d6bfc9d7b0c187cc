package labkit.execution;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.cluster.LabTest;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Tags;
import org.junit.jupiter.api.Test;

/**
 * Finds the JUnit features in a test class that simulation does not support. Simulated tests run
 * without JUnit, so such a class is refused; otherwise it could fail in real time and pass when
 * simulated.
 */
public final class SimulationLimits {

  private static final String JUNIT = "org.junit.jupiter.";
  private static final String USE_REAL_TIME =
      ": only plain @Test methods can be simulated; run this class in real time";
  private static final Set<Class<? extends Annotation>> SUPPORTED =
      Set.of(Test.class, Disabled.class, DisplayName.class, Tag.class, Tags.class, LabTest.class);

  private SimulationLimits() {}

  /** The first reason why a class, or one whose tests it includes, cannot be simulated. */
  public static Optional<String> firstObstacle(Class<?> testClass) {
    List<LoadedTest> tests = TestFinder.load(testClass);
    return TestFinder.withIncluded(testClass).stream()
        .flatMap(
            type -> Stream.concat(unsupportedAnnotations(type), unsupportedParameters(type, tests)))
        .findFirst()
        .map(problem -> problem + USE_REAL_TIME)
        .or(() -> duplicateName(tests));
  }

  private static Stream<String> unsupportedAnnotations(Class<?> testClass) {
    return TestFinder.hierarchy(testClass)
        .flatMap(SimulationLimits::elements)
        .flatMap(element ->
            collectUnsupported(element, new LinkedHashSet<>()).stream()
                .filter(type -> type.getName().startsWith(JUNIT))
                .map(type -> "%s has @%s".formatted(nameOf(element), type.getSimpleName())));
  }

  private static Stream<AnnotatedElement> elements(Class<?> type) {
    return Stream.of(
            new AnnotatedElement[] {type},
            type.getDeclaredClasses(),
            type.getDeclaredFields(),
            type.getDeclaredMethods())
        .flatMap(Arrays::stream);
  }

  /** Adds the unsupported annotations and meta-annotations to {@code found}, and returns it. */
  private static Set<Class<?>> collectUnsupported(AnnotatedElement element, Set<Class<?>> found) {
    for (Annotation annotation : element.getAnnotations()) {
      Class<? extends Annotation> type = annotation.annotationType();
      if (!SUPPORTED.contains(type) && found.add(type)) {
        collectUnsupported(type, found);
      }
    }
    return found;
  }

  /** Reports parameters, such as a {@code TestInfo}, because only JUnit can supply them. */
  private static Stream<String> unsupportedParameters(Class<?> type, List<LoadedTest> all) {
    List<Method> tests =
        all.stream().filter(test -> test.owner() == type).map(LoadedTest::method).toList();
    boolean needsArguments =
        !tests.isEmpty()
            && Arrays.stream(type.getDeclaredConstructors())
                .allMatch(constructor -> constructor.getParameterCount() > 0);
    return needsArguments
        ? Stream.of("the constructor of " + type.getName() + " has parameters")
        : tests.stream()
            .filter(test -> test.getParameterCount() > 0)
            .map(test -> nameOf(test) + " has parameters");
  }

  /** Reports two tests with the same name. Tests are looked up by name, so only one would run. */
  private static Optional<String> duplicateName(List<LoadedTest> tests) {
    Map<String, Class<?>> owners = new HashMap<>();
    for (LoadedTest test : tests) {
      Class<?> other = owners.put(test.name(), test.owner());
      if (other != null) {
        return Optional.of(
            ("%s and %s both have a test named %s; rename one, because tests that run"
                    + " together need distinct names")
                .formatted(other.getName(), test.owner().getName(), test.name()));
      }
    }
    return Optional.empty();
  }

  private static String nameOf(AnnotatedElement element) {
    return switch (element) {
      case Member member -> member.getDeclaringClass().getName() + "." + member.getName();
      case Class<?> type -> type.getName();
      default -> element.toString();
    };
  }
}
