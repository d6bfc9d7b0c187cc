package labkit.solution;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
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

/**
 * Compiles the tests of labs with the classes of a solution, and keeps nothing. So it is known
 * before any run what the tests need and the solution lacks, such as a file of an earlier lab.
 *
 * <p>The grader runs it in a sandbox: {@code LabTests SOURCES CLASSES TESTCLASS...} prints a line
 * for each test class that does not compile: its name, a space, and the reason.
 */
public final class LabTests {

  private LabTests() {}

  public static void main(String[] arguments) {
    List<String> words = List.of(arguments);
    problems(words.subList(2, words.size()), Path.of(words.get(0)), List.of(Path.of(words.get(1))))
        .forEach((testClass, reason) -> System.out.println(testClass + " " + reason));
  }

  /** The labs to which a solution with these classes was written. */
  public static List<Lab> labsOf(Path classes) throws IOException {
    List<Lab> all = Lab.all();
    List<Lab> labs = new ArrayList<>();
    for (Lab lab : all) {
      if (hasPackage(classes, lab.testPackage()) && !lab.extendsOneOf(all)) {
        labs.add(lab);
      }
    }
    return labs;
  }

  /** Whether there is a lab's package. A solution may have one of its own with the same name. */
  private static boolean hasPackage(Path classes, String name) throws IOException {
    Path folder = classes.resolve(name);
    if (!Files.isDirectory(folder) || !Lab.LATER_PACKAGES.contains(name)) {
      return Files.isDirectory(folder);
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.class")) {
      for (Path file : files) {
        for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
          if (entry instanceof ClassEntry used
              && used.asInternalName().startsWith(name + "/")
              && KitFiles.hasClass(used.asInternalName().replace('/', '.'))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Requires that the tests of all labs compile of which a solution has the package. */
  static void requireCompiling(Path classes, List<Path> libraries)
      throws SolutionRejectedException, IOException {
    List<Path> all = new ArrayList<>(libraries);
    all.add(classes);
    List<Lab> labs = labsOf(classes);
    Map<String, String> problems =
        problems(labs.stream().map(Lab::testClass).toList(), Lab.TESTS, all);
    if (!problems.isEmpty()) {
      throw new SolutionRejectedException(sentences(problems, labs));
    }
  }

  /** A sentence for each reason, with the labs that have it. */
  public static List<String> sentences(Map<String, String> problems, List<Lab> labs) {
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    problems.forEach((testClass, reason) ->
        labs.stream()
            .filter(lab -> lab.testClass().equals(testClass))
            .limit(1)
            .forEach(
                lab -> byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(lab.name())));
    return byReason.entrySet().stream()
        .map(each ->
            "the tests for %s do not compile against this solution: %s"
                .formatted(String.join(", ", each.getValue()), each.getKey()))
        .toList();
  }

  /**
   * The test classes that do not compile, with the reasons.
   *
   * @param sources their source root
   * @param classes the classes of a solution, and the libraries that it uses
   */
  private static Map<String, String> problems(
      List<String> tests, Path sources, List<Path> classes) {
    Map<String, String> problems = new LinkedHashMap<>();
    if (!tests.isEmpty() && errors(tests, sources, classes).isPresent()) {
      for (String test : new LinkedHashSet<>(tests)) {
        errors(List.of(test), sources, classes).ifPresent(reason -> problems.put(test, reason));
      }
    }
    return problems;
  }

  /** Why these test classes do not compile; empty if they do. */
  private static Optional<String> errors(List<String> tests, Path sources, List<Path> classes) {
    List<String> options = new ArrayList<>(List.of("-proc:none", "-nowarn", "-encoding", "UTF-8"));
    options.add("-XDshould-stop.ifNoError=FLOW"); // writes no classes
    options.addAll(List.of("-sourcepath", sources.toString()));
    List<Path> files =
        tests.stream().map(test -> sources.resolve(test.replace('.', '/') + ".java")).toList();
    Locale users = Locale.getDefault();
    Locale.setDefault(Locale.ENGLISH);
    Optional<String> errors = Compilation.errorsIn(files, classes, options);
    Locale.setDefault(users);
    return errors.map(text -> CompilerErrors.ofTests(text.replace(sources + File.separator, "")));
  }
}
