package labkit.course.copies;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.Resources;

/**
 * Fingerprints of the reference solutions in earlier releases, which students can find in the kit's
 * history. {@code make freeze} maintains the list.
 */
public final class ReleasedSolutions {

  /** The resource that has one line per package: the commit, the name, and its fingerprints. */
  public static final String LIST = "released-solutions.txt";

  private ReleasedSolutions() {}

  /** The lines for a release's solution. */
  public static List<String> entries(String commit, Path sources, ProjectLayout project)
      throws IOException {
    Set<String> packages = Lab.allPackages(project);
    return new Fingerprints(project)
        .byPackage(sources, packages::contains).entrySet().stream()
            .map(it ->
                String.join(
                    " ", commit, it.getKey(), String.join(" ", new TreeSet<>(it.getValue()))))
            .toList();
  }

  static List<SolvedPackage> read() {
    return Resources.text(ReleasedSolutions.class, LIST)
        .lines()
        .map(line -> List.of(line.split(" ")))
        .map(words ->
            new SolvedPackage(
                "commit " + words.get(0), words.get(1), Set.copyOf(words.subList(2, words.size()))))
        .toList();
  }
}
