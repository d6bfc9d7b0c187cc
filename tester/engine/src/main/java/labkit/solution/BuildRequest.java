package labkit.solution;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import labkit.GivenPackages;
import labkit.GradedCode;
import labkit.KitJar;
import labkit.Lab;
import labkit.ProjectLayout;

/**
 * What the user asked to build: the make variables SOLUTION, RAFT (a folder or jar that replaces
 * the solution's Raft) and LIBS, plus the libraries in pom.xml and in the student's lib/ folder.
 *
 * @param givenJars precompiled packages, other than Raft, that the course provides
 */
record BuildRequest(
    ProjectLayout project,
    Path solution,
    Optional<Path> raft,
    List<Path> givenJars,
    List<Path> libraries) {

  private static final String RAFT = "raft";
  private static final Path RAFT_FILE = Path.of(RAFT, "Raft.java");

  /** The jars that pom.xml depends on. In the kit's repository, the launcher scripts set it. */
  private static final String LIBS_OF_POM = "LIBS_OF_POM";

  private static final int MAX_SEARCH_DEPTH = 6;

  /** The characters that a path must not contain. Windows paths need backslashes and colons. */
  private static final String FORBIDDEN = "\"`$!*" + (File.separatorChar == '/' ? "\\:" : ";");

  BuildRequest {
    givenJars = List.copyOf(givenJars);
    libraries = List.copyOf(libraries);
  }

  /** Like {@link #from}, but with the lab's default solution and a student's own dependencies. */
  static BuildRequest forLab(Lab lab, Map<String, String> variables)
      throws SolutionRejectedException {
    Map<String, String> chosen = new HashMap<>(variables);
    if (lab.isSolvedSeparately()) {
      chosen.remove("SOLUTION", ProjectLayout.DEFAULT_SOLUTION); // as replay commands do
      chosen.putIfAbsent("SOLUTION", lab.defaultSolution().toString());
    }
    List<String> jars = new ArrayList<>(entries(variables, LIBS_OF_POM));
    PomLibraries.of(lab.project()).forEach(jar -> jars.add(jar.toString()));
    chosen.put(LIBS_OF_POM, String.join(File.pathSeparator, jars));
    return from(lab.project(), chosen);
  }

  static BuildRequest from(ProjectLayout project, Map<String, String> variables)
      throws SolutionRejectedException {
    Path solution =
        path("SOLUTION", variables.getOrDefault("SOLUTION", ProjectLayout.DEFAULT_SOLUTION));
    require(Files.isDirectory(solution), "SOLUTION: no such folder: " + solution);
    Set<String> packages = new TreeSet<>(Lab.allPackages(project));
    if (!hasPackage(solution, packages)) {
      throw SolutionRejectedException.usageError(
          "SOLUTION=%s: this folder contains none of the lab packages (%s)%s"
              .formatted(solution, String.join(", ", packages), suggestion(solution, packages)));
    }
    Map<String, Path> given = GivenPackages.usedBy(project, variables);
    Optional<Path> raft = raft(variables, Optional.ofNullable(given.remove(RAFT)));
    if (!"none".equalsIgnoreCase(variables.get("ISOLATION"))) {
      for (Path code : List.of(solution, raft.orElse(solution))) {
        require(
            !GradedCode.needsSandbox(code),
            code
                + " is a student's code, and make has no sandbox; use build/grade replay, or add ISOLATION=none to run it anyway");
      }
    }
    return new BuildRequest(
        project, solution, raft, List.copyOf(given.values()), libraries(variables));
  }

  private static void require(boolean condition, String message) throws SolutionRejectedException {
    if (!condition) {
      throw SolutionRejectedException.usageError(message);
    }
  }

  private static boolean hasPackage(Path folder, Set<String> packages) {
    return packages.stream().anyMatch(name -> Files.isDirectory(folder.resolve(name)));
  }

  /** Suggests a subfolder, because users often name the project instead of its source root. */
  private static String suggestion(Path solution, Set<String> packages) {
    try (Stream<Path> candidates =
        Files.find(
            solution,
            MAX_SEARCH_DEPTH,
            (path, file) -> file.isDirectory() && hasPackage(path, packages))) {
      return candidates
          .min(
              Comparator.comparing((Path path) -> !path.endsWith(ProjectLayout.DEFAULT_SOLUTION))
                  .thenComparing(path -> path))
          .map(found -> "; did you mean SOLUTION=" + found + "?")
          .orElse("");
    } catch (IOException | UncheckedIOException _) { // an unreadable folder
      return "";
    }
  }

  /** The Raft that replaces the solution's: RAFT if set, or else the course's. Blank is none. */
  private static Optional<Path> raft(Map<String, String> variables, Optional<Path> courseJar)
      throws SolutionRejectedException {
    String value = variables.get("RAFT");
    if (value == null) {
      return courseJar;
    }
    if (value.isBlank()) {
      return Optional.empty();
    }
    Path raft = path("RAFT", value);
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
    entries(variables, LIBS_OF_POM).forEach(name -> libraries.add(Path.of(name)));
    libraries.addAll(KitJar.addedLibraries());
    return List.copyOf(libraries);
  }

  /** Splits a variable that holds a class path. */
  static List<String> entries(Map<String, String> variables, String name) {
    return Arrays.stream(variables.getOrDefault(name, "").split(File.pathSeparator))
        .filter(entry -> !entry.isEmpty())
        .toList();
  }

  private static Path path(String variable, String value) throws SolutionRejectedException {
    // The path appears in the printed command that replays a failure, which must work in any shell.
    if (value.chars().anyMatch(c -> Character.isISOControl(c) || FORBIDDEN.indexOf(c) >= 0)) {
      throw SolutionRejectedException.usageError(
          ("%s=%s: a path must not contain control characters or these characters, which"
                  + " are special in shells and class paths: %s")
              .formatted(variable, SourceNames.quoted(value), FORBIDDEN.replace("", " ").strip()));
    }
    require(!value.isEmpty(), variable + " is empty; set it to a folder");
    return Path.of(value);
  }

  static boolean isJar(Path path) {
    return path.toString().endsWith(".jar");
  }

  Optional<Path> raftJar() {
    return raft.filter(BuildRequest::isJar);
  }

  List<Path> precompiledJars() {
    return Stream.concat(raftJar().stream(), givenJars.stream()).toList();
  }
}
