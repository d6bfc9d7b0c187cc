package labkit.execution;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.TestName;
import labkit.usercode.ClassList;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Decides which tests a class has, and in what order, for both make and the grader.
 *
 * <p>A class's tests are the inherited ones and then its own, each in source order. The tests of
 * the classes in its {@code @LabTest(with = ...)} follow, depth first. Tests in {@code @Nested}
 * classes precede them all, sorted by name. A student's own tests come last; see {@link
 * ClassList#ownTestsOf}.
 */
public final class TestFinder {

  /** A test that the class {@code owner} runs, and the class that declares it. */
  public record Found(String owner, String declaredIn, TestMethod method) {}

  /** Cached, because a test is looked up again for each seed. */
  private static final Map<Class<?>, List<LoadedTest>> LOADED = new ConcurrentHashMap<>();

  private TestFinder() {}

  private static List<LoadedTest> find(Class<?> root) {
    List<LoadedTest> ofLab = testsIn(withIncluded(root));
    return Stream.concat(ofLab.stream(), ownTests(root, ofLab).stream()).toList();
  }

  private static List<LoadedTest> testsIn(Collection<Class<?>> owners) {
    List<LoadedTest> nested = new ArrayList<>();
    List<LoadedTest> outer = new ArrayList<>();
    Function<Class<?>, Stream<Class<?>>> nestedClassesOf =
        type -> hierarchy(type).flatMap(it -> ClassOutline.of(it).nested().stream());
    for (Class<?> owner : owners) {
      for (Class<?> type : reachable(owner, nestedClassesOf)) {
        testsOf(type)
            .map(method -> new LoadedTest(owner, method))
            .forEach(type.equals(owner) ? outer::add : nested::add);
      }
    }
    nested.sort(Comparator.comparing(LoadedTest::name));
    return Stream.concat(nested.stream(), outer.stream()).toList();
  }

  /** Tests are run by name, so one whose name is taken goes by {@code Class.method}. */
  private static List<LoadedTest> ownTests(Class<?> root, List<LoadedTest> ofLab) {
    Set<Class<?>> included = withIncluded(root);
    List<LoadedTest> found =
        ClassList.ownTestsOf(root.getName()).read().stream()
            .map(name -> ReflectionSupport.tryToLoadClass(name, root.getClassLoader()))
            .map(type -> type.getOrThrow(IllegalStateException::new))
            .filter(type -> !included.contains(type) && isRunnable(type))
            .flatMap(type -> testsIn(List.of(type)).stream())
            .toList();
    Map<String, LoadedTest> byName = new LinkedHashMap<>();
    for (LoadedTest test : found) {
      String qualified =
          test.owner()
                  .getName()
                  .replaceFirst("^" + root.getPackageName() + "\\.", "")
                  .replace('$', '.')
              + "."
              + test.name();
      boolean isTaken =
          Stream.concat(ofLab.stream(), found.stream())
              .anyMatch(it -> it.name().equals(test.name()) && !it.owner().equals(test.owner()));
      String name = isTaken ? qualified : test.name();
      TestMethod.Own own =
          new TestMethod.Own(qualified, SimulationLimits.whyLeftToJUnit(test).orElse(null));
      // Tests of one class that share a name count as one, which JUnit runs together.
      byName.merge(
          name,
          new LoadedTest(test.owner(), test.method(), root.getPackageName(), name, own),
          (first, _) ->
              new LoadedTest(
                  first.owner(),
                  first.method(),
                  first.packageName(),
                  name,
                  new TestMethod.Own(
                      qualified,
                      "several methods of " + first.owner().getName() + " have this name")));
    }
    return List.copyOf(byName.values());
  }

  /** Whether JUnit could run a class by itself. It runs inner classes through their outer class. */
  private static boolean isRunnable(Class<?> type) {
    int modifiers = type.getModifiers();
    return !Modifier.isAbstract(modifiers)
        && !Modifier.isPrivate(modifiers)
        && (type.getEnclosingClass() == null
            || (type.isMemberClass() && Modifier.isStatic(modifiers)));
  }

  /** As in JUnit, a method that overrides a test is a test only if it is annotated itself. */
  private static Stream<Method> testsOf(Class<?> type) {
    Map<String, Method> bySignature = new LinkedHashMap<>();
    for (Class<?> declaring : hierarchy(type).toList()) {
      for (Method method : ClassOutline.of(declaring).methods()) {
        if (declaring.equals(type) || ClassOutline.isInheritable(method.getModifiers())) {
          bySignature.put(method.getName() + "/" + method.getParameterCount(), method);
        }
      }
    }
    return bySignature.values().stream().filter(ClassOutline::isTest);
  }

  /** A class and its supertypes outside the JDK, supertypes first. */
  static Stream<Class<?>> hierarchy(Class<?> type) {
    Stream<Class<?>> supertypes =
        ClassOutline.of(type).supertypes().stream().flatMap(TestFinder::hierarchy);
    return Stream.concat(supertypes, Stream.of(type)).distinct();
  }

  /** The start and everything reachable from it, depth first. Cycles are allowed. */
  private static <C> Set<C> reachable(C start, Function<C, Stream<C>> edges) {
    Set<C> seen = new LinkedHashSet<>();
    List<C> pending = new ArrayList<>(List.of(start));
    while (!pending.isEmpty()) {
      C next = pending.removeFirst();
      if (seen.add(next)) {
        pending.addAll(0, edges.apply(next).toList());
      }
    }
    return seen;
  }

  static List<LoadedTest> load(Class<?> testClass) {
    return LOADED.computeIfAbsent(testClass, TestFinder::find);
  }

  /** All of the class's tests, with the classes that they come from. */
  public static List<Found> withOrigins(Class<?> testClass) {
    return load(testClass).stream()
        .map(test ->
            new Found(
                test.owner().getName(),
                test.method().getDeclaringClass().getName(),
                test.describe()))
        .toList();
  }

  static Optional<LoadedTest> findByName(String name, Class<?> testClass) {
    return load(testClass).stream().filter(test -> test.name().equals(name)).findFirst();
  }

  /** The test that JUnit would run as this method of this class, if it is among the lab's. */
  public static Optional<TestMethod> findByMethod(
      Class<?> owner, Method method, Class<?> testClass) {
    return load(testClass).stream()
        .filter(test -> test.method().getName().equals(method.getName()))
        .filter(
            test -> test.owner().equals(owner) || (test.isNested() && test.method().equals(method)))
        .findFirst()
        .map(LoadedTest::describe);
  }

  /** Whether the student has added the test with this name. */
  static boolean isOwn(String name, Class<?> testClass) {
    return findByName(name, testClass).filter(LoadedTest::isOwn).isPresent();
  }

  /** A class and the classes that its {@code @LabTest(with = ...)} includes, transitively. */
  public static Set<Class<?>> withIncluded(Class<?> testClass) {
    return TestFinder.<Class<?>>reachable(testClass, it -> ClassOutline.of(it).included().stream());
  }

  /**
   * The class's tests. Only a script test class lists explorations. To check that it can be
   * simulated, see {@link SimulationLimits}.
   */
  public static List<TestMethod> forSimulation(Class<?> testClass) {
    return load(testClass).stream()
        .filter(test -> !test.isOwn() || test.isRecognized())
        .filter(test -> !test.isExploration() || Lab.isScriptClass(testClass.getName()))
        .map(LoadedTest::describe)
        .toList();
  }

  public static List<TestMethod> forRealTime(Class<?> testClass) {
    return load(testClass).stream()
        .filter(LoadedTest::runsInRealTime)
        .map(LoadedTest::describe)
        .distinct()
        .toList();
  }

  /**
   * Puts tests in run order: within each part of a lab, such as 3B, scripted tests and tests tagged
   * {@code quick} move to the front. They take a fraction of a second, and their failures would
   * otherwise show up minutes later.
   */
  public static List<TestMethod> withQuickTestsFirst(Class<?> testClass, List<TestMethod> tests) {
    Predicate<TestMethod> isQuick =
        test -> findByName(test.name(), testClass).filter(LoadedTest::isQuick).isPresent();
    List<TestMethod> others = tests.stream().filter(isQuick.negate()).toList();
    List<TestMethod> order = new ArrayList<>(others);
    for (TestMethod test : tests.stream().filter(isQuick).toList()) {
      Optional<TestMethod> firstOfPart =
          others.stream().filter(other -> part(other).equals(part(test))).findFirst();
      order.add(firstOfPart.map(order::indexOf).orElse(0), test);
    }
    return order;
  }

  private static String part(TestMethod test) {
    return TestName.of(test.name()).part();
  }
}
