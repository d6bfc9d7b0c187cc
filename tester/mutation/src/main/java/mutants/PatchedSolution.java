package mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.solution.AllowList;
import labkit.solution.Verifier;
import org.apache.commons.lang3.function.Failable;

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
   * Finds a solution by title, which is its {@code toString}.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static <S> S named(String title, List<S> all) {
    return all.stream()
        .filter(each -> each.toString().equals(title))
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
  public Path compile() {
    return compileIn(COPIES.resolve(title));
  }

  /** Like {@link #compile}, but puts the src and classes folders in {@code copy}. */
  public Path compileIn(Path copy) {
    return SolutionSources.compile(sources(), copy);
  }

  /**
   * Like {@link #compile}, but skips other labs' packages, as a student's build does.
   *
   * @throws IllegalStateException if the verifier rejects the solution, because a student with this
   *     bug should see a failing test rather than a refusal
   */
  Path compileAndVerifyItsLab() {
    return Failable.get(() ->
        SolutionSources.compileForLab(
            sources(),
            detector.lab(),
            COPIES.resolve(detector.lab().name()).resolve(title),
            classes -> Verifier.verify(AllowList.read(ProjectLayout.CURRENT), classes)));
  }

  /** Compiles one lab's packages as a student's build does, so that a report can quote them. */
  Path compileForReports(Lab lab) {
    Path copy = COPIES.resolve(lab.name()).resolve(title);
    return Failable.get(() -> SolutionSources.compileForLab(sources(), lab, copy, _ -> List.of()));
  }

  /** Writes the source files, and returns their paths. */
  public List<Path> write(Path sourceRoot) throws IOException {
    return SolutionSources.write(sources(), sourceRoot);
  }

  /** By its path below the source root, the text of each file. */
  Map<Path, String> sources() {
    Map<Path, String> sources = new TreeMap<>();
    base.files().forEach(file -> sources.put(file, source(file)));
    return sources;
  }

  /**
   * The patched text of a file.
   *
   * @throws IllegalArgumentException if a patch does not apply
   */
  String source(Path file) {
    String source = Failable.get(() -> Files.readString(base.root.resolve(file)));
    for (Patch patch : patches) {
      if (file.equals(Path.of(patch.file()))) {
        source = patch.applyTo(source);
      }
    }
    return withoutAssertions(source);
  }

  /** Replaces assert statements with blank lines, so that line numbers are preserved. */
  static String withoutAssertions(String source) {
    return ASSERTION.matcher(source).replaceAll(found -> found.group().replaceAll("[^\n]", ""));
  }

  @Override
  public String toString() {
    return title;
  }
}
