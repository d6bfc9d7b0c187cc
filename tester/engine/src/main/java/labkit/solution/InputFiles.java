package labkit.solution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileChecksum;

/**
 * Detects edits to a command's inputs: source folders, the archives in the project's {@code lib}
 * folder, and single files such as a plan. An input need not exist.
 */
public final class InputFiles {

  private final Path lib;
  private final List<Path> sourceRoots;
  private final List<Path> otherFiles;

  /** Ignored, because they are large and a running command cannot reload them. */
  private final List<Path> kitJars = KitJar.classPath();

  public InputFiles(ProjectLayout project, List<Path> sourceRoots, List<Path> otherFiles) {
    lib = project.lib();
    this.sourceRoots = List.copyOf(sourceRoots);
    this.otherFiles = List.copyOf(otherFiles);
  }

  /** What a {@link SolutionBuild} reads, given the make variables SOLUTION, RAFT and LIBS. */
  public static InputFiles ofBuild(Lab lab, Map<String, String> variables) {
    ProjectLayout project = lab.project();
    List<Path> roots = new ArrayList<>(project.testSourceRoots());
    roots.add(Path.of(variables.getOrDefault("SOLUTION", ProjectLayout.DEFAULT_SOLUTION)));
    lab.separateSolution().ifPresent(roots::add);
    List<Path> jars = new ArrayList<>(List.of(project.root().resolve("pom.xml")));
    for (String name : List.of("RAFT", "LIBS")) {
      BuildRequest.entries(variables, name).stream()
          .filter(entry -> !entry.isBlank())
          .map(Path::of)
          .forEach(path -> (BuildRequest.isJar(path) ? jars : roots).add(path));
    }
    return new InputFiles(project, roots, jars);
  }

  /** Changes whenever a file is added, deleted, renamed or edited. */
  public record Fingerprint(List<String> sources, List<String> otherFiles) {}

  public Fingerprint fingerprint() {
    return new Fingerprint(
        sourceRoots.stream().flatMap(root -> statesOfSources(root).stream()).toList(),
        Stream.concat(archives().stream(), otherFiles.stream()).map(InputFiles::stateOf).toList());
  }

  private static List<String> statesOfSources(Path root) {
    try {
      SourceFolder sources = SourceFolder.read(root);
      return Stream.concat(
              sources.rejections().stream(),
              sources.files().stream().map(file -> stateOf(root.resolve(file))))
          .toList();
    } catch (UncheckedIOException _) {
      return List.of(root + " is unreadable");
    }
  }

  private List<Path> archives() {
    String[] names = lib.toFile().list((_, name) -> name.matches("[^.].*\\.(jar|zip)"));
    return Stream.ofNullable(names)
        .flatMap(Stream::of)
        .sorted()
        .map(lib::resolve)
        .filter(file -> !kitJars.contains(file))
        .toList();
  }

  private static String stateOf(Path file) {
    try {
      return file + " " + FileChecksum.of(file);
    } catch (IOException _) {
      return file + " is unreadable";
    }
  }
}
