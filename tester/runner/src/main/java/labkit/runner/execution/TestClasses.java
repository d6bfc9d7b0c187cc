package labkit.runner.execution;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.CodeOrigin;
import labkit.cluster.LabTest;
import labkit.cluster.raft.PlaysScript;
import labkit.script.ScriptFile;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/**
 * The classes that are run together: the given one, and those that its {@link LabTest} names. No
 * two of them have tests of the same name.
 */
public final class TestClasses {

  private static final String QUICK = "quick";

  /** Cached, because a sweep looks up a test for each of its runs. */
  private static final ClassValue<List<Method>> TEST_METHODS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          return findTestMethods(type);
        }
      };

  private TestClasses() {}

  /** In the order in which they are run. */
  static List<Class<?>> of(Class<?> testClass) {
    List<Class<?>> classes = new ArrayList<>();
    add(testClass, classes);
    return classes;
  }

  private static void add(Class<?> testClass, List<Class<?>> classes) {
    if (!classes.contains(testClass)) {
      classes.add(testClass);
      LabTest labTest = testClass.getAnnotation(LabTest.class);
      if (labTest != null) {
        List.of(labTest.with()).forEach(other -> add(other, classes));
      }
    }
  }

  /** The class that declares or inherits a test. */
  static Class<?> ownerOf(String test, Class<?> testClass) {
    List<Class<?>> classes = of(testClass);
    return classes.stream()
        .filter(type -> testMethod(type, test).isPresent())
        .findFirst()
        // Other kinds of tests, such as parameterized ones, which run only in real time.
        .or(() -> classes.stream().filter(type -> methodNames(type).contains(test)).findFirst())
        .orElse(testClass);
  }

  /** The {@code @Test} methods of a class, inherited ones first, each in source order. */
  static List<Method> testMethods(Class<?> type) {
    return TEST_METHODS.get(type);
  }

  static Optional<Method> testMethod(Class<?> type, String name) {
    return testMethods(type).stream().filter(method -> method.getName().equals(name)).findFirst();
  }

  /** Uses JUnit's own search, so that overriding and interfaces work as they do in real time. */
  private static List<Method> findTestMethods(Class<?> type) {
    List<String> order = methodNames(type);
    return AnnotationSupport.findAnnotatedMethods(type, Test.class, HierarchyTraversalMode.TOP_DOWN)
        .stream()
        .filter(method -> method.getDeclaringClass() == type || isInherited(method))
        .sorted(Comparator.comparingInt(method -> order.indexOf(method.getName())))
        .toList();
  }

  private static boolean isInherited(Method test) {
    return !Modifier.isPrivate(test.getModifiers()) && !Modifier.isStatic(test.getModifiers());
  }

  /** A class and its supertypes outside the JDK, supertypes first. */
  static List<Class<?>> hierarchy(Class<?> type) {
    Stream<Class<?>> supertypes =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .filter(supertype -> CodeOrigin.of(supertype.getName()) != CodeOrigin.JDK)
            .flatMap(supertype -> hierarchy(supertype).stream());
    return Stream.concat(supertypes, Stream.of(type)).distinct().toList();
  }

  /** The script that a test runs; empty if it has a plan of its own. */
  static Optional<ScriptFile> script(Class<?> type, String test) {
    return testMethod(type, test)
        .flatMap(method ->
            Optional.ofNullable(method.getAnnotation(PlaysScript.class))
                .map(script ->
                    ScriptFile.ofKit(method.getDeclaringClass().getPackageName(), script.value())));
  }

  /** Inherited ones first, each in source order, which a class file has and reflection does not. */
  static List<String> methodNames(Class<?> type) {
    return hierarchy(type).stream().flatMap(TestClasses::declaredMethodNames).toList();
  }

  private static Stream<String> declaredMethodNames(Class<?> type) {
    String file = "/" + type.getName().replace('.', '/') + ".class";
    try (InputStream in = type.getResourceAsStream(file)) {
      return ClassFile.of().parse(in.readAllBytes()).methods().stream()
          .map(method -> method.methodName().stringValue());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The order in which tests run: that of their source files, but in each part of a lab, such as
   * 3B, scripts and the tests that are tagged {@code quick} come first. These take tenths of a
   * second, and their failures would otherwise come minutes later.
   */
  public static List<TestMethod> quickFirst(Class<?> testClass, List<TestMethod> tests) {
    List<String> quick =
        of(testClass).stream()
            .flatMap(type -> testMethods(type).stream())
            .filter(TestClasses::isQuick)
            .map(Method::getName)
            .toList();
    List<TestMethod> others = tests.stream().filter(test -> !quick.contains(test.name())).toList();
    List<TestMethod> order = new ArrayList<>(others);
    for (TestMethod test : tests) {
      if (quick.contains(test.name())) {
        Optional<TestMethod> firstOfPart =
            others.stream().filter(other -> part(other).equals(part(test))).findFirst();
        order.add(firstOfPart.map(order::indexOf).orElse(0), test);
      }
    }
    return order;
  }

  /** The end of its name, such as 3B; empty if it names no part. */
  private static String part(TestMethod test) {
    String end = StringUtils.right(test.name(), 2);
    return end.matches("\\d[A-Z]") ? end : "";
  }

  private static boolean isQuick(Method method) {
    return method.isAnnotationPresent(PlaysScript.class)
        || Arrays.stream(method.getAnnotationsByType(Tag.class))
            .anyMatch(tag -> tag.value().equals(QUICK));
  }

  /** Why a test class cannot be simulated, which is done without JUnit; empty if it can. */
  public static Optional<String> whyNotSimulated(Class<?> testClass) {
    return SimulationLimits.firstViolation(of(testClass));
  }
}
