package labkit.execution;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.TestName;
import labkit.cluster.raft.PlaysScript;
import labkit.script.ScriptFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A test method and the test class that runs it, which may inherit or enclose the method.
 *
 * @param name the method's, unless a student's own test needs its class's name to be unique
 * @param own null unless the student has added this test
 */
record LoadedTest(
    Class<?> owner, Method method, String packageName, String name, TestMethod.@Nullable Own own) {

  LoadedTest(Class<?> owner, Method method) {
    this(owner, method, owner.getPackageName(), method.getName(), /* own= */ null);
  }

  boolean isOwn() {
    return own != null;
  }

  /** Whether JUnit runs it in real time, even in a worker that simulates. */
  boolean needsJUnit() {
    return own != null && own.whyNotSimulated() != null;
  }

  /** Whether it is declared in a {@code @Nested} class of its owner. */
  boolean isNested() {
    return !method.getDeclaringClass().isAssignableFrom(owner);
  }

  TestMethod describe() {
    return new TestMethod(
        packageName,
        name,
        disabledReason(method).or(() -> disabledReason(owner)).orElse(null),
        /* measuresSpeed= */ hasTag(method, "speed") || hasTag(owner, "speed"),
        own);
  }

  /** The script (a fault scenario bundled with the kit) that the test runs, if any. */
  Optional<ScriptFile> script() {
    return Optional.ofNullable(method.getAnnotation(PlaysScript.class))
        .map(it -> ScriptFile.bundled(method.getDeclaringClass().getPackageName(), it.value()));
  }

  /** Whether this is the test's own script, apart from comments. */
  boolean plays(ScriptFile other) {
    PlaysScript own = method.getAnnotation(PlaysScript.class);
    return own != null
        && own.value().equals(other.testName())
        && script().orElseThrow().actions().equals(other.actions());
  }

  /** Whether only {@code make explore} and the grader run the test. */
  boolean isExploration() {
    return TestName.of(name()).isExploration()
        && Lab.isScriptClass(method.getDeclaringClass().getName());
  }

  boolean isQuick() {
    return method.isAnnotationPresent(PlaysScript.class) || hasTag(method, "quick");
  }

  /** False for scripts, which need the simulator, and for test methods that JUnit ignores. */
  boolean runsInRealTime() {
    return !method.isAnnotationPresent(PlaysScript.class) && !isExploration() && isRecognized();
  }

  /** False for test methods that JUnit ignores. */
  boolean isRecognized() {
    return ClassOutline.isInheritable(method.getModifiers()) // neither private nor static
        && (method.getReturnType() == void.class || !method.isAnnotationPresent(Test.class));
  }

  static Optional<String> disabledReason(AnnotatedElement element) {
    return AnnotationSupport.findAnnotation(element, Disabled.class).map(Disabled::value);
  }

  private static boolean hasTag(AnnotatedElement element, String name) {
    return Stream.of(element.getAnnotationsByType(Tag.class))
        .anyMatch(it -> it.value().equals(name));
  }
}
