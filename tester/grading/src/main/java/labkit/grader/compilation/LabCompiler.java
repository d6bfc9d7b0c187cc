package labkit.grader.compilation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.CacheFolder;
import labkit.grader.grades.ShortHash;
import labkit.sandbox.Sandbox;
import labkit.sandbox.SandboxedProgram;
import labkit.sandbox.SandboxedProgram.Result;
import labkit.solution.ClassSignatures;
import labkit.solution.CompilerErrors;
import labkit.solution.LabTestCheck;
import labkit.solution.UsedSignatures;

/**
 * Compiles a submission, and then the tests against it. If some packages do not compile, it leaves
 * them out so that the labs that don't need them can still be tested, as {@code make} does.
 *
 * @param labs the labs to be tested; if empty, the whole submission must compile
 * @param notes receives a message if only some of the labs can be tested
 * @param givenJars the precompiled packages that the submission builds on
 */
record LabCompiler(
    ProjectLayout project,
    Sandbox sandbox,
    SandboxedCompiler compiler,
    List<Lab> labs,
    Collection<String> notes,
    List<Path> givenJars) {

  /** A line of {@link LabTestCheck}'s output: a test class, and why it does not compile. */
  private static final Pattern PROBLEM = Pattern.compile("(?m)^([\\w.]+) (.+)$");

  // The limits on the signatures that the tests are known to compile against.
  private static final Duration SIGNATURES_MAX_AGE = Duration.ofDays(30);
  private static final int MAX_SIGNATURES = 500;

  /** Returns the submission's first compile error, or empty if at least one lab compiles. */
  Optional<String> compile(Path sources, Path classes) throws IOException {
    Optional<String> error =
        compiler
            .compile(sources, classes, Set.of(), givenJars)
            .map(errors -> CompilerErrors.summarizeForSolution(errors, Lab.allPackages(project)));
    if (error.isEmpty()) {
      return error;
    }
    // Start by excluding every lab package, and let packages back in one lab at a time.
    Set<String> excluded = new TreeSet<>(Lab.packagesOf(labs));
    excluded.removeIf(name -> !Files.isDirectory(sources.resolve(name)));
    boolean anyLabCompiles = false;
    for (Lab lab : fewestPackagesFirst()) {
      Set<String> stillExcluded = new TreeSet<>(excluded);
      stillExcluded.removeAll(lab.packages());
      // With nothing excluded, this would repeat the compilation that just failed.
      boolean isWorthTrying = excluded.contains(lab.testPackage()) && !stillExcluded.isEmpty();
      if (isWorthTrying && compiler.compile(sources, classes, stillExcluded, givenJars).isEmpty()) {
        excluded = stillExcluded;
        anyLabCompiles = true;
      }
    }
    if (!anyLabCompiles) {
      return error;
    }
    notes.add(
        "a compile error prevents testing %s, so those tests fail: %s"
            .formatted(String.join(" and ", excluded), error.get()));
    return Optional.empty();
  }

  /** Puts each lab before the labs that build on it. */
  private List<Lab> fewestPackagesFirst() {
    return labs.stream().sorted(Comparator.comparingInt(lab -> lab.packages().size())).toList();
  }

  /**
   * Compiles the tests, which fails if the submission lacks a file that they need. Returns the
   * problems if no lab can be tested or {@code labs} is empty; otherwise they become notes.
   */
  List<String> compileTests(Path testRoot, Path classes) throws IOException {
    List<Lab> submitted =
        labs.isEmpty()
            ? LabTestCheck.implementedLabs(project, classes)
            : labs.stream()
                .filter(lab -> Files.isDirectory(classes.resolve(lab.testPackage())))
                .toList();
    List<String> testClasses = submitted.stream().map(Lab::testClass).toList();
    Map<String, String> problems =
        hasUsedSignatures(submitted, testRoot, classes)
            ? Map.of()
            : findCompileErrors(testClasses, testRoot, classes);
    List<String> messages = LabTestCheck.describeProblems(problems, submitted);
    if (labs.isEmpty() || problems.keySet().containsAll(testClasses)) {
      return messages;
    }
    notes.addAll(messages);
    return List.of();
  }

  /** False outside a handout, so a course's grades always rest on the compiler. */
  private static boolean hasUsedSignatures(List<Lab> submitted, Path testRoot, Path classes)
      throws IOException {
    Path used = testRoot.resolveSibling(UsedSignatures.FILE);
    return Files.exists(used)
        && UsedSignatures.areDeclaredIn(
            classes, Files.readAllLines(used), Lab.packagesOf(submitted), testRoot);
  }

  /** Maps each test class that does not compile to the reason. */
  private Map<String, String> findCompileErrors(
      List<String> testClasses, Path testRoot, Path classes) throws IOException {
    // Most edits change no signature, and this is the slowest step before a student's first run.
    ShortHash inputs = new ShortHash().add(ClassSignatures.of(classes));
    testClasses.forEach(inputs::add);
    Path known = testRoot.resolveSibling(".compiled-against");
    if (Files.exists(known.resolve(inputs.toString()))) {
      return Map.of();
    }
    List<String> arguments = new ArrayList<>(List.of(LabTestCheck.class.getName()));
    arguments.add(testRoot.toAbsolutePath().toString());
    arguments.add(classes.toAbsolutePath().toString());
    arguments.addAll(testClasses);
    Result result = SandboxedProgram.runKitClass(sandbox, arguments, testRoot, classes);
    Map<String, String> problems = new LinkedHashMap<>();
    if (result.status() == 0) {
      Matcher matcher = PROBLEM.matcher(result.output());
      matcher.results().forEach(match -> problems.put(match.group(1), match.group(2)));
    } else {
      testClasses.forEach(test ->
          problems.put(test, "the compiler exited with status %d".formatted(result.status())));
    }
    if (problems.isEmpty()) {
      CacheFolder.write(known.resolve(inputs.toString()), "");
      CacheFolder.trim(known, "*", SIGNATURES_MAX_AGE, MAX_SIGNATURES);
    }
    return problems;
  }
}
