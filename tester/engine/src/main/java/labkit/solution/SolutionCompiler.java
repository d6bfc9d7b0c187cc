package labkit.solution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;

/** Compiles the solution that the make variables SOLUTION, RAFT and LIBS choose, without tests. */
public final class SolutionCompiler {

  private static final String RAFT = "raft";

  private SolutionCompiler() {}

  private static void compileRaft(BuildRequest request, Path folder)
      throws SolutionRejectedException, IOException {
    if (request.raftJar().isPresent()) {
      extractPrecompiled(request, folder);
    } else {
      Path raft = request.raft().orElse(request.solution());
      compile(SolutionSources.raftOnly(raft), request, folder, Compilation.FLAGS_FOR_HANDOUT);
    }
  }

  /**
   * Compiles the packages that a course gives its students precompiled, without local variable
   * names, which would give away the solution.
   *
   * @param folder receives a subfolder for each package, with its classes and the non-lab packages
   *     that they use
   */
  public static void compilePackages(
      ProjectLayout project,
      Map<String, String> variables,
      Collection<String> packages,
      Path folder)
      throws SolutionRejectedException, IOException {
    BuildRequest request = BuildRequest.from(project, variables);
    Set<String> labPackages = Lab.allPackages(project);
    Set<String> nonRaftPackages = new TreeSet<>(packages);
    if (nonRaftPackages.remove(RAFT)) {
      compileRaft(request, Files.createDirectories(folder.resolve(RAFT)));
      for (String labPackage : labPackages) { // a jar may hold the solutions of all labs
        if (!labPackage.equals(RAFT)) {
          FileTree.delete(folder.resolve(RAFT).resolve(labPackage));
        }
      }
    }
    if (nonRaftPackages.isEmpty()) {
      return;
    }
    Path allClasses = Files.createTempDirectory(folder, "solution-");
    extractPrecompiled(request, allClasses);
    compile(SolutionSources.of(request), request, allClasses, Compilation.FLAGS_FOR_HANDOUT);
    for (String name : nonRaftPackages) {
      List<Path> omitted =
          labPackages.stream().filter(other -> !other.equals(name)).map(Path::of).toList();
      Set<String> needed =
          SolutionSources.packagesNeededBy(Path.of(name), omitted, request.solution());
      for (Path file : FileTree.files(allClasses)) {
        Path relative = allClasses.relativize(file);
        if (needed.contains(SolutionSources.packageOf(relative))) {
          FileTree.copy(file, folder.resolve(name).resolve(relative));
        }
      }
    }
  }

  /** Compiles a whole solution, and checks that its labs' tests compile against it. */
  public static void compileAll(ProjectLayout project, Map<String, String> variables, Path folder)
      throws SolutionRejectedException, IOException {
    BuildRequest request = BuildRequest.from(project, variables);
    extractPrecompiled(request, folder);
    compile(SolutionSources.of(request), request, folder, Compilation.FLAGS);
    LabTestCheck.requireTestsCompile(folder, request);
  }

  private static void extractPrecompiled(BuildRequest request, Path folder)
      throws SolutionRejectedException, IOException {
    SolutionLibraries.extractPackages(request, folder.toAbsolutePath())
        .forEach(System.err::println);
  }

  private static void compile(
      SolutionSources solution, BuildRequest request, Path folder, List<String> flags)
      throws SolutionRejectedException, IOException {
    solution.notes().forEach(System.err::println);
    new Compilation(request.project(), solution.paths(), List.of(), request.libraries(), flags)
        .compileOrThrow(folder);
  }
}
