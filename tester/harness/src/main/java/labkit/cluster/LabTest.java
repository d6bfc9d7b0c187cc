package labkit.cluster;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import labkit.events.Assumption;
import labkit.events.RunDetails;
import org.apache.commons.lang3.ArrayUtils;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.function.Executable;

/**
 * Marks a lab's test class. Each of its test methods runs as a {@link TestRun}. A subclass or a
 * nested class without this annotation gets the same settings.
 */
@API(status = STABLE)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(LabTest.Extension.class)
public @interface LabTest {

  /** Further test classes to run after this one. Their own {@code with} lists are followed too. */
  Class<?>[] with() default {};

  /** Which faults the simulator may inject into these tests. */
  FaultProfile faultProfile() default FaultProfile.COURSE;

  /** The time limit for each test in this class, in virtual time if the test is simulated. */
  int limitSeconds() default 120;

  /** What failure reports may take for granted about a correct solution; by default, everything. */
  Assumption[] assumes() default {
    Assumption.RAFT, Assumption.FIXED_MEMBERSHIP, Assumption.LOGGED_READS, Assumption.REGULAR_TIMING
  };

  /** How severe the simulator's faults may be. */
  enum FaultProfile {
    /** Only the faults that the course's tests are designed for. */
    COURSE,
    /** Slower messages, plus seed-selected extra faults, such as pauses and clock skew. */
    TORTURE
  }

  /**
   * Connects the annotation to JUnit.
   *
   * @hidden
   */
  @API(status = INTERNAL)
  final class Extension implements InvocationInterceptor {

    /** The annotation on the class, or else on its nearest superclass or enclosing class. */
    public static Optional<LabTest> annotationOf(Class<?> type) {
      return Optional.ofNullable(type.getAnnotation(LabTest.class))
          .or(() -> Optional.ofNullable(type.getSuperclass()).flatMap(Extension::annotationOf))
          .or(() -> Optional.ofNullable(type.getEnclosingClass()).flatMap(Extension::annotationOf));
    }

    /** Returns a body that first waives the assumptions that the class does not make. */
    public static Executable withAssumptionsOf(Class<?> testClass, Executable body) {
      Assumption[] assumed =
          annotationOf(testClass).map(LabTest::assumes).orElse(Assumption.values());
      Assumption[] waived = ArrayUtils.removeElements(Assumption.values(), assumed);
      return () -> {
        for (Assumption assumption : waived) {
          TestRun.current().events().diagnosis().waive(assumption);
        }
        body.execute();
      };
    }

    /** Covers each invocation of a repeated or parameterized test. */
    @Override
    public void interceptTestTemplateMethod(
        Invocation<Void> invocation,
        ReflectiveInvocationContext<Method> method,
        ExtensionContext context)
        throws Throwable {
      interceptTestMethod(invocation, method, context);
    }

    @Override
    public void interceptTestMethod(
        Invocation<Void> invocation,
        ReflectiveInvocationContext<Method> method,
        ExtensionContext context)
        throws Throwable {
      if (context.getTags().contains("simulated-test")) {
        invocation.proceed(); // @SimulatedTest starts its own TestRun, in the simulator's JVM
        return;
      }
      RunSettings settings = RunSettings.ofParameters(context::getConfigurationParameter);
      Class<?> testClass = context.getRequiredTestClass();
      AtomicReference<@Nullable RunDetails> details = new AtomicReference<>();
      TestRun.execute(
          testClass.getName(),
          method.getExecutable().getName(),
          settings.withTimeLimitOf(testClass),
          withAssumptionsOf(
              testClass,
              () -> {
                details.set(TestRun.current().events().details());
                invocation.proceed();
              }));
      // JUnit has no undecided result, but an aborted test has neither passed nor failed.
      Optional.ofNullable(details.get())
          .flatMap(RunDetails::undecidedCheck)
          .ifPresent(Assumptions::abort);
    }
  }
}
