package labkit.handout;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.ProjectLayout;
import labkit.TextFile;
import labkit.UsageException;
import labkit.events.OneLine;
import labkit.files.SourceText;
import labkit.grader.grades.TestList;
import labkit.solution.KitFiles;
import labkit.solution.PrivateTests;
import labkit.solution.SourceUses;
import org.apache.commons.lang3.StringUtils;

/** Looks for an instructor's private files among those that students would get in a handout. */
final class SolutionLeaks {

  private static final int MAX_SOURCE_BYTES = 1 << 20;

  private final ProjectLayout project;
  private final List<String> errors = new ArrayList<>();

  /** The solution's files, by their text without whitespace. */
  private final Map<String, Path> solutionsByText = new HashMap<>();

  /** A file that has a secret. The message says how to keep it out of a handout. */
  record Leak(String file, String secret, String message) {}

  /**
   * Checks the contracts, which are the interfaces and message types that students receive. Any
   * file in an {@code rpc} package counts as a contract, so a solution's file could end up there by
   * accident; it is suspect if no skeleton (starter code), test or other contract uses it. All labs
   * are checked, because every handout's {@code kit.jar} has all contracts.
   */
  SolutionLeaks(ProjectLayout project) throws IOException {
    this.project = project;
    List<String> listedFiles = TextFile.read(project.buildFile("kit-files")).lines().toList();
    List<String> publicSources = new ArrayList<>();
    Map<Path, String> unlistedRpcFiles = new HashMap<>();
    List<Path> contracts =
        javaFiles(project.mainSources()).stream().filter(KitFiles::isContract).toList();
    for (Path file : contracts) {
      String text = text(project.mainSources().resolve(file));
      if (isInRpcPackage(file) && !listedFiles.contains(file.toString())) {
        unlistedRpcFiles.put(file, text);
      } else {
        publicSources.add(text);
      }
    }
    javaFiles(project.skeletons())
        .forEach(file -> publicSources.add(text(project.skeletons().resolve(file))));
    KitFiles.labTestSources(project).forEach(file -> publicSources.add(text(file)));
    SourceUses.unused(publicSources, unlistedRpcFiles)
        .forEach(file -> errors.add(describeUnused(file)));
    PrivateTests tests = new PrivateTests(project);
    Set<Path> withheld = tests.files();
    tests.unlistedTests().stream()
        .filter(file -> !withheld.contains(file))
        .forEach(file -> errors.add(describeNeeded(file)));
    for (Path solution : solutionFiles()) {
      if (!text(solution).contains("Your code here")) { // starter code gives nothing away
        solutionsByText.put(StringUtils.deleteWhitespace(text(solution)), solution);
      }
    }
  }

  private String describeNeeded(Path file) {
    return ("%s is private, but a published lab needs it. If students should have it, add the line %s"
            + " to build/lab-tests; otherwise remove its name from the published tests")
        .formatted(project.testSources().resolve(file), file);
  }

  private String describeUnused(Path file) {
    return ("students get every file in an rpc package, but no skeleton or test uses %s. If it is part"
            + " of your solution, add the line !%s to build/kit-files; if students should have it,"
            + " add the line %s")
        .formatted(project.mainSources().resolve(file), file, file);
  }

  /** Reasons not to write a handout. */
  List<String> errors() {
    return List.copyOf(errors);
  }

  /**
   * Throws if a finished handout has a copy of a solution's file or of a withheld test, even inside
   * an archive. Returns a note for each archive that cannot be searched.
   */
  List<String> requireNoCopiesIn(Path handout, List<String> withheldTests) throws IOException {
    UnpackedFiles files = UnpackedFiles.below(handout);
    List<String> copies = findIn(files, withheldTests).stream().map(Leak::message).toList();
    if (!copies.isEmpty()) {
      throw new UsageException(String.join("\n", copies));
    }
    return files.unreadable().stream()
        .map(name ->
            "cannot open the handout's %s; make sure that it has no part of your solution"
                .formatted(OneLine.of(name)))
        .toList();
  }

  List<Leak> findIn(UnpackedFiles files, List<String> withheldTests) throws IOException {
    List<Leak> leaks = new ArrayList<>();
    for (UnpackedFiles.Entry file : files.entries()) {
      if (!mayLeak(file.bytes(), withheldTests)) {
        continue;
      }
      String name = OneLine.of(file.name());
      String text = StringUtils.deleteWhitespace(SourceText.of(file.bytes()).text());
      for (String test : withheldTests) {
        if (text.contains("void" + TestList.methodName(test) + "(")) {
          leaks.add(
              new Leak(
                  name,
                  "the withheld " + test,
                  "the handout's %s would have the source of %s, which the plan withholds; remove that copy"
                      .formatted(name, test)));
        }
      }
      Path solution = text.isEmpty() ? null : solutionsByText.get(text);
      if (solution != null) {
        leaks.add(
            new Leak(
                name,
                "your solution's " + solution,
                "the handout's %s would be identical to your solution's %s; remove that copy, or if it is starter code, add a \"Your code here\" comment to it"
                    .formatted(name, solution)));
      }
    }
    return leaks;
  }

  /**
   * Most of a handout is class files, which are slow to decode. A file with a NUL is either UTF-16
   * or binary, and a binary file can matter only if it has a withheld test's name.
   */
  private static boolean mayLeak(byte[] bytes, List<String> withheldTests) throws IOException {
    if (bytes.length > MAX_SOURCE_BYTES) {
      return false;
    }
    String raw = new String(bytes, StandardCharsets.ISO_8859_1);
    return raw.indexOf('\0') < 0
        || TextFile.markedCharset(bytes).isPresent()
        || withheldTests.stream()
            .map(TestList::methodName)
            .map(name ->
                new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
            .anyMatch(raw::contains);
  }

  private List<Path> solutionFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path root : List.of(project.mainSources(), project.separateSolutions())) {
      if (Files.isDirectory(root)) {
        javaFiles(root).stream()
            .filter(file -> !KitFiles.isContract(file))
            .map(root::resolve)
            .forEach(files::add);
      }
    }
    return files;
  }

  private static boolean isInRpcPackage(Path file) {
    return file.getNameCount() == 3 && file.getName(1).toString().equals("rpc");
  }

  /** The Java files below a source root, relative to it, except package-info.java. */
  private static List<Path> javaFiles(Path root) throws IOException {
    return HandoutWriter.filesIn(root).stream()
        .filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
        .map(root::relativize)
        .toList();
  }

  private static String text(Path file) {
    return SourceText.of(file).text();
  }
}
