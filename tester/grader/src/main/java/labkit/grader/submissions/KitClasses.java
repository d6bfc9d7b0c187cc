package labkit.grader.submissions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.FileTree;
import labkit.Lab;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.runner.UsageException;
import labkit.simulator.rewriting.RewrittenClasses;
import labkit.solution.AllowList;
import labkit.solution.Compilation;
import labkit.solution.KitFiles;
import labkit.solution.TaskCalls;

/**
 * The kit and the labs' tests, with which all submissions are run. The tests are compiled once,
 * against the kit's own solution.
 */
public final class KitClasses {

  private static final Path HOME = Path.of("target", "grader");
  private static final String TEST_SOURCES = "test-sources";

  private final String hash;
  private final Submission solution;
  private final Path folder;

  private KitClasses(String hash, Submission solution, Path folder) {
    this.hash = hash;
    this.solution = solution;
    this.folder = folder;
  }

  /** Opens the kit in whose folder this process runs. Compiles the tests if necessary. */
  public static KitClasses open() throws IOException {
    try {
      AllowList.ofKit();
    } catch (IllegalArgumentException e) { // else it would be the fault of each submission
      throw new UsageException(String.valueOf(e.getMessage()));
    }
    Submission solution = ownFiles(Lab.MAIN);
    String hash = KitHash.ofThisKit().of(solution.hash());
    Path folder = HOME.resolve("tests-" + hash);
    FileTree.createOnce(folder, fresh -> compileAll(solution, fresh));
    RewrittenClasses.keep(); // the workers are in a sandbox, and can only read them
    return new KitClasses(hash, solution, folder);
  }

  private static Submission ownFiles(Path sources) throws IOException {
    Submission own = Submission.read(sources);
    if (own.isRefused()) {
      throw new IOException(String.join("; ", own.refusals()));
    }
    return own;
  }

  /** The skeleton, as a submission. */
  public static Submission skeleton() throws IOException {
    Submission own = ownFiles(Lab.SKELETONS);
    return new Submission("skeleton", "skeleton", own.source(), own.files(), List.of(), List.of());
  }

  private static void compileAll(Submission solution, Path folder) throws IOException {
    solution.writeTo(folder.resolve("src"));
    Path reference = Files.createDirectories(folder.resolve("solution"));
    compile(FileTree.files(folder.resolve("src")), List.of(), reference);
    compile(KitFiles.tests(), List.of(reference), Files.createDirectories(folder.resolve("tests")));
    for (Path test : KitFiles.tests()) {
      FileTree.copy(test, folder.resolve(TEST_SOURCES).resolve(Lab.TESTS.relativize(test)));
    }
    TaskCalls.watch(reference, List.of());
  }

  private static void compile(List<Path> sources, List<Path> libraries, Path classes)
      throws IOException {
    List<String> options = new ArrayList<>(SandboxedCompiler.OPTIONS);
    options.addAll(List.of("-d", classes.toString(), "-sourcepath", Lab.TESTS.toString()));
    Optional<String> errors = Compilation.errorsIn(sources, libraries, options);
    if (errors.isPresent()) {
      throw new IOException("the kit's own tests do not compile: " + errors.get());
    }
  }

  public String hash() {
    return hash;
  }

  /** The class path of a worker, with a solution's classes. */
  private String classPath(Path classes) {
    return Compilation.classPath(
        List.of(folder.resolve("tests").toAbsolutePath(), classes.toAbsolutePath()));
  }

  /**
   * The class paths of a submission that was compiled in its folder, for each Raft; empty if
   * classes are missing.
   */
  public Map<RaftChoice, String> classPaths(Path folder, Set<RaftChoice> rafts) {
    Map<RaftChoice, String> classPaths = new EnumMap<>(RaftChoice.class);
    for (RaftChoice raft : rafts) {
      Path classes = classes(folder, raft);
      if (!Files.isDirectory(classes)) {
        return Map.of();
      }
      classPaths.put(raft, classPath(classes));
    }
    return classPaths;
  }

  static Path classes(Path folder, RaftChoice raft) {
    return folder.resolve("classes").resolve(raft.name().toLowerCase(Locale.ROOT));
  }

  /** The class path of a worker with the kit's own solution, which is known to start. */
  public String classPathOfSolution() {
    return classPath(folder.resolve("solution"));
  }

  /** The source root of the labs' tests, without others. */
  Path testSources() {
    return folder.resolve(TEST_SOURCES);
  }

  /** The submission with the kit's own packages in place of given ones that it does not have. */
  public Submission complete(Submission submission, Collection<String> given) {
    List<String> missing = given.stream().filter(name -> !submission.has(name)).toList();
    return submission.isRefused() ? submission : withOwn(submission, missing);
  }

  /** The submission with these packages replaced by the kit's own. */
  Submission withOwn(Submission submission, List<String> packages) {
    SortedMap<String, byte[]> all = new TreeMap<>(submission.files());
    for (String name : packages) {
      FileNames.within(name, all).clear();
      all.putAll(FileNames.within(name, solution.files()));
    }
    return submission.with(all);
  }
}
