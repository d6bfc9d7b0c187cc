package labkit.junit;

import java.io.Serializable;
import java.util.List;
import java.util.Properties;

/**
 * One test method for the simulator's JVM to run.
 *
 * @param classes the test class, preceded by its enclosing classes if it is {@code @Nested}
 * @param hasInheritedNestedClass whether one of those classes comes from a superclass
 * @param seeds how many consecutive seeds to run
 * @param detectsRaces whether a data race fails the test
 * @param limitSeconds the virtual time after which a seed fails
 * @param properties the system properties of JUnit's JVM
 */
record Job(
    List<String> classes,
    String method,
    boolean hasInheritedNestedClass,
    long firstSeed,
    int seeds,
    boolean detectsRaces,
    int limitSeconds,
    Properties properties)
    implements Serializable {

  /** The test's name as Surefire's {@code -Dtest} takes it. */
  String displayName() {
    return withoutPackage(classes.getLast()) + "#" + method;
  }

  String replayCommand(long seed) {
    // Surefire can select an inherited nested class only through the class that inherits it.
    String selector = hasInheritedNestedClass ? withoutPackage(classes.getFirst()) : displayName();
    // If -Dsim.races was given, the replay command must include it, even when it is false.
    String racesFlag =
        detectsRaces || properties.containsKey("sim.races") ? " -Dsim.races=" + detectsRaces : "";
    return "mvn test -Dtest='%s' -Dsim.seed=%d%s".formatted(selector, seed, racesFlag);
  }

  private static String withoutPackage(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
