package labkit.junit;

import static org.apiguardian.api.API.Status.STABLE;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Use in place of {@code @Test} to run a method in virtual time, under a different thread schedule
 * for each seed. The test fails at the first seed that fails, and that seed replays exactly.
 *
 * <p>Each seed gets fresh static state and a new test instance, and runs all lifecycle methods and
 * extensions. To simulate a {@code @ParameterizedTest}, add this annotation to it.
 */
@API(status = STABLE)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Test
@Tag(SimulationExtension.TAG)
@ExtendWith(SimulationExtension.class)
public @interface SimulatedTest {

  /** How many seeds to try, starting at 1. {@code -Dsim.seeds=N} overrides this. */
  int seeds() default 100;

  /** If not 0, runs only this seed and shows its output. {@code -Dsim.seed=N} overrides this. */
  long seed() default 0;

  /** Whether a data race fails the test. {@code -Dsim.races=true|false} overrides this. */
  boolean races() default false;

  /** Whether wait(), Condition.await() and park() sometimes return early, as Java allows. */
  boolean spuriousWakeups() default true;

  /** The virtual time after which a seed fails. */
  int limitSeconds() default 120;
}
