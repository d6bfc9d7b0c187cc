package labkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * A weekly test, which takes the same path through the kit as a test in CI, but with more seeds,
 * designs, mutants or data. {@code SuitesTest} checks that CI runs the test that it names.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@Tag("soak")
public @interface MoreOf {

  /** The test in CI: a method of the same class, or {@code Class.method}. */
  String value();
}
