package labkit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Locates kit.jar, which is shipped in a student handout, and built from source in the kit's own
 * repository.
 */
public final class KitJar {

  /**
   * The project that this JVM's kit is installed in. Use it only for files that must match the
   * running kit.jar, such as its JVM flags and caches.
   */
  public static final ProjectLayout HOME = ProjectLayout.CURRENT;

  private static final Path IN_HANDOUT = HOME.lib().resolve("kit.jar");
  private static final Path BUILT = HOME.target().resolve("kit.jar");

  /** The kit's other jars in a handout, which must not be mistaken for a student's libraries. */
  private static final List<String> OTHER_KIT_JARS = List.of("hooks.jar", "kit-sources.jar");

  private KitJar() {}

  /** Whether the working directory is a student handout rather than the kit's repository. */
  public static boolean isInHandout() {
    return Files.exists(IN_HANDOUT);
  }

  /** The path of kit.jar, relative to the working directory. */
  public static Path path() {
    return isInHandout() ? IN_HANDOUT : BUILT;
  }

  /** Whether a cache file exists and was written after kit.jar, so that it is safe to use. */
  public static boolean isCacheFresh(Path cache) {
    try {
      return Files.getLastModifiedTime(path()).compareTo(Files.getLastModifiedTime(cache)) < 0;
    } catch (IOException _) { // the cache does not exist
      return false;
    }
  }

  /** In a handout, kit.jar's libraries and then kit.jar. Otherwise this JVM's class path. */
  public static List<Path> classPath() {
    if (!isInHandout()) {
      String classPath = System.getProperty("java.class.path");
      return Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
    }
    try (JarFile jar = new JarFile(IN_HANDOUT.toFile())) {
      String names = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      return Stream.concat(
              Stream.of(names.split(" ")).map(IN_HANDOUT::resolveSibling), Stream.of(IN_HANDOUT))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The libraries that a student has added to a handout's {@code lib} folder. */
  public static List<Path> addedLibraries() {
    if (!isInHandout()) {
      return List.of();
    }
    List<Path> kitJars = classPath();
    try (Stream<Path> files = Files.list(IN_HANDOUT.getParent())) {
      return files
          .filter(file -> file.toString().endsWith(".jar"))
          .filter(file -> !file.getFileName().toString().startsWith("."))
          .filter(file -> !kitJars.contains(file))
          .filter(file -> !OTHER_KIT_JARS.contains(file.getFileName().toString()))
          .filter(file -> !GivenPackages.isGiven(HOME, file)) // a lab that the course precompiled
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
