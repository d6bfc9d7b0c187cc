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
 * Which jars come with a solution: they are simulated like the solution itself.
 *
 * <p>On the class path of a run, the kit's libraries come before the kit, and all other jars are
 * the solution's. In a handout, an editor may have them in another order, but the kit names its
 * libraries. In the kit's own repository, an editor has the kit as classes, and jars of its own;
 * then the solution's jars are those that pom.xml names besides the kit's, which a file beside the
 * kit lists.
 */
final class SolutionJars {

  static final String KIT_JAR = "kit.jar";
  private static final String LIST = "solution.jars";

  /** The kit's jars if it is a jar itself, else the solution's. */
  private final Set<Path> named;

  private final boolean hasKit;

  /**
   * @param classPath as the JVM has it
   * @param kit where the kit's jar is
   */
  SolutionJars(String classPath, Path kit) {
    List<Path> entries = paths(classPath.lines());
    int place = entries.stream().map(Path::getFileName).toList().indexOf(Path.of(KIT_JAR));
    hasKit = place >= 0;
    named = Set.copyOf(hasKit ? kits(entries.subList(0, place + 1)) : listed(kit));
  }

  private static Set<Path> kits(List<Path> before) {
    Set<Path> kits = new HashSet<>(before);
    if (KitJar.isInHandout()) {
      KitJar.classPath().forEach(jar -> kits.add(real(jar)));
    }
    return kits;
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

  /** Whether a jar is the solution's. */
  boolean contain(Path jar) {
    return hasKit != named.contains(real(jar));
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) { // it is not there
      return path.toAbsolutePath().normalize();
    }
  }
}
