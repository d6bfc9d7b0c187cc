package labkit.runner;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.KitJar;
import org.apache.commons.lang3.function.Failable;

/**
 * Class paths for the JVMs that tests start. They name kit.jar, as a user's does, because the JVM
 * caches do not apply to the class folders on Maven's class path.
 */
public final class BuiltKit {
  private static final String TEST_ENTRY =
      ".*(/labkit-(labs|skeletons|mutation)/.*|/test-classes|-tests\\.jar)";

  /** The kit's libraries and then kit.jar. */
  public static final String CLASS_PATH = join(Stream.of(read("kit.classpath"), "target/kit.jar"));

  /** Adds the reference solution, its libraries, the labs' tests and the kit's test fixtures. */
  public static final String WITH_TESTS =
      join(Stream.of(CLASS_PATH, testEntries(), read("solution.jars")));

  private BuiltKit() {}

  /** Like {@link #WITH_TESTS}, with classes that replace the solution's or the tests'. */
  public static String overriddenBy(Path classes) {
    return withOverride(WITH_TESTS, classes);
  }

  /** Inserts classes right after the kit in one of these class paths. */
  public static String withOverride(String classPath, Path classes) {
    return CLASS_PATH + File.pathSeparator + classes + classPath.substring(CLASS_PATH.length());
  }

  /** They are folders under {@code mvn test}, and jars under {@code mvn verify}. */
  private static String testEntries() {
    return join(
        KitJar.classPath().stream().map(Path::toString).filter(entry -> entry.matches(TEST_ENTRY)));
  }

  private static String join(Stream<String> entries) {
    return entries
        .filter(entry -> !entry.isEmpty())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String read(String name) {
    return Failable.get(() -> Files.readString(KitJar.HOME.target().resolve(name))).strip();
  }
}
