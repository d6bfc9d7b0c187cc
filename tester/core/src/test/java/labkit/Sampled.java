package labkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A parameterized test whose cases are slow and take the same path through the kit. CI runs a
 * sample of them, and the weekly suite goes through the rest in {@value #WEEKS} weeks.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@Tag("sampled")
@ExtendWith(SamplingCondition.class)
public @interface Sampled {

  /** The weekly suite takes this many weeks to go through the cases that CI leaves out. */
  int WEEKS = 3;

  /** Cases whose display name contains this regular expression are always in the sample. */
  String value() default "";

  /** If positive, the commit adds one in this many of the other cases to the sample. */
  int oneIn() default 0;
}
