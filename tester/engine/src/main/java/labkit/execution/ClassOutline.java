package labkit.execution;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import labkit.cluster.LabTest;
import labkit.simulator.rewriting.ClassFiles;
import labkit.usercode.CodeOrigin;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestTemplate;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The declarations in one class from which {@link TestFinder} derives its tests.
 *
 * @param supertypes the direct ones, except those in the JDK
 * @param included the test classes that run with it, named by {@code @LabTest(with = ...)}
 * @param nested its {@code @Nested} classes
 * @param methods in source order
 */
record ClassOutline(
    List<Class<?>> supertypes,
    List<Class<?>> included,
    List<Class<?>> nested,
    List<Method> methods) {

  /** Cached, because each worker asks several times while it starts. */
  private static final Map<Class<?>, ClassOutline> CACHE = new ConcurrentHashMap<>();

  static ClassOutline of(Class<?> type) {
    return CACHE.computeIfAbsent(type, ClassOutline::read);
  }

  private static ClassOutline read(Class<?> type) {
    LabTest labTest = type.getAnnotation(LabTest.class);
    List<String> order = namesInSourceOrder(type);
    return new ClassOutline(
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
    return ClassFiles.parse(type.getClassLoader(), type.getName().replace('.', '/')).stream()
        .flatMap(model -> model.methods().stream())
        .map(method -> method.methodName().stringValue())
        .toList();
  }
}
