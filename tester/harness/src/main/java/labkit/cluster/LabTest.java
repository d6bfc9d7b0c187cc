package labkit.cluster;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** On a test class: each test method runs as a {@link TestRun}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(LabTest.Extension.class)
public @interface LabTest {

  /** Test classes that always run after this one, each followed by its own list. */
  Class<?>[] with() default {};

  /** Which faults a simulation of these tests may have. */
  FaultProfile faultProfile() default FaultProfile.COURSE;

  /** The time after which a test of this class fails. */
  int limitSeconds() default 120;

  /** How severe the faults of a simulation may be. */
  enum FaultProfile {
    /** Only what the course's tests are made for. */
    COURSE,
    /** Slower messages, and in each seed some of the faults that the variable FAULTS can name. */
    TORTURE
  }

  /** Makes JUnit run test methods in this way. */
  final class Extension implements InvocationInterceptor {

    @Override
    public void interceptTestMethod(
        Invocation<Void> invocation,
        ReflectiveInvocationContext<Method> method,
        ExtensionContext context)
        throws Throwable {
      RunSettings settings = RunSettings.ofParameters(context::getConfigurationParameter);
      Class<?> testClass = context.getRequiredTestClass();
      TestRun.execute(
          testClass.getName(),
          method.getExecutable().getName(),
          settings.withLimitOf(testClass),
          invocation::proceed);
    }
  }
}
