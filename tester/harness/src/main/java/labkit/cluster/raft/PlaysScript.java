package labkit.cluster.raft;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * On a test method that runs a script of the kit: a situation that other tests reach by chance. It
 * needs control of time, so it is left out when tests run in real time.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface PlaysScript {

  /** Its name in the folder {@code scripts/PACKAGE} of the test's package. */
  String value();
}
