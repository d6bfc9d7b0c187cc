package labkit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** The jar of the kit: a handout comes with it, and in the kit's own repository it is built. */
public final class KitJar {

  private static final Path OF_HANDOUT = Path.of("lib", "kit.jar");
  private static final Path BUILT = Path.of("target", "kit.jar");

  /** Other jars of a handout that are not libraries. */
  private static final List<String> OTHERS = List.of("hooks.jar", "kit-sources.jar");

  private KitJar() {}

  /** Whether this folder is a handout. */
  public static boolean isInHandout() {
    return Files.exists(OF_HANDOUT);
  }

  /** The jar, as a path from the project's folder, which is the working directory. */
  public static Path path() {
    return isInHandout() ? OF_HANDOUT : BUILT;
  }

  /** Whether a file is there and newer than the kit: a cache that is older may not fit. */
  public static boolean isOlderThan(Path cache) {
    try {
      return Files.getLastModifiedTime(path()).compareTo(Files.getLastModifiedTime(cache)) < 0;
    } catch (IOException _) { // it is not there, or has just been deleted
      return false;
    }
  }

  /**
   * The class path of the kit: its libraries, then this jar. In a handout the jar names them, so
   * that {@code java -jar} finds them.
   */
  public static List<Path> classPath() {
    if (!isInHandout()) {
      String classPath = System.getProperty("java.class.path");
      return Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
    }
    try (JarFile jar = new JarFile(OF_HANDOUT.toFile())) {
      String names = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      return Stream.concat(
              Stream.of(names.split(" ")).map(OF_HANDOUT::resolveSibling), Stream.of(OF_HANDOUT))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The jars that a student has put beside this one: libraries that the solution uses. */
  public static List<Path> addedLibraries() {
    if (!isInHandout()) {
      return List.of();
    }
    List<Path> kits = classPath();
    List<Path> added = new ArrayList<>();
    try (Stream<Path> files = Files.list(OF_HANDOUT.getParent())) {
      files
          .filter(file -> file.toString().endsWith(".jar"))
          .filter(file -> !file.getFileName().toString().startsWith("."))
          .filter(file -> !kits.contains(file))
          .filter(file -> !OTHERS.contains(file.getFileName().toString()))
          .filter(file -> !GivenPackages.isGiven(file))
          .sorted()
          .forEach(added::add);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return added;
  }
}
