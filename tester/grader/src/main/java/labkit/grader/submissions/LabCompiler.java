package labkit.grader.submissions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import labkit.Lab;
import labkit.grader.submissions.SandboxedProgram.End;
import labkit.solution.CompilerErrors;
import labkit.solution.LabTests;

/**
 * Compiles a submission, and the tests with it. Each lab is tested without the packages of others
 * that it does not need, so if those do not compile, they are left out, as {@code make} does.
 *
 * @param labs those whose tests are run; none if the submission must compile as a whole
 * @param notes gets a sentence if only some of the labs can be tested
 */
record LabCompiler(Sandbox sandbox, List<Lab> labs, Collection<String> notes) {

  /** What {@link LabTests} prints: a test class, and why it does not compile. */
  private static final Pattern PROBLEM = Pattern.compile("(?m)^([\\w.]+) (.+)$");

  /** Compiles a folder. Returns the first error if there are no classes to test. */
  Optional<String> compile(Path sources, Path classes) throws IOException {
    SandboxedCompiler compiler = new SandboxedCompiler(sandbox);
    Optional<String> error =
        compiler
            .compile(sources, classes)
            .map(errors -> CompilerErrors.ofSolution(errors, Lab.allPackages()));
    if (error.isEmpty()) {
      return error;
    }
    Set<String> leftOut = new TreeSet<>(Lab.packagesOf(labs));
    leftOut.removeIf(name -> !Files.isDirectory(sources.resolve(name)));
    boolean hasLab = false;
    for (Lab lab : fewestPackagesFirst()) {
      Set<String> others = new TreeSet<>(leftOut);
      others.removeAll(lab.packages());
      boolean isNew = leftOut.contains(lab.testPackage()) && !others.isEmpty();
      if (isNew && compiler.compile(sources, classes, others).isEmpty()) {
        leftOut = others;
        hasLab = true;
      }
    }
    if (!hasLab) {
      return error;
    }
    notes.add(
        "a compile error prevents testing %s, so those tests fail: %s"
            .formatted(String.join(" and ", leftOut), error.get()));
    return Optional.empty();
  }

  /** So a lab on which others build comes before them. */
  private List<Lab> fewestPackagesFirst() {
    return labs.stream().sorted(Comparator.comparingInt(lab -> lab.packages().size())).toList();
  }

  /**
   * Compiles the tests, like {@code make check-submission}: they use files that the submission may
   * lack, such as those of an earlier lab. Returns why no lab can be tested; empty if one can.
   *
   * @param tests their source root
   */
  List<String> compileTests(Path tests, Path classes) throws IOException {
    List<Lab> handedIn =
        labs.isEmpty()
            ? LabTests.labsOf(classes)
            : labs.stream()
                .filter(lab -> Files.isDirectory(classes.resolve(lab.testPackage())))
                .toList();
    List<String> testClasses = handedIn.stream().map(Lab::testClass).toList();
    Map<String, String> problems = problems(testClasses, tests, classes);
    List<String> sentences = LabTests.sentences(problems, handedIn);
    if (labs.isEmpty() || problems.keySet().containsAll(testClasses)) {
      return sentences;
    }
    notes.addAll(sentences);
    return List.of();
  }

  /** The test classes that do not compile, with the reasons. */
  private Map<String, String> problems(List<String> testClasses, Path tests, Path classes)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of(LabTests.class.getName()));
    arguments.add(tests.toAbsolutePath().toString());
    arguments.add(classes.toAbsolutePath().toString());
    arguments.addAll(testClasses);
    End end = SandboxedProgram.runOfKit(sandbox, arguments, tests, classes);
    Map<String, String> problems = new LinkedHashMap<>();
    if (end.status() == 0) {
      PROBLEM.matcher(end.output()).results().forEach(it -> problems.put(it.group(1), it.group(2)));
    } else {
      testClasses.forEach(
          test -> problems.put(test, "the compiler exited with status %d".formatted(end.status())));
    }
    return problems;
  }
}
