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
import labkit.KitJar;

/**
 * Decides which jars belong to the solution, and are therefore simulated along with it.
 *
 * <p>Normally the kit's libraries precede kit.jar on the class path, and every other jar is the
 * solution's. In a handout an editor may reorder them, so the kit also lists its libraries. In the
 * kit's own repository, an editor uses class directories instead of kit.jar and adds jars of its
 * own; there, the solution's jars are those listed in {@code solution.jars}, which comes from
 * pom.xml.
 */
final class SolutionJars {

  static final String KIT_JAR = "kit.jar";
  private static final String LIST = "solution.jars";

  /** The kit's jars if kit.jar is on the class path, otherwise the solution's. */
  private final Set<Path> listedJars;

  private final boolean hasKit;

  SolutionJars(String classPath, Path kit) {
    List<Path> entries = paths(classPath.lines());
    int kitIndex = entries.stream().map(Path::getFileName).toList().indexOf(Path.of(KIT_JAR));
    hasKit = kitIndex >= 0;
    listedJars = Set.copyOf(hasKit ? kitJars(entries.subList(0, kitIndex + 1)) : listed(kit));
  }

  private static Set<Path> kitJars(List<Path> before) {
    Set<Path> jars = new HashSet<>(before);
    if (KitJar.isInHandout()) {
      KitJar.classPath().forEach(jar -> jars.add(real(jar)));
    }
    return jars;
  }

  private static List<Path> listed(Path kit) {
    Path list = kit.resolveSibling(LIST);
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
        .map(entry -> real(Path.of(entry)))
        .toList();
  }

  boolean contains(Path jar) {
    return hasKit != listedJars.contains(real(jar));
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) { // the file does not exist
      return path.toAbsolutePath().normalize();
    }
  }
}
