package labkit.runner.execution;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import labkit.CodeOrigin;
import labkit.cluster.LabTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestTemplate;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The declarations in one class from which {@link TestFinder} derives its tests.
 *
 * @param <C> how classes are identified: as a loaded class, or by their source file
 * @param supertypes the direct ones, except those in the JDK
 * @param included the test classes that run with it, named by {@code @LabTest(with = ...)}
 * @param nested its {@code @Nested} classes
 * @param methods in source order
 */
record ClassOutline<C>(List<C> supertypes, List<C> included, List<C> nested, List<Member> methods) {

  record Member(String name, int parameters, boolean isTest, boolean isInheritable) {}

  /** Cached, because each worker asks several times while it starts. */
  private static final Map<Class<?>, ClassOutline<Class<?>>> CACHE = new ConcurrentHashMap<>();

  static ClassOutline<Class<?>> of(Class<?> type) {
    return CACHE.computeIfAbsent(type, ClassOutline::read);
  }

  private static ClassOutline<Class<?>> read(Class<?> type) {
    LabTest labTest = type.getAnnotation(LabTest.class);
    List<String> order = namesInSourceOrder(type);
    return new ClassOutline<Class<?>>(
        Stream.<Class<?>>concat(
                Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .filter(supertype -> CodeOrigin.of(supertype.getName()) != CodeOrigin.JDK)
            .toList(),
        labTest == null ? List.of() : List.of(labTest.with()),
        Stream.of(type.getDeclaredClasses())
            .filter(inner -> AnnotationSupport.isAnnotated(inner, Nested.class))
            .filter(inner -> isInheritable(inner.getModifiers())) // JUnit ignores the others
            .toList(),
        Stream.of(type.getDeclaredMethods())
            .filter(method -> !method.isSynthetic())
            .sorted(Comparator.comparingInt(method -> order.indexOf(method.getName())))
            .map(method ->
                new Member(
                    method.getName(),
                    method.getParameterCount(),
                    isTest(method),
                    isInheritable(method.getModifiers())))
            .toList());
  }

  static boolean isTest(Method method) {
    return Stream.of(Test.class, TestTemplate.class, TestFactory.class)
        .anyMatch(annotation -> AnnotationSupport.isAnnotated(method, annotation));
  }

  static boolean isInheritable(int modifiers) {
    return !Modifier.isPrivate(modifiers) && !Modifier.isStatic(modifiers);
  }

  /** Reads the class file, because reflection returns methods in no particular order. */
  private static List<String> namesInSourceOrder(Class<?> type) {
    String file = "/" + type.getName().replace('.', '/') + ".class";
    try (InputStream in = type.getResourceAsStream(file)) {
      return ClassFile.of().parse(in.readAllBytes()).methods().stream()
          .map(method -> method.methodName().stringValue())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
