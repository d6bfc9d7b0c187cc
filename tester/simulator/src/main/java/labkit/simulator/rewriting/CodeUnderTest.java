package labkit.simulator.rewriting;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import labkit.KitJar;
import labkit.usercode.CodeOrigin;
import labkit.usercode.Standalone;
import org.jspecify.annotations.Nullable;

/**
 * Decides which classes are rewritten and simulated. The rest are the JDK and the
 * <em>observers</em>: the runner, checkers and libraries that watch a run without taking part.
 * Standalone mode runs any project's {@code @SimulatedTest}, rather than a lab's test.
 */
public final class CodeUnderTest {

  private static final String JAR_SCHEME = "jar:";

  /** The prefix of the kit's Maven module jars, which can stand in for kit.jar. */
  private static final String MODULE_JAR_PREFIX = "labkit-";

  private static final SolutionJars SOLUTION_JARS =
      new SolutionJars(System.getProperty("java.class.path", ""), KitJar.path());

  private CodeUnderTest() {}

  /** Whether a class is simulated: not part of the JDK, a kit library, or the kit's observers. */
  public static boolean contains(String internalName, @Nullable ProtectionDomain domain) {
    return !isObserver(internalName)
        && isSimulatedLocation(location(domain))
        && !isGenerated(internalName, domain);
  }

  /** Mocks and proxies borrow another class's location, but have no class file there. */
  private static boolean isGenerated(String internalName, @Nullable ProtectionDomain domain) {
    ClassLoader loader = Standalone.isOn() && domain != null ? domain.getClassLoader() : null;
    return loader != null && loader.getResource(internalName + ".class") == null;
  }

  public static boolean isInKit(@Nullable ProtectionDomain domain) {
    return location(domain).endsWith("/" + SolutionJars.KIT_JAR);
  }

  private static String location(@Nullable ProtectionDomain domain) {
    CodeSource source = domain == null ? null : domain.getCodeSource();
    URL location = source == null ? null : source.getLocation();
    return location == null ? "" : location.toString();
  }

  /** Whether a class that may not be loaded yet is simulated. */
  static boolean contains(ClassLoader loader, String internalName) {
    URL file = isObserver(internalName) ? null : loader.getResource(internalName + ".class");
    String location = String.valueOf(file);
    return isSimulatedLocation(
        location.startsWith(JAR_SCHEME)
            ? location.substring(JAR_SCHEME.length(), location.indexOf("!/"))
            : location);
  }

  private static boolean isObserver(String internalName) {
    CodeOrigin origin = CodeOrigin.ofInternalName(internalName);
    return origin == CodeOrigin.KIT
        || (Standalone.isOn() ? origin == CodeOrigin.LIBRARY : isNeverSimulated(internalName));
  }

  private static boolean isNeverSimulated(String internalName) {
    return CodeOrigin.isNeverSimulated(internalName.replace('/', '.'));
  }

  /**
   * Whether the race detector ignores a simulated class. If it did not, the locks inside the kit or
   * a logger would order a solution's accesses and hide its races.
   */
  static boolean isExemptFromRaces(String internalName) {
    return isSimulatedKit(internalName) || isNeverSimulated(internalName);
  }

  /**
   * Whether a test library's class reads the clock, as Mockito's {@code timeout} does. Only
   * standalone mode gives such classes virtual time.
   */
  public static boolean needsVirtualClock(String internalName, byte[] classFile) {
    if (!Standalone.isOn() || CodeOrigin.ofInternalName(internalName) != CodeOrigin.LIBRARY) {
      return false;
    }
    // A crude but fast search of the constant pool for the method names.
    String constants = new String(classFile, StandardCharsets.ISO_8859_1);
    return constants.contains("nanoTime") || constants.contains("currentTimeMillis");
  }

  /**
   * True for a class directory, the kit or a solution's jar, and in standalone mode for any jar.
   * JDK classes do not have file URLs.
   */
  private static boolean isSimulatedLocation(String location) {
    if (Standalone.isOn() || !location.startsWith("file:") || !location.endsWith(".jar")) {
      return location.startsWith("file:");
    }
    return location.endsWith("/" + SolutionJars.KIT_JAR)
        || location.startsWith(MODULE_JAR_PREFIX, location.lastIndexOf('/') + 1)
        || SOLUTION_JARS.contains(path(location));
  }

  private static Path path(String location) {
    try {
      return Path.of(new URI(location));
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the JVM reported an invalid class location", e);
    }
  }

  /** Whether this is simulated kit code, such as the network, which is never preempted. */
  static boolean isSimulatedKit(String internalName) {
    return CodeOrigin.ofInternalName(internalName) == CodeOrigin.SIMULATED_KIT;
  }
}
