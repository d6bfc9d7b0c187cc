package labkit.usercode;

import java.util.List;
import java.util.Set;

/**
 * Classifies code by its class name. The simulator uses this to decide what to rewrite, and
 * messages use it to find the user's stack frames.
 *
 * <p>A package includes its subpackages. A class that is not listed belongs to the user: it is part
 * of a solution or a lab's tests. Names are compared as strings, because callers often have only a
 * stack frame or a class that is not loaded yet.
 */
public enum CodeOrigin {
  JDK,

  /** A library that the kit uses, or one for logging or testing. */
  LIBRARY,

  /** Kit code that observes a run from outside, and is not simulated. */
  KIT,

  /**
   * Kit code that servers share during a run, such as the network. It is simulated, but a crash
   * never stops it mid-method, which would leave the other servers with half-updated state.
   */
  SIMULATED_KIT,

  /** A solution's or a lab test's code: what the user can change. */
  USER;

  private static final List<String> JDK_PACKAGES =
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
          "org.jacoco.",
          "org.jspecify.",
          "org.junit.",
          "org.objectweb.asm.",
          "org.opentest4j.",
          "org.slf4j.",
          "org.snakeyaml.",
          "picocli.",
          "tools.jackson.");

  /**
   * Test libraries, which are never simulated, not even in standalone mode, which runs any
   * project's {@code @SimulatedTest}.
   */
  private static final List<String> TEST_TOOLS =
      List.of(
          "net.bytebuddy.",
          "org.assertj.",
          "org.easymock.",
          "org.hamcrest.",
          "org.jacoco.",
          "org.junit.",
          "org.mockito.",
          "org.objenesis.",
          "org.opentest4j.");

  /** The lab harness's libraries, which also stay unsimulated if a standalone project uses it. */
  private static final List<String> HARNESS_LIBRARIES =
      List.of(
          "com.google.gson.",
          "org.apache.commons.io.",
          "org.apache.commons.lang3.",
          "org.apache.commons.text.");

  /**
   * A lab run never simulates logging libraries, even if a solution brings them. Their classes may
   * come partly from the kit and partly from the solution, and must be treated alike.
   */
  private static final List<String> LOGGING =
      List.of("ch.qos.logback.", "org.apache.log4j.", "org.apache.logging.", "org.slf4j.");

  private static final String KIT_PREFIX = "labkit.";

  private static final List<String> SIMULATED_PACKAGES =
      List.of("codec.json.", "labkit.cluster.", "labkit.processes.remote.", "labrpc.");

  /** Helpers that count as {@link #USER}, so they are simulated and reported like lab tests. */
  private static final List<String> TEST_HELPER_PACKAGES =
      List.of("labkit.cluster.clients.", "labkit.labs.");

  /** These count as {@link #KIT}, although their packages would be classified otherwise. */
  private static final List<String> UNSIMULATED_KIT_PREFIXES =
      List.of(
          "labkit.cluster.raft.RetainedObjects",
          "labkit.cluster.requirements.",
          "codec.json.EncodedElements",
          "codec.json.Immutability",
          "codec.json.MemberHandles",
          "codec.json.QuickWriter");

  /** The kit's classes in packages that are otherwise the user's. */
  private static final Set<String> SIMULATED_CLASSES =
      Set.of(
          "codec.Codec",
          "raft.ApplyChannel",
          "raft.Persister",
          // The invariant monitors call ShardConfig. As user code, its loops would advance virtual
          // time, so monitoring would change the run.
          "shardkv.ShardConfig",
          "trace.Probe",
          "trace.Trace");

  /** The origin of a class, named as by {@link Class#getName}. */
  public static CodeOrigin of(String className) {
    if (isInAny(JDK_PACKAGES, className)) {
      return JDK;
    }
    if (isLibrary(className)) {
      return LIBRARY;
    }
    if (!Standalone.hasLabHarness()) {
      return className.startsWith(KIT_PREFIX) ? KIT : USER;
    }
    if (isInAny(UNSIMULATED_KIT_PREFIXES, className)) {
      return KIT;
    }
    if (isInAny(TEST_HELPER_PACKAGES, className)) {
      return USER;
    }
    if (isInAny(SIMULATED_PACKAGES, className)
        || SIMULATED_CLASSES.contains(topLevelClass(className))) {
      return SIMULATED_KIT;
    }
    return className.startsWith(KIT_PREFIX) ? KIT : USER;
  }

  private static boolean isLibrary(String className) {
    return Standalone.isOn()
        ? isInAny(TEST_TOOLS, className)
            || (Standalone.hasLabHarness() && isInAny(HARNESS_LIBRARIES, className))
        : isInAny(LIBRARIES, className) || isNeverSimulated(className);
  }

  /** Whether a lab run leaves a library as it is, even if the solution's own jar has it. */
  public static boolean isNeverSimulated(String className) {
    return isLogging(className) || isInAny(TEST_TOOLS, className);
  }

  public static boolean isLogging(String className) {
    return isInAny(LOGGING, className);
  }

  /** The origin of a class named as in class files, with slashes. */
  public static CodeOrigin ofInternalName(String internalName) {
    return of(internalName.replace('/', '.'));
  }

  private static boolean isInAny(List<String> packages, String className) {
    for (String prefix : packages) { // not a stream: the simulator asks about every class and frame
      if (className.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  public static String topLevelClass(String className) {
    int nested = className.indexOf('$');
    return nested < 0 ? className : className.substring(0, nested);
  }
}
