package labkit.simulator.rewriting;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import labkit.CodeOrigin;
import labkit.KitJar;
import labkit.Standalone;
import org.jspecify.annotations.Nullable;

/** Distinguishes the classes that are simulated from those that only observe. */
public final class CodeUnderTest {

  private static final String JAR = "jar:";

  /** How the jars of the kit's Maven modules are named. They can stand in for kit.jar. */
  private static final String MODULE_JAR = "labkit-";

  private static final SolutionJars SOLUTION =
      new SolutionJars(System.getProperty("java.class.path", ""), KitJar.path());

  private CodeUnderTest() {}

  /**
   * Whether a class is rewritten: it is neither the JDK's, nor a library's, nor code of the kit
   * that only observes.
   */
  public static boolean contains(String internalName, @Nullable ProtectionDomain domain) {
    return !isObserver(internalName) && isOurs(place(domain)) && !isGenerated(internalName, domain);
  }

  /** Mocks and proxies borrow another class's location, but have no class file there. */
  private static boolean isGenerated(String internalName, @Nullable ProtectionDomain domain) {
    ClassLoader loader = Standalone.isOn() && domain != null ? domain.getClassLoader() : null;
    return loader != null && loader.getResource(internalName + ".class") == null;
  }

  /** Whether a class is in the kit's jar, and not in a folder or another jar. */
  public static boolean isInKit(@Nullable ProtectionDomain domain) {
    return place(domain).endsWith("/" + SolutionJars.KIT_JAR);
  }

  private static String place(@Nullable ProtectionDomain domain) {
    CodeSource source = domain == null ? null : domain.getCodeSource();
    URL place = source == null ? null : source.getLocation();
    return place == null ? "" : place.toString();
  }

  /** The same for a class that is not loaded yet. */
  static boolean contains(ClassLoader loader, String internalName) {
    URL file = isObserver(internalName) ? null : loader.getResource(internalName + ".class");
    String place = String.valueOf(file);
    return isOurs(
        place.startsWith(JAR) ? place.substring(JAR.length(), place.indexOf('!')) : place);
  }

  private static boolean isObserver(String internalName) {
    CodeOrigin origin = CodeOrigin.ofInternal(internalName);
    return origin == CodeOrigin.KIT
        || (Standalone.isOn() ? origin == CodeOrigin.LIBRARY : isLogging(internalName));
  }

  private static boolean isLogging(String internalName) {
    return CodeOrigin.isLogging(internalName.replace('/', '.'));
  }

  /** Whether the race detector ignores a simulated class. A log call must not hide a race. */
  static boolean isExemptFromRaces(String internalName) {
    return isKit(internalName) || isLogging(internalName);
  }

  /** Whether an unsimulated test tool reads the clock, as Mockito's {@code timeout} does. */
  public static boolean needsVirtualClock(String internalName, byte[] classFile) {
    if (!Standalone.isOn() || CodeOrigin.ofInternal(internalName) != CodeOrigin.LIBRARY) {
      return false;
    }
    String constants = new String(classFile, StandardCharsets.ISO_8859_1);
    return constants.contains("nanoTime") || constants.contains("currentTimeMillis");
  }

  /** Whether a place is a folder, the kit, or a jar of the solution's; the JDK's are no files. */
  private static boolean isOurs(String place) {
    if (Standalone.isOn() || !place.startsWith("file:") || !place.endsWith(".jar")) {
      return place.startsWith("file:");
    }
    return place.endsWith("/" + SolutionJars.KIT_JAR)
        || place.startsWith(MODULE_JAR, place.lastIndexOf('/') + 1)
        || SOLUTION.contain(path(place));
  }

  private static Path path(String place) {
    try {
      return Path.of(new URI(place));
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the JVM reported an invalid class location", e);
    }
  }

  /** Whether threads never lose their turn in the middle of the class's methods. */
  static boolean isKit(String internalName) {
    return CodeOrigin.ofInternal(internalName) == CodeOrigin.SIMULATED_KIT;
  }
}
