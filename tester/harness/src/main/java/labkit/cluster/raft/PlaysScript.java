package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * Marks a test method that runs one of the kit's scenario scripts, to set up a situation that other
 * tests reach only by chance. Scripts need control of time, so the test is skipped in real time.
 */
@API(status = MAINTAINED)
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface PlaysScript {

  /** The script's name in {@code scripts/PACKAGE}, where PACKAGE is the test's package. */
  String value();
}
