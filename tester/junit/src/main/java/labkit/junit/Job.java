package labkit.junit;

import java.io.Serializable;
import java.util.List;
import java.util.Map;

/**
 * One test method for the simulator's JVM to run.
 *
 * @param classes the test class, preceded by its enclosing classes if it is {@code @Nested}
 * @param properties the system properties of JUnit's JVM
 */
record Job(
    List<String> classes,
    String method,
    long firstSeed,
    int seeds,
    boolean races,
    int limitSeconds,
    Map<String, String> properties)
    implements Serializable {

  /** The test's name as Surefire's {@code -Dtest} takes it. */
  String name() {
    return classes.getLast().substring(classes.getLast().lastIndexOf('.') + 1) + "#" + method;
  }

  String replayCommand(long seed) {
    return "mvn test -Dtest='%s' -Dsim.seed=%d%s"
        .formatted(name(), seed, races ? " -Dsim.races=true" : "");
  }
}
