package labkit.solution;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import labkit.GivenPackages;
import labkit.KitJar;
import labkit.Lab;

/**
 * What was typed as SOLUTION, RAFT (a folder or a jar) and LIBS, with the libraries that pom.xml
 * names and those that a student has put into lib/.
 *
 * @param given jars of other packages that the solution does not have itself
 */
record BuildRequest(Path solution, Optional<Path> raft, List<Path> given, List<Path> libraries) {

  private static final String OWN = "src/main/java";
  private static final String RAFT = "raft";
  private static final Path RAFT_FILE = Path.of(RAFT, "Raft.java");

  private static final int DEPTH = 6;

  private static final String FORBIDDEN =
      File.separatorChar == '/' ? "\"`$!*?<>|;&\\:" : "\"`$!*?<>|;&";

  BuildRequest {
    given = List.copyOf(given);
    libraries = List.copyOf(libraries);
  }

  static BuildRequest from(Map<String, String> variables) throws SolutionRejectedException {
    Path solution = path("SOLUTION", variables.getOrDefault("SOLUTION", OWN));
    require(Files.isDirectory(solution), "SOLUTION: no such folder: " + solution);
    Set<String> packages = new TreeSet<>(Lab.allPackages());
    if (!hasPackage(solution, packages)) {
      throw SolutionRejectedException.typed(
          "SOLUTION=%s: this folder contains none of the lab packages (%s)%s"
              .formatted(solution, String.join(", ", packages), suggestion(solution, packages)));
    }
    Map<String, Path> given = GivenPackages.usedBy(Path.of(""), variables);
    Optional<Path> raft = raft(variables, Optional.ofNullable(given.remove(RAFT)));
    return new BuildRequest(solution, raft, List.copyOf(given.values()), libraries(variables));
  }

  private static void require(boolean isRight, String otherwise) throws SolutionRejectedException {
    if (!isRight) {
      throw SolutionRejectedException.typed(otherwise);
    }
  }

  private static boolean hasPackage(Path folder, Set<String> packages) {
    return packages.stream().anyMatch(name -> Files.isDirectory(folder.resolve(name)));
  }

  /** Suggests a folder below: often the whole project was named. */
  private static String suggestion(Path solution, Set<String> packages) {
    try (Stream<Path> below =
        Files.find(
            solution, DEPTH, (path, file) -> file.isDirectory() && hasPackage(path, packages))) {
      return below
          .min(Comparator.comparing((Path path) -> !path.endsWith(OWN)).thenComparing(path -> path))
          .map(found -> "; did you mean SOLUTION=" + found + "?")
          .orElse("");
    } catch (IOException | UncheckedIOException _) { // a folder that cannot be read
      return "";
    }
  }

  private static Optional<Path> raft(Map<String, String> variables, Optional<Path> given)
      throws SolutionRejectedException {
    String typed = variables.get("RAFT");
    if (typed == null) {
      return given;
    }
    if (typed.isBlank()) {
      return Optional.empty();
    }
    Path raft = path("RAFT", typed);
    require(
        isJar(raft) ? Files.isRegularFile(raft) : Files.exists(raft.resolve(RAFT_FILE)),
        "RAFT=" + raft + " is neither a jar nor a folder containing " + RAFT_FILE);
    return Optional.of(raft);
  }

  private static List<Path> libraries(Map<String, String> variables)
      throws SolutionRejectedException {
    Set<Path> libraries = new LinkedHashSet<>();
    for (String name : entries(variables, "LIBS")) {
      Path jar = path("LIBS", name);
      require(
          isJar(jar) && Files.isRegularFile(jar),
          "LIBS: "
              + jar
              + " is not a jar file; separate multiple jars with colons, as in LIBS=a.jar:b.jar");
      libraries.add(jar);
    }
    entries(variables, "LIBS_OF_POM").forEach(name -> libraries.add(Path.of(name)));
    libraries.addAll(KitJar.addedLibraries());
    return List.copyOf(libraries);
  }

  private static List<String> entries(Map<String, String> variables, String name) {
    String classPath = variables.getOrDefault(name, "");
    return Arrays.stream(classPath.split(File.pathSeparator))
        .filter(entry -> !entry.isEmpty())
        .toList();
  }

  private static Path path(String variable, String typed) throws SolutionRejectedException {
    // The command that replays a failure repeats it in quotes, for any shell.
    if (typed.chars().anyMatch(c -> Character.isISOControl(c) || FORBIDDEN.indexOf(c) >= 0)) {
      throw SolutionRejectedException.typed(
          ("%s=%s: a path must not contain control characters or these characters, which"
                  + " are special in shells and class paths: %s")
              .formatted(variable, SourceFolder.quoted(typed), FORBIDDEN.replace("", " ").strip()));
    }
    require(!typed.isEmpty(), variable + " is empty; set it to a folder");
    return Path.of(typed);
  }

  static boolean isJar(Path path) {
    return path.toString().endsWith(".jar");
  }

  /** The jar of the Raft, if it is compiled. */
  Optional<Path> raftJar() {
    return raft.filter(BuildRequest::isJar);
  }

  /** The jars of all packages that are not compiled here. */
  List<Path> compiledPackages() {
    return Stream.concat(raftJar().stream(), given.stream()).toList();
  }
}
