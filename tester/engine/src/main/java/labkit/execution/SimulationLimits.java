package labkit.execution;

import java.lang.annotation.Annotation;
import java.lang.classfile.constantpool.ClassEntry;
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
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import labkit.cluster.LabTest;
import labkit.simulator.rewriting.ClassFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Tags;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/**
 * Finds the JUnit features in a test class that simulation does not support. Simulated tests run
 * without JUnit, so a lab with such a class is refused; otherwise it could fail in real time and
 * pass when simulated. A student's own tests are judged one at a time.
 */
public final class SimulationLimits {

  private static final String JUNIT = "org.junit.jupiter.";
  private static final String MOCKITO = "org/mockito/";
  private static final String USE_REAL_TIME =
      ": only plain @Test methods can be simulated; run this class in real time";

  /** The tag of {@code @SimulatedTest}, whose tests start a simulator of their own. */
  private static final String SIMULATED_ELSEWHERE = "simulated-test";

  private static final Set<Class<? extends Annotation>> SUPPORTED =
      Set.of(
          Test.class,
          BeforeEach.class,
          AfterEach.class,
          Disabled.class,
          DisplayName.class,
          Tag.class,
          Tags.class,
          LabTest.class);

  private SimulationLimits() {}

  /** The first reason why a class, or one whose tests it includes, cannot be simulated. */
  public static Optional<String> firstObstacle(Class<?> testClass) {
    List<LoadedTest> tests = TestFinder.load(testClass).stream().filter(it -> !it.isOwn()).toList();
    return TestFinder.withIncluded(testClass).stream()
        .flatMap(type ->
            Stream.concat(
                unsupportedAnnotations(type, _ -> true), unsupportedParameters(type, tests)))
        .findFirst()
        .map(problem -> problem + USE_REAL_TIME)
        .or(() -> duplicateName(tests));
  }

  /**
   * Why a student's own test is left to JUnit, in real time. That is no option for a cluster test,
   * which needs a JVM without the simulator for it; see {@link #refusalOf}.
   */
  static Optional<String> whyLeftToJUnit(LoadedTest test) {
    boolean isSimulatedElsewhere =
        AnnotationSupport.findRepeatableAnnotations(test.method(), Tag.class).stream()
            .anyMatch(tag -> tag.value().equals(SIMULATED_ELSEWHERE));
    if (isSimulatedElsewhere) {
      return Optional.of("@SimulatedTest chooses its own seeds");
    }
    return obstacleOf(test).filter(_ -> LabTest.Extension.annotationOf(test.owner()).isEmpty());
  }

  /** Why one of a student's own tests cannot be simulated. This does not affect the others. */
  static Optional<String> refusalOf(LoadedTest test) {
    return obstacleOf(test).map(problem -> problem + USE_REAL_TIME);
  }

  private static Optional<String> obstacleOf(LoadedTest test) {
    if (test.isNested()) {
      return Optional.of(nameOf(test.method().getDeclaringClass()) + " has @Nested");
    }
    if (TestFinder.hierarchy(test.owner()).anyMatch(SimulationLimits::usesMockito)) {
      return Optional.of(nameOf(test.owner()) + " uses Mockito");
    }
    Predicate<AnnotatedElement> isRelevant =
        element ->
            switch (element) {
              case Method method -> method.equals(test.method()) || !ClassOutline.isTest(method);
              case Class<?> type -> type.isAssignableFrom(test.owner());
              default -> true;
            };
    return Stream.concat(
            unsupportedAnnotations(test.owner(), isRelevant),
            unsupportedParameters(test.owner(), List.of(test)))
        .findFirst();
  }

  /** Mockito attaches an agent to the JVM, which simulated code cannot do. */
  private static boolean usesMockito(Class<?> type) {
    return ClassFiles.parse(type.getClassLoader(), type.getName().replace('.', '/')).stream()
        .flatMap(model -> StreamSupport.stream(model.constantPool().spliterator(), false))
        .anyMatch(
            it -> it instanceof ClassEntry named && named.asInternalName().startsWith(MOCKITO));
  }

  /** The methods with {@code @BeforeEach}, in the order in which JUnit calls them. */
  static List<Method> beforeEach(Class<?> type) {
    return AnnotationSupport.findAnnotatedMethods(
        type, BeforeEach.class, HierarchyTraversalMode.TOP_DOWN);
  }

  static List<Method> afterEach(Class<?> type) {
    return AnnotationSupport.findAnnotatedMethods(
        type, AfterEach.class, HierarchyTraversalMode.BOTTOM_UP);
  }

  private static Stream<String> unsupportedAnnotations(
      Class<?> testClass, Predicate<AnnotatedElement> isRelevant) {
    return TestFinder.hierarchy(testClass)
        .flatMap(SimulationLimits::elements)
        .filter(isRelevant)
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
        : Stream.of(tests, beforeEach(type), afterEach(type))
            .flatMap(List::stream)
            .filter(method -> method.getParameterCount() > 0)
            .map(method -> nameOf(method) + " has parameters");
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
