package labkit.runner.execution;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.classfile.ClassFile;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.cluster.LabTest;
import labkit.cluster.raft.PlaysScript;
import labkit.script.ScriptFile;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Tags;
import org.junit.jupiter.api.Test;

/**
 * The classes that are run together: the given one, and those that its {@link LabTest} names. No
 * two of them have tests of the same name.
 */
public final class TestClasses {

  private static final String QUICK = "quick";
  private static final String JUNIT = "org.junit.jupiter.";
  private static final Set<Class<? extends Annotation>> SIMULATED =
      Set.of(Test.class, Disabled.class, DisplayName.class, Tag.class, Tags.class);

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

  static Class<?> having(String test, Class<?> testClass) {
    return of(testClass).stream()
        .filter(type -> methodNames(type).contains(test))
        .findFirst()
        .orElse(testClass);
  }

  /** The script that a test runs; empty if it has a plan of its own. */
  static Optional<ScriptFile> script(Class<?> type, String test) {
    return Arrays.stream(type.getDeclaredMethods())
        .filter(method -> method.getName().equals(test))
        .flatMap(method -> Stream.ofNullable(method.getAnnotation(PlaysScript.class)))
        .findFirst()
        .map(script -> ScriptFile.ofKit(type.getPackageName(), script.value()));
  }

  /** In the order of the source file, which the class file has and reflection does not. */
  static List<String> methodNames(Class<?> type) {
    String file = type.getName().substring(type.getPackageName().length() + 1) + ".class";
    try (InputStream in = type.getResourceAsStream(file)) {
      return ClassFile.of().parse(in.readAllBytes()).methods().stream()
          .map(method -> method.methodName().stringValue())
          .toList();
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
            .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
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
    return of(testClass).stream()
        .flatMap(TestClasses::withSuperclasses)
        .flatMap(TestClasses::elements)
        .flatMap(element ->
            Arrays.stream(element.getDeclaredAnnotations())
                .map(Annotation::annotationType)
                .filter(type -> type.getName().startsWith(JUNIT) && !SIMULATED.contains(type))
                .map(type ->
                    "%s has @%s: only plain @Test methods can be simulated; run this class in real time"
                        .formatted(nameOf(element), type.getSimpleName())))
        .findFirst();
  }

  private static Stream<Class<?>> withSuperclasses(Class<?> testClass) {
    return Stream.iterate(testClass, type -> type != Object.class, Class::getSuperclass);
  }

  private static Stream<AnnotatedElement> elements(Class<?> type) {
    return Stream.of(
            new AnnotatedElement[] {type},
            type.getDeclaredClasses(),
            type.getDeclaredFields(),
            type.getDeclaredMethods())
        .flatMap(Arrays::stream);
  }

  private static String nameOf(AnnotatedElement element) {
    return switch (element) {
      case Member member -> member.getDeclaringClass().getName() + "." + member.getName();
      case Class<?> type -> type.getName();
      default -> element.toString();
    };
  }
}
