package labkit.solution;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.classfile.ClassFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import labkit.Lab;
import labkit.ProjectLayout;

/**
 * Checks that the labs' tests compile against a solution, without keeping the classes. This reveals
 * before any run that the solution lacks something, such as a file from an earlier lab.
 *
 * <p>The grader runs it in a sandbox as {@code LabTestCheck SOURCES CLASSES TESTCLASS...}. For each
 * test class that does not compile, it prints the name, a space and the reason.
 */
public final class LabTestCheck {

  private LabTestCheck() {}

  public static void main(String[] arguments) {
    run(arguments, System.out);
  }

  public static void run(String[] arguments, PrintStream out) {
    List<String> args = List.of(arguments);
    problems(
            args.subList(2, args.size()),
            List.of(Path.of(args.get(0))),
            List.of(Path.of(args.get(1))))
        .forEach((testClass, reason) -> out.println(testClass + " " + reason));
  }

  /** The labs that a compiled solution implements, except those that extend another lab. */
  public static List<Lab> implementedLabs(ProjectLayout project, Path classes) throws IOException {
    List<Lab> all = Lab.all(project);
    List<Lab> labs = new ArrayList<>();
    for (Lab lab : all) {
      if (hasLabPackage(classes, lab.testPackage()) && !lab.extendsOneOf(all)) {
        labs.add(lab);
      }
    }
    return labs;
  }

  /** Whether the classes include a lab's package, and not an unrelated one of the same name. */
  private static boolean hasLabPackage(Path classes, String name) throws IOException {
    Path folder = classes.resolve(name);
    if (!Files.isDirectory(folder) || !Lab.OPTIONAL_PACKAGES.contains(name)) {
      return Files.isDirectory(folder);
    }
    // A course may skip this lab, and a student may then use its name for something else. Only the
    // lab's package refers to the classes that the kit provides under that name.
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.class")) {
      for (Path file : files) {
        if (SolutionClasses.usedBy(ClassFile.of().parse(file))
            .anyMatch(
                used -> used.startsWith(name + "/") && KitFiles.hasClass(used.replace('/', '.')))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Why the tests of the labs that the solution implements do not compile; empty if they do. */
  static List<String> problemsOf(Path classes, BuildRequest request) throws IOException {
    List<Path> classPath = new ArrayList<>(request.libraries());
    classPath.add(classes);
    List<Lab> labs = implementedLabs(request.project(), classes);
    List<String> tests = labs.stream().map(Lab::testClass).toList();
    Map<String, String> problems = problems(tests, request.project().testSourceRoots(), classPath);
    return describeProblems(problems, labs);
  }

  /** Turns reasons by test class into one message per distinct reason, naming its labs. */
  public static List<String> describeProblems(Map<String, String> problems, List<Lab> labs) {
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    problems.forEach((testClass, reason) ->
        labs.stream()
            .filter(lab -> lab.testClass().equals(testClass))
            .findFirst()
            .ifPresent(
                lab -> byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(lab.name())));
    return byReason.entrySet().stream()
        .map(each ->
            "the tests for %s do not compile against this solution: %s"
                .formatted(String.join(", ", each.getValue()), each.getKey()))
        .toList();
  }

  /** Maps each test class under {@code sources} that does not compile to the reason. */
  private static Map<String, String> problems(
      List<String> tests, List<Path> sources, List<Path> classPath) {
    Map<String, String> problems = new LinkedHashMap<>();
    // Compiling the tests together is faster, so compile each one alone only if that fails.
    if (!tests.isEmpty() && errors(tests, sources, classPath).isPresent()) {
      for (String test : new LinkedHashSet<>(tests)) {
        errors(List.of(test), sources, classPath).ifPresent(reason -> problems.put(test, reason));
      }
    }
    return problems;
  }

  /** Why these test classes do not compile; empty if they do. */
  private static Optional<String> errors(
      List<String> tests, List<Path> sources, List<Path> classPath) {
    // Stopping after flow analysis writes no classes.
    List<String> options =
        List.of(
            "-nowarn",
            "-XDshould-stop.ifNoError=FLOW",
            "-sourcepath",
            Compilation.classPath(sources));
    List<Path> files =
        tests.stream().map(test -> find(test.replace('.', '/') + ".java", sources)).toList();
    Locale userLocale = Locale.getDefault();
    Locale.setDefault(Locale.ENGLISH); // CompilerErrors parses only English
    Optional<String> errors = Compilation.compileSilently(files, classPath, options);
    Locale.setDefault(userLocale);
    for (Path root : sources) {
      errors = errors.map(text -> text.replace(root + File.separator, ""));
    }
    return errors.map(CompilerErrors::summarizeForTests);
  }

  /** The file below the first root that has it, or else below the first root. */
  private static Path find(String file, List<Path> roots) {
    List<Path> candidates = roots.stream().map(root -> root.resolve(file)).toList();
    return candidates.stream().filter(Files::exists).findFirst().orElse(candidates.getFirst());
  }
}
