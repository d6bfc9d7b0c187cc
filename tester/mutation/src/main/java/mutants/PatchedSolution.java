package mutants;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import labkit.FileTree;
import labkit.ProjectLayout;
import labkit.grader.grades.ShortHash;
import labkit.solution.AllowList;
import labkit.solution.Finding;
import labkit.solution.TaskInstrumenter;
import labkit.solution.Verifier;
import labkit.usercode.ClassList;
import labkit.usercode.SolutionSource;

/**
 * A base solution with patches: a mutant, a correct variant, or a solution that lacks some parts.
 *
 * <p>Its sources are written without assert statements. A student's solution would not have them,
 * so the tests must catch a bug without their help.
 *
 * @param title its name on the command line, and the name of its folder
 * @param description how it differs from the base, in a student's terms
 * @param detector the test that catches its bug, or {@link Detector#NONE}
 */
public record PatchedSolution(
    String title, String description, BaseSolution base, List<Patch> patches, Detector detector) {

  private static final Path COPIES = Path.of("target", "mutants");
  private static final Pattern ASSERTION = Pattern.compile("(?m)^ *assert [^;]*;$");
  private static final Pattern NOT_NEWLINE = Pattern.compile("[^\n]");

  public PatchedSolution {
    patches = List.copyOf(patches);
  }

  /** The unpatched base. */
  static PatchedSolution of(BaseSolution base) {
    String title = base.name().toLowerCase(Locale.ROOT);
    return new PatchedSolution(title, "nothing is changed", base, List.of(), Detector.NONE);
  }

  public static PatchedSolution ofReference(String title, List<Patch> patches) {
    return new PatchedSolution(title, "", BaseSolution.REFERENCE, patches, Detector.NONE);
  }

  /**
   * Finds a solution by title.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static PatchedSolution named(String title, List<PatchedSolution> all) {
    return all.stream()
        .filter(each -> each.title.equals(title))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown solution: " + title));
  }

  public boolean isForLab6() {
    return base == BaseSolution.PRODUCTION;
  }

  /** Applies this solution's patches after those of another solution. */
  PatchedSolution onTopOf(PatchedSolution other) {
    List<Patch> all = Stream.of(other.patches, patches).flatMap(List::stream).toList();
    return new PatchedSolution(title, description, other.base, all, detector);
  }

  PatchedSolution with(Patch patch) {
    List<Patch> all = new ArrayList<>(patches);
    all.add(patch);
    return new PatchedSolution(title, description, base, all, detector);
  }

  PatchedSolution with(Detector newDetector) {
    return new PatchedSolution(title, description, base, patches, newDetector);
  }

  /** Compiles and instruments the solution as make does, and returns its class folder. */
  Path compile() {
    return compileIn(COPIES.resolve(title));
  }

  /** Like {@link #compile}, but puts the src and classes folders in {@code copy}. */
  public Path compileIn(Path copy) {
    try {
      return instrument(compileFiles(write(sourcesIn(copy)), copy));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Like {@link #compile}, but skips other labs' packages, as a student's build does.
   *
   * @throws IllegalStateException if the verifier rejects the solution, because a student with this
   *     bug should see a failing test rather than a refusal
   */
  Path compileAndVerifyItsLab() {
    Path copy = folderOfItsLab();
    Path root = sourcesIn(copy);
    try {
      FileTree.delete(copy);
      Set<String> skipped = detector.lab().otherPackages();
      List<Path> files =
          write(root).stream()
              .filter(file -> !skipped.contains(root.relativize(file).getName(0).toString()))
              .toList();
      Path classes = compileFiles(files, copy);
      List<Finding> rejections = Verifier.verify(AllowList.read(ProjectLayout.CURRENT), classes);
      if (!rejections.isEmpty()) {
        throw new IllegalStateException("the verifier rejects " + title + ": " + rejections);
      }
      ClassList.SOLUTION.write(classes, ClassList.namesIn(classes));
      SolutionSource.copy(files, classes);
      return instrument(classes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Path folderOfItsLab() {
    return COPIES.resolve(detector.lab().name()).resolve(title);
  }

  /** Instruments a class folder in place, and returns it. */
  static Path instrument(Path classes) {
    String classPath = System.getProperty("java.class.path");
    try {
      TaskInstrumenter.instrumentFolder(
          classes, Arrays.stream(classPath.split(File.pathSeparator)).map(Path::of).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return classes;
  }

  /** Compiles files that {@link #write} has written, and returns the class folder. */
  Path compileFiles(List<Path> sourceFiles, Path copy) throws IOException {
    return compileFiles(title, sourceFiles, copy);
  }

  static Path compileFiles(String title, List<Path> sourceFiles, Path copy) throws IOException {
    Path classes = copy.resolve("classes");
    StringWriter messages = new StringWriter();
    List<String> options =
        List.of("-g", "-parameters", "-proc:none", "-nowarn", "-d", classes.toString());
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      Files.createDirectories(classes);
      var sources = files.getJavaFileObjectsFromPaths(sourceFiles);
      if (!compiler.getTask(messages, files, null, options, null, sources).call()) {
        throw new IllegalStateException(title + " does not compile:\n" + messages);
      }
    }
    return classes;
  }

  static Path sourcesIn(Path copy) {
    return copy.resolve("src");
  }

  /** Writes the source files, and returns their paths. */
  public List<Path> write(Path sourceRoot) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path file : base.files()) {
      Path source = sourceRoot.resolve(file);
      Files.createDirectories(source.getParent());
      Files.writeString(source, source(file));
      sources.add(source);
    }
    return sources;
  }

  String hash() throws IOException {
    ShortHash hash = new ShortHash();
    for (Path file : base.files()) {
      hash.add(file.toString()).add(source(file));
    }
    return hash.toString();
  }

  /**
   * The patched text of a file.
   *
   * @throws IllegalArgumentException if a patch does not apply
   */
  String source(Path file) {
    String source;
    try {
      source = Files.readString(base.root().resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (Patch patch : patches) {
      if (file.equals(Path.of(patch.file()))) {
        source = patch.applyTo(source);
      }
    }
    return withoutAssertions(source);
  }

  /** Replaces assert statements with blank lines, so that line numbers are preserved. */
  static String withoutAssertions(String source) {
    return ASSERTION
        .matcher(source)
        .replaceAll((MatchResult found) -> NOT_NEWLINE.matcher(found.group()).replaceAll(""));
  }

  @Override
  public String toString() {
    return title;
  }
}
