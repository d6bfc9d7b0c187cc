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
    return withoutPackage(classes.getLast()) + "#" + method;
  }

  String replayCommand(long seed) {
    // Surefire can select an inherited nested class only through the class that inherits it.
    boolean isInherited = !classes.getLast().startsWith(classes.getFirst());
    String selector = isInherited ? withoutPackage(classes.getFirst()) : name();
    return "mvn test -Dtest='%s' -Dsim.seed=%d%s"
        .formatted(selector, seed, races ? " -Dsim.races=true" : "");
  }

  private static String withoutPackage(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
