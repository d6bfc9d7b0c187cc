package labkit.simulator.rewriting;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import labkit.EditorClassLoader;
import labkit.KitJar;

/**
 * Decides which jars belong to the solution, and are therefore simulated along with it.
 *
 * <p>Normally the kit's libraries precede kit.jar on the class path, and every other jar is the
 * solution's. In a handout, the libraries in kit.jar's manifest are the kit's wherever they are.
 *
 * <p>An editor that runs a handout's tests adds jars of its own, so its {@link EditorClassLoader}
 * lists the solution's.
 *
 * <p>In the kit's own repository, an IDE uses class directories instead of kit.jar and adds jars of
 * its own. There, the solution's jars are those that the build lists in {@code solution.jars}.
 */
final class SolutionJars {

  static final String KIT_JAR = "kit.jar";
  private static final String SOLUTION_JAR_LIST = "solution.jars";

  private final boolean isKitJarOnClassPath;
  private final Set<Path> kitJars;
  private final Set<Path> listedSolutionJars;

  /** {@code kitJar} is where the build puts kit.jar, with {@code solution.jars} next to it. */
  SolutionJars(String classPath, Path kitJar) {
    List<Path> entries = paths(classPath.lines());
    int kitIndex = entries.stream().map(Path::getFileName).toList().indexOf(Path.of(KIT_JAR));
    isKitJarOnClassPath = kitIndex >= 0;
    kitJars = isKitJarOnClassPath ? findKitJars(entries.subList(0, kitIndex + 1)) : Set.of();
    listedSolutionJars = isKitJarOnClassPath ? Set.of() : Set.copyOf(readSolutionJars(kitJar));
  }

  private static Set<Path> findKitJars(List<Path> entriesThroughKitJar) {
    Set<Path> jars = new HashSet<>(entriesThroughKitJar);
    if (KitJar.isInHandout()) {
      KitJar.classPath().forEach(jar -> jars.add(realPath(jar)));
    }
    return jars;
  }

  private static List<Path> readSolutionJars(Path kitJar) {
    Path list = kitJar.resolveSibling(SOLUTION_JAR_LIST);
    try {
      return Files.exists(list) ? paths(Files.readAllLines(list).stream()) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> paths(Stream<String> classPaths) {
    return classPaths
        .flatMap(line -> Arrays.stream(line.split(File.pathSeparator)))
        .filter(entry -> !entry.isBlank())
        .map(entry -> realPath(Path.of(entry)))
        .toList();
  }

  boolean contains(Path jar) {
    Path path = realPath(jar);
    String inEditor = System.getProperty(EditorClassLoader.SOLUTION_PROPERTY);
    if (inEditor != null) {
      return paths(inEditor.lines()).contains(path);
    }
    return isKitJarOnClassPath ? !kitJars.contains(path) : listedSolutionJars.contains(path);
  }

  private static Path realPath(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) { // the file does not exist
      return path.toAbsolutePath().normalize();
    }
  }
}
