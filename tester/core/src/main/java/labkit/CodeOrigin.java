package labkit;

import java.util.List;
import java.util.Set;

/**
 * Tells from the name of a class where its code comes from. Only this list says which packages are
 * the kit's: the simulator uses it to decide what to rewrite, and messages use it to name lines of
 * the user's own code.
 *
 * <p>A package includes all packages below it. A class in none of the lists is the user's: it
 * belongs to a solution or to a lab's tests.
 */
public enum CodeOrigin {
  JDK,

  /** A library that the kit uses. */
  LIBRARY,

  /** The kit's code that observes a run from outside: not simulated. */
  KIT,

  /**
   * The kit's code that servers share in a run: simulated, but a crash never stops it in the middle
   * of a method, since that would leave a half-done change to the other servers.
   */
  SIMULATED_KIT,

  /** A solution's or a lab test's code: what the user can change. */
  USER;

  private static final List<String> OF_JDK =
      List.of(
          "com.sun.",
          "java.",
          "javax.",
          "jdk.",
          "netscape.",
          "org.ietf.jgss.",
          "org.jcp.xml.",
          "org.w3c.dom.",
          "org.xml.sax.",
          "sun.");

  private static final List<String> LIBRARIES =
      List.of(
          "com.deque.",
          "com.ethlo.",
          "com.fasterxml.",
          "com.google.",
          "com.networknt.",
          "com.tngtech.",
          "freemarker.",
          "net.bytebuddy.",
          "org.apache.",
          "org.apiguardian.",
          "org.assertj.",
          "org.awaitility.",
          "org.eclipse.lsp4j.",
          "org.hamcrest.",
          "org.jspecify.",
          "org.junit.",
          "org.opentest4j.",
          "org.slf4j.",
          "org.snakeyaml.",
          "picocli.",
          "tools.jackson.");

  /** In {@link Standalone} mode, these test tools are the only libraries left unsimulated. */
  private static final List<String> TEST_TOOLS =
      List.of(
          "net.bytebuddy.",
          "org.assertj.",
          "org.easymock.",
          "org.hamcrest.",
          "org.junit.",
          "org.mockito.",
          "org.objenesis.",
          "org.opentest4j.");

  /** A standalone project that uses the harness leaves the harness's libraries unsimulated too. */
  private static final List<String> HARNESS_LIBRARIES =
      List.of("com.google.gson.", "org.apache.commons.lang3.", "org.apache.commons.text.");

  /**
   * Libraries that write logs. They only observe, also if they come with a solution: one that is
   * half the kit's and half the solution's would not work if it were simulated.
   */
  private static final List<String> LOGGING =
      List.of("ch.qos.logback.", "org.apache.log4j.", "org.apache.logging.", "org.slf4j.");

  /** Below this name is everything that runs and checks a solution. */
  private static final String TESTER = "labkit.";

  private static final List<String> SIMULATED =
      List.of("labkit.cluster.", "labkit.processes.remote.", "labrpc.");

  /** What lab tests share. It is simulated and shown as if it were part of them. */
  private static final String SHARED_BY_TESTS = "labkit.cluster.clients.";

  /** What only observes, although the other lists would put it elsewhere. */
  private static final List<String> OBSERVERS =
      List.of("labkit.cluster.raft.RetainedObjects", "labrpc.json.MemberHandles", "runner.");

  /** The kit's classes in packages that are otherwise the user's. */
  private static final Set<String> SIMULATED_CLASSES =
      Set.of(
          "codec.Codec",
          "raft.ApplyChannel",
          "raft.Persister",
          // The monitors ask it for the shard of a key. In the user's code, its loops take time.
          "shardkv.ShardConfig",
          "trace.Probe",
          "trace.Trace");

  /** The origin of a class, named as by {@link Class#getName}. */
  public static CodeOrigin of(String className) {
    if (isBelow(OF_JDK, className)) {
      return JDK;
    }
    if (isLibrary(className)) {
      return LIBRARY;
    }
    if (!Standalone.hasHarness()) {
      return className.startsWith(TESTER) ? KIT : USER;
    }
    if (isBelow(OBSERVERS, className)) {
      return KIT;
    }
    if (className.startsWith(SHARED_BY_TESTS)) {
      return USER;
    }
    if (isBelow(SIMULATED, className) || SIMULATED_CLASSES.contains(outermost(className))) {
      return SIMULATED_KIT;
    }
    return className.startsWith(TESTER) ? KIT : USER;
  }

  private static boolean isLibrary(String className) {
    return Standalone.isOn()
        ? isBelow(TEST_TOOLS, className)
            || (Standalone.hasHarness() && isBelow(HARNESS_LIBRARIES, className))
        : isBelow(LIBRARIES, className);
  }

  /** Whether code that comes with a solution is not simulated, because it only writes logs. */
  public static boolean isLogging(String className) {
    return isBelow(LOGGING, className);
  }

  /** The origin of a class named as in class files, with slashes. */
  public static CodeOrigin ofInternal(String internalName) {
    return of(internalName.replace('/', '.'));
  }

  private static boolean isBelow(List<String> packages, String className) {
    return packages.stream().anyMatch(className::startsWith);
  }

  private static String outermost(String className) {
    int nested = className.indexOf('$');
    return nested < 0 ? className : className.substring(0, nested);
  }
}
