package labkit.solution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import labkit.FileTree;
import labkit.Lab;

/**
 * What the Makefile needs of the solution that the variables SOLUTION, RAFT and LIBS name.
 *
 * <ul>
 *   <li>{@code files}: prints the names of its files, in quotes, a line each
 *   <li>{@code raft FOLDER}: compiles only its Raft into a folder, without names of local variables
 * </ul>
 *
 * <p>Exit status: 0; 1 if the solution is refused, or does not compile; 2 if the variables are
 * wrong.
 */
public final class SolutionCommand {

  private static final String RAFT = "raft";

  private SolutionCommand() {}

  public static void main(String[] arguments) throws IOException {
    Locale.setDefault(Locale.Category.FORMAT, Locale.US); // javac may speak the user's language
    try {
      BuildRequest request = BuildRequest.from(System.getenv());
      switch (arguments[0]) {
        case "files" ->
            SolutionSources.of(request).files().values().stream()
                .map(file -> '"' + file.toString().replace("\\", "\\\\") + '"') // for javac's @FILE
                .forEach(System.out::println);
        case "raft" -> raft(request, Path.of(arguments[1]));
        default -> throw new IllegalArgumentException("no command " + arguments[0]);
      }
    } catch (SolutionRejectedException e) {
      if (!String.valueOf(e.getMessage()).isEmpty()) {
        System.err.println(e.getMessage());
      }
      System.exit(e.status());
    }
  }

  private static void raft(BuildRequest request, Path folder)
      throws SolutionRejectedException, IOException {
    if (request.raftJar().isPresent()) {
      extractPackages(request, folder);
    } else {
      Path raft = request.raft().orElse(request.solution());
      compile(SolutionSources.raftOnly(raft), request, folder, Compilation.WITHOUT_NAMES);
    }
  }

  /**
   * Compiles packages of labs for students who do not write them, without names of local variables.
   *
   * @param folder gets a folder for each package, with its classes and those of its helpers
   */
  public static void compilePackages(
      Map<String, String> variables, Collection<String> packages, Path folder)
      throws SolutionRejectedException, IOException {
    BuildRequest request = BuildRequest.from(variables);
    Set<String> others = new TreeSet<>(packages);
    if (others.remove(RAFT)) {
      raft(request, Files.createDirectories(folder.resolve(RAFT)));
      for (String other : Lab.allPackages()) { // a jar may hold the solutions of all labs
        if (!other.equals(RAFT)) {
          FileTree.delete(folder.resolve(RAFT).resolve(other));
        }
      }
    }
    if (others.isEmpty()) {
      return;
    }
    Path whole = Files.createTempDirectory(folder, "solution-");
    extractPackages(request, whole);
    compile(SolutionSources.of(request), request, whole, Compilation.WITHOUT_NAMES);
    Set<String> labs = Lab.allPackages();
    for (String name : others) {
      List<Path> omitted = labs.stream().filter(lab -> !lab.equals(name)).map(Path::of).toList();
      Set<String> needed = SolutionSources.neededBy(Path.of(name), omitted, request.solution());
      for (Path file : FileTree.files(whole)) {
        Path place = whole.relativize(file);
        if (needed.contains(SolutionSources.packageOf(place))) {
          FileTree.copy(file, folder.resolve(name).resolve(place));
        }
      }
    }
  }

  /**
   * Compiles a whole solution into a folder, to verify it, and requires that the tests of its labs
   * compile with it. Prints notes.
   */
  public static void compileAll(Map<String, String> variables, Path folder)
      throws SolutionRejectedException, IOException {
    BuildRequest request = BuildRequest.from(variables);
    extractPackages(request, folder);
    compile(SolutionSources.of(request), request, folder, Compilation.FLAGS);
    LabTests.requireCompiling(folder, request.libraries());
  }

  private static void extractPackages(BuildRequest request, Path folder)
      throws SolutionRejectedException, IOException {
    SolutionLibraries.extractPackages(request, folder.toAbsolutePath())
        .forEach(System.err::println);
  }

  /** Compiles a solution, and prints notes. */
  private static void compile(
      SolutionSources solution, BuildRequest request, Path folder, List<String> flags)
      throws SolutionRejectedException, IOException {
    solution.notes().forEach(System.err::println);
    List<String> notes = new ArrayList<>();
    new Compilation(solution.files().values(), List.of(), request.libraries(), flags)
        .into(folder, notes);
    notes.forEach(System.err::println);
  }
}
