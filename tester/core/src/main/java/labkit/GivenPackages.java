package labkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Packages that students get compiled, because a lab of their handout needs them and another lab
 * has them written: {@code lib/raft.jar}, {@code lib/rsm.jar}. A solution's own package is used in
 * place of a given one.
 */
public final class GivenPackages {

  private static final Path FOLDER = Path.of("lib");
  private static final String OWN_SOLUTION = "src/main/java";
  private static final String RAFT = "raft";
  private static final String CLASS = ".class";

  private GivenPackages() {}

  /** The jar of a given package, as a path from the project's folder. */
  public static Path jar(String packageName) {
    return FOLDER.resolve(packageName + ".jar");
  }

  /** Whether a jar beside the kit's has a given package, and is no library. */
  static boolean isGiven(Path jar) {
    return Lab.allPackages().stream().anyMatch(name -> jar.endsWith(jar(name)));
  }

  /**
   * The given packages that a solution uses, with their jars.
   *
   * @param project the folder of the labs
   * @param variables SOLUTION chooses the solution, and RAFT another Raft
   */
  public static Map<String, Path> usedBy(Path project, Map<String, String> variables) {
    Path solution = project.resolve(variables.getOrDefault("SOLUTION", OWN_SOLUTION));
    Map<String, Path> used = new TreeMap<>();
    if (!Files.exists(project.resolve("lib"))) {
      return used; // a sandbox has no list of labs, either
    }
    for (String name : Lab.allPackages()) {
      Path jar = project.resolve(jar(name));
      boolean isOtherChosen = name.equals(RAFT) && variables.containsKey("RAFT");
      if (Files.exists(jar) && !isOtherChosen && !hasClassOf(jar, solution, name)) {
        used.put(name, jar(name));
      }
    }
    return used;
  }

  /** Whether a solution has the source of a class in the jar. The kit's contracts do not count. */
  private static boolean hasClassOf(Path jar, Path solution, String packageName) {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.startsWith(packageName + "/") && name.endsWith(CLASS))
          .filter(name -> GivenPackages.class.getResource("/" + name) == null)
          .map(name -> name.substring(0, name.length() - CLASS.length()) + ".java")
          .anyMatch(name -> Files.exists(solution.resolve(name)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + jar, e);
    }
  }
}
