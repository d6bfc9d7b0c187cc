package labkit.solution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;

/**
 * The {@link Build}s whose classes no worker runs: a handout's supplied packages, and {@code make
 * check-submission}. The make variables SOLUTION, RAFT and LIBS choose the code.
 */
public final class SolutionCompiler {

  private static final String RAFT = "raft";

  private SolutionCompiler() {}

  private static void compileRaft(BuildRequest request, Path folder)
      throws SolutionRejectedException, IOException {
    if (request.raftJar().isPresent()) {
      extractPrecompiled(request, folder);
    } else {
      Path raft = request.raft().orElse(request.solution());
      new SuppliedBuild(SolutionSources.raftOnly(raft), request, folder).runOrThrow();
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
    new SuppliedBuild(SolutionSources.of(request), request, allClasses).runOrThrow();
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

  /**
   * Does {@code make check-submission}: takes a whole solution through the grader's steps, and
   * prints the result. Returns whether the grader would accept it, or throws if it does not
   * compile.
   */
  public static boolean checkSubmission(
      ProjectLayout project, Map<String, String> variables, Path folder)
      throws SolutionRejectedException, IOException {
    BuildRequest request = BuildRequest.from(project, variables);
    extractPrecompiled(request, folder);
    List<String> refusals =
        new SubmissionCheck(SolutionSources.of(request), request, folder).runOrThrow();
    refusals.forEach(System.out::println);
    System.out.println(VerifierCommand.verdict(folder, refusals.isEmpty()));
    return refusals.isEmpty();
  }

  private static void extractPrecompiled(BuildRequest request, Path folder)
      throws SolutionRejectedException, IOException {
    SolutionLibraries.extractPackages(request, folder.toAbsolutePath())
        .forEach(System.err::println);
  }

  /** Compiles all the sources in this JVM, and prints the notes. */
  private abstract static class WholeBuild extends Build {

    final BuildRequest request;
    private final SolutionSources sources;
    private final List<String> flags;

    WholeBuild(SolutionSources sources, BuildRequest request, Path classes, List<String> flags) {
      super(classes, List.of(), request.libraries());
      this.sources = sources;
      this.request = request;
      this.flags = flags;
    }

    @Override
    protected Optional<String> compile(Set<String> omitted) throws IOException {
      List<String> notes = new ArrayList<>(sources.notes());
      Optional<String> errors =
          new Compilation(request.project(), sources.paths(), List.of(), request.libraries(), flags)
              .compileInto(classes, notes);
      notes.forEach(System.err::println);
      return errors;
    }

    /** Throws if something does not compile, and returns any other reasons to refuse the code. */
    List<String> runOrThrow() throws SolutionRejectedException, IOException {
      Optional<Rejection> rejection = run();
      if (rejection.isPresent() && rejection.get().step() != Step.VERIFY) {
        throw new SolutionRejectedException(rejection.get().reasons());
      }
      return rejection.map(Rejection::reasons).orElse(List.of());
    }
  }

  private static final class SuppliedBuild extends WholeBuild {

    SuppliedBuild(SolutionSources sources, BuildRequest request, Path classes) {
      super(sources, request, classes, Compilation.FLAGS_FOR_HANDOUT);
    }

    /** Each student's build instruments the supplied classes along with the student's own. */
    @Override
    protected List<String> instrument() {
      return List.of();
    }
  }

  private static final class SubmissionCheck extends WholeBuild {

    SubmissionCheck(SolutionSources sources, BuildRequest request, Path classes) {
      super(sources, request, classes, Compilation.FLAGS);
    }

    @Override
    protected List<String> verify() throws IOException {
      List<String> findings = new ArrayList<>();
      if (!VerifierCommand.verify(request.project(), classes, List.of(), findings::add)) {
        return findings;
      }
      findings.forEach(System.out::println); // they are only notes
      return List.of();
    }

    @Override
    protected List<String> compileTests() throws IOException {
      return LabTestCheck.problemsOf(classes, request);
    }
  }
}
