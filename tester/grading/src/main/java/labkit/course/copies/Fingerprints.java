package labkit.course.copies;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.Resources;
import labkit.files.FileTree;
import labkit.solution.KitFiles;
import labkit.solution.SourceFingerprint;
import org.apache.commons.lang3.StringUtils;

/** Fingerprints the files that a solution's author wrote: neither contracts nor starter code. */
public final class Fingerprints {

  /**
   * The resource with the reference solutions of earlier releases, which students can find in the
   * kit's history. {@code make freeze} adds a line for each package: the commit, the name, and its
   * fingerprints.
   */
  public static final String RELEASED_SOLUTIONS = "released-solutions.txt";

  /** Students may have started from an earlier release's handout. */
  private static final String RELEASED_SKELETONS = "released-skeletons.txt";

  private final Set<String> starterCode = new HashSet<>();

  private final FingerprintCache cache;

  Fingerprints(ProjectLayout project, FingerprintCache cache) throws IOException {
    this.cache = cache;
    byPackage(project.skeletons(), _ -> true).values().forEach(starterCode::addAll);
    Resources.text(Fingerprints.class, RELEASED_SKELETONS)
        .lines()
        .forEach(line -> starterCode.add(StringUtils.substringAfterLast(line, ' ')));
    starterCode.add(SourceFingerprint.of("")); // a file that is entirely commented out
  }

  /** A release's lines in {@link #RELEASED_SOLUTIONS}. */
  public static List<String> entries(String commit, Path sources, ProjectLayout project)
      throws IOException {
    return new Fingerprints(project, new FingerprintCache(Map.of()))
        .byPackage(sources, Lab.allPackages(project)::contains).entrySet().stream()
            .map(it ->
                String.join(
                    " ", commit, it.getKey(), String.join(" ", new TreeSet<>(it.getValue()))))
            .toList();
  }

  /** The fingerprints below a source root, by top-level package. No set is empty. */
  Map<String, Set<String>> byPackage(Path root, Predicate<String> isWanted) throws IOException {
    return byPackage(root, isWanted, _ -> true);
  }

  /** Omits any package that has an unexpected fingerprint, and skips the rest of its files. */
  Map<String, Set<String>> byPackage(
      Path root, Predicate<String> isWanted, Predicate<String> isExpected) throws IOException {
    Map<String, Set<String>> packages = new TreeMap<>();
    Set<String> omitted = new HashSet<>();
    for (Path file : Files.isDirectory(root) ? FileTree.files(root) : List.<Path>of()) {
      Path relative = root.relativize(file);
      String name = relative.getName(0).toString();
      if (isWanted.test(name) && !omitted.contains(name) && isSolutionFile(relative)) {
        String fingerprint = cache.fingerprintOf(file);
        if (starterCode.contains(fingerprint)) {
          continue;
        }
        packages.computeIfAbsent(name, _ -> new HashSet<>()).add(fingerprint);
        if (!isExpected.test(fingerprint)) {
          omitted.add(name);
        }
      }
    }
    packages.keySet().removeAll(omitted);
    return packages;
  }

  private static boolean isSolutionFile(Path file) {
    String name = file.toString();
    // KitFiles needs a path on the default file system, where non-ASCII names may be invalid.
    boolean isContract = StringUtils.isAsciiPrintable(name) && KitFiles.isContract(Path.of(name));
    return name.endsWith(".java") && !file.endsWith("package-info.java") && !isContract;
  }
}
