package labkit.solution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import labkit.Lab;
import labkit.files.CacheFolder;
import labkit.files.Sha256;
import labkit.usercode.ClassList;
import labkit.usercode.SolutionSource;
import labkit.usercode.UserCode;

/**
 * Turns a solution's sources into classes that a worker can run: compiles, verifies and instruments
 * them, and then compiles the tests. Make, both graders, handouts and the mutation tools build in
 * this way. A subclass decides only where javac and the verifier run, and what it tells the user.
 */
public abstract class Build {

  private static final Duration MAX_CACHE_AGE = Duration.ofDays(1);
  private static final int MAX_CACHE_ENTRIES = 200;
  private static final int CACHE_KEY_LENGTH = 16;

  public enum Step {
    COMPILE,
    VERIFY,
    COMPILE_TESTS
  }

  /** The step at which a build has stopped. Javac's errors count as one reason. */
  public record Rejection(Step step, List<String> reasons) {}

  protected final Path classes;
  protected final List<Lab> labs;
  private final List<Path> libraries;

  /** The {@code labs} are those to be tested. If there are none, all of the code must compile. */
  protected Build(Path classes, List<Lab> labs, List<Path> libraries) {
    this.classes = classes;
    this.labs = List.copyOf(labs);
    this.libraries = List.copyOf(libraries);
  }

  /** Compiles the sources outside these top-level packages, and returns javac's errors, if any. */
  protected abstract Optional<String> compile(Set<String> omitted) throws IOException;

  /** The packages that may be left out after an error, including each testable lab's own. */
  protected Set<String> optionalPackages() {
    return Set.of();
  }

  /** Called if the code compiles only without these packages, with the errors of the whole. */
  protected void onOmitted(Set<String> omitted, String errors) {}

  /** Inspects the classes as javac wrote them, and returns the reasons to refuse them. */
  protected List<String> verify() throws IOException {
    return List.of();
  }

  /** Returns why no lab's tests compile against the classes; empty if some do. */
  protected List<String> compileTests() throws IOException {
    return List.of();
  }

  /** Empty if at least one lab can be tested. */
  public final Optional<Rejection> run() throws IOException {
    Optional<String> errors = compile(Set.of());
    if (errors.isPresent() && !compilesSomeLabs(errors.get())) {
      return Optional.of(new Rejection(Step.COMPILE, List.of(errors.get())));
    }
    List<String> refusals = verify();
    if (refusals.isEmpty()) {
      refusals = instrument();
    }
    if (!refusals.isEmpty()) {
      return Optional.of(new Rejection(Step.VERIFY, refusals));
    }
    List<String> problems = compileTests();
    return problems.isEmpty()
        ? Optional.empty()
        : Optional.of(new Rejection(Step.COMPILE_TESTS, problems));
  }

  /**
   * An error must not stop the labs that do not need its package. So this leaves out every optional
   * package, and lets them back in one lab at a time, each before the labs that build on it.
   */
  private boolean compilesSomeLabs(String errors) throws IOException {
    Set<String> omitted = new TreeSet<>(optionalPackages());
    boolean hasCompiled = false;
    for (Lab lab :
        labs.stream().sorted(Comparator.comparingInt(it -> it.packages().size())).toList()) {
      Set<String> stillOmitted = new TreeSet<>(omitted);
      stillOmitted.removeAll(lab.packages());
      // With nothing omitted, this would repeat the compilation that has just failed.
      boolean isWorthTrying = omitted.contains(lab.testPackage()) && !stillOmitted.isEmpty();
      if (isWorthTrying && compile(stillOmitted).isEmpty()) {
        omitted = stillOmitted;
        hasCompiled = true;
      }
    }
    if (hasCompiled) {
      onOmitted(omitted, errors);
    }
    return hasCompiled;
  }

  /** Fails if a class cannot be rewritten, as when a method is too large for the added calls. */
  protected List<String> instrument() throws IOException {
    try {
      TaskInstrumenter.instrumentFolder(classes, libraries);
      return List.of();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (IllegalArgumentException | IllegalStateException e) {
      return List.of(
          "the submission's classes cannot be instrumented for simulation: " + e.getMessage());
    }
  }

  /**
   * Where a cache keeps the result of compiling tests against these classes. Tests take longer to
   * compile than most solutions, but depend only on signatures, which most edits leave alone.
   */
  protected final Path cachedTests(Path cache, String otherInputs) throws IOException {
    return cache.resolve(
        "tests-" + cacheKey(new Sha256().add(ClassSignatures.of(classes)).add(otherInputs)));
  }

  static String cacheKey(Sha256 inputs) {
    return inputs.hex().substring(0, CACHE_KEY_LENGTH);
  }

  protected static void trim(Path cache) {
    CacheFolder.trim(cache, "*", MAX_CACHE_AGE, MAX_CACHE_ENTRIES);
  }

  /**
   * Tells a worker which classes are the student's, and gives it their sources to quote.
   *
   * @param isOwn tests a class's internal name
   * @param raftJar where the Raft comes from, if the student got it precompiled
   * @param into a folder on the worker's class path
   */
  public static void writeOrigins(
      Path classes,
      Predicate<String> isOwn,
      Collection<Path> sources,
      Optional<Path> raftJar,
      Path into)
      throws IOException {
    List<String> all = ClassList.namesIn(classes);
    ClassList.SOLUTION.write(into, all.stream().filter(isOwn).toList());
    ClassList.PRECOMPILED.write(into, all.stream().filter(isOwn.negate()).toList());
    SolutionSource.copy(sources, into);
    if (raftJar.isPresent()) {
      Files.writeString(into.resolve(UserCode.RAFT_JAR_RESOURCE), raftJar.get().toString());
    }
  }
}
