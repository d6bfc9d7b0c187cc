package labkit.runner.execution;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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
import labkit.runner.execution.ClassOutline.Member;
import org.apache.commons.lang3.StringUtils;

/**
 * Decides which tests a class has, and in what order. The rules work on {@link ClassOutline}s, so
 * they are the same for a worker, which has loaded the class, and for the grader, which has only
 * its source.
 *
 * <p>A class's tests are the inherited ones and then its own, each in source order. Those of the
 * classes in its {@code @LabTest(with = ...)} follow, depth first. Tests in {@code @Nested} classes
 * precede them all, sorted by name.
 */
public final class TestFinder {

  /**
   * A test of the class {@code owner}, declared in it, a supertype or a {@code @Nested} class.
   * {@code C} identifies a class: its {@link Class} or its source file.
   */
  public record Found<C>(C owner, C declaredIn, String name) {}

  /** Cached, because a test is looked up again for each seed. */
  private static final Map<Class<?>, List<LoadedTest>> LOADED = new ConcurrentHashMap<>();

  private TestFinder() {}

  private static <C> List<Found<C>> find(C root, Function<C, ClassOutline<C>> outlineOf) {
    List<Found<C>> nested = new ArrayList<>();
    List<Found<C>> outer = new ArrayList<>();
    Function<C, Stream<C>> nestedClassesOf =
        type -> hierarchy(type, outlineOf).flatMap(it -> outlineOf.apply(it).nested().stream());
    for (C owner : reachable(root, type -> outlineOf.apply(type).included().stream())) {
      for (C type : reachable(owner, nestedClassesOf)) {
        testsOf(owner, type, outlineOf).forEach(type.equals(owner) ? outer::add : nested::add);
      }
    }
    return Stream.concat(nested.stream().sorted(Comparator.comparing(Found::name)), outer.stream())
        .toList();
  }

  /** As in JUnit, a method that overrides a test is a test only if it is annotated itself. */
  private static <C> Stream<Found<C>> testsOf(
      C owner, C type, Function<C, ClassOutline<C>> outlineOf) {
    Map<String, Optional<Found<C>>> bySignature = new LinkedHashMap<>();
    for (C declaring : hierarchy(type, outlineOf).toList()) {
      for (Member method : outlineOf.apply(declaring).methods()) {
        if (declaring.equals(type) || method.isInheritable()) {
          bySignature.put(
              method.name() + "/" + method.parameters(),
              Optional.of(new Found<>(owner, declaring, method.name()))
                  .filter(_ -> method.isTest()));
        }
      }
    }
    return bySignature.values().stream().flatMap(Optional::stream);
  }

  /** A class and its supertypes outside the JDK, supertypes first. */
  static <C> Stream<C> hierarchy(C type, Function<C, ClassOutline<C>> outlineOf) {
    Stream<C> supertypes =
        outlineOf.apply(type).supertypes().stream().flatMap(it -> hierarchy(it, outlineOf));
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

  /** Each lab's tests, read from their source files. */
  public static Map<Lab, List<Found<Path>>> inSources(List<Lab> labs) {
    Map<Path, ClassOutline<Path>> outlines = new HashMap<>();
    Map<Lab, List<Found<Path>>> tests = new LinkedHashMap<>();
    for (Lab lab : labs) {
      Function<Path, ClassOutline<Path>> parse = file -> SourceOutline.read(lab.project(), file);
      Path root = lab.project().testSource(lab.testClass());
      tests.put(lab, find(root, file -> outlines.computeIfAbsent(file, parse)));
    }
    return tests;
  }

  static List<LoadedTest> load(Class<?> testClass) {
    Function<Class<?>, ClassOutline<Class<?>>> outlineOf = ClassOutline::of;
    return LOADED.computeIfAbsent(
        testClass, type -> find(type, outlineOf).stream().map(LoadedTest::of).toList());
  }

  static Optional<LoadedTest> findByName(String name, Class<?> testClass) {
    return load(testClass).stream().filter(test -> test.name().equals(name)).findFirst();
  }

  /** A class and the classes that its {@code @LabTest(with = ...)} includes, transitively. */
  static Set<Class<?>> withIncluded(Class<?> testClass) {
    return TestFinder.<Class<?>>reachable(testClass, it -> ClassOutline.of(it).included().stream());
  }

  /** All of the class's tests. To check that it can be simulated, see {@link #whyNotSimulated}. */
  public static List<TestMethod> forSimulation(Class<?> testClass) {
    return load(testClass).stream().map(LoadedTest::describe).toList();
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

  /** The suffix of a test's name, such as 3B; empty if it names no part. */
  private static String part(TestMethod test) {
    String suffix = StringUtils.right(test.name(), 2);
    return suffix.matches("\\d[A-Z]") ? suffix : "";
  }

  /** Why a test class cannot be simulated; empty if it can. */
  public static Optional<String> whyNotSimulated(Class<?> testClass) {
    return SimulationLimits.firstObstacle(testClass);
  }
}
