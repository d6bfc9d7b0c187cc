package labkit.solution;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import labkit.FileTree;
import labkit.KitJar;
import labkit.ProjectLayout;
import labkit.SourceText;
import labkit.files.CacheFolder;
import labkit.rules.EarlierFiles;
import labkit.rules.EarlierFiles.Conflict;
import labkit.rules.Rules;

/**
 * Compiles the tests that some rules run in an {@linkplain EarlierFiles earlier form}. The classes
 * then replace today's classes of the same name. Paths are relative to the tests' source root.
 */
public final class EarlierTests {

  /** In a folder of earlier classes, has a line for each {@link Conflict}. */
  public static final String CONFLICTS = "conflicts.txt";

  private static final String JAVA = ".java";

  private final ProjectLayout project;
  private final Map<Path, String> sources = new TreeMap<>();
  private final Rules rules;
  private final List<Conflict> conflicts;

  /** The sources whose earlier form is known not to compile. */
  private final Set<Path> broken;

  public EarlierTests(ProjectLayout project, Rules rules) {
    this(project, rules, Set.of());
  }

  private EarlierTests(ProjectLayout project, Rules rules, Set<Path> broken) {
    this.project = project;
    this.rules = rules;
    this.broken = broken;
    EarlierFiles earlier = EarlierFiles.of(rules, this::read);
    conflicts = earlier.conflicts();
    earlier
        .texts()
        .forEach((name, text) -> {
          Path file = project.root().resolve(name);
          if (file.startsWith(project.testSources())) {
            sources.put(project.testSources().relativize(file), text);
          }
        });
  }

  /** Tests use the kit's own copy of a table of choices, so editing a handout's has no effect. */
  private Optional<String> read(String name) {
    Path file = project.root().resolve(name);
    boolean isTest = file.startsWith(project.testSources());
    return Optional.of(isTest ? project.testFile(project.testSources().relativize(file)) : file)
        .filter(_ -> isTest || !KitJar.isInHandout())
        .filter(Files::isRegularFile)
        // No change can be undone in an empty file, so each becomes a conflict.
        .map(found -> broken.contains(file) ? "" : SourceText.of(found).text());
  }

  /** Says which later changes stay in effect, because someone has edited their lines. */
  public List<String> notes() {
    return conflicts.stream().map(Conflict::note).toList();
  }

  /** Whether these rules need another version of any class in a folder of today's tests. */
  public boolean differFrom(Path todaysClasses) {
    return sources.keySet().stream().anyMatch(file -> isCompiled(file, todaysClasses));
  }

  private static boolean isCompiled(Path source, Path classes) {
    return Files.exists(classes.resolve(source.resolveSibling(className(source) + ".class")));
  }

  private static String className(Path source) {
    return source.getFileName().toString().replace(JAVA, "");
  }

  /**
   * Writes the sources to one folder, and the classes that differ from today's to another. Returns
   * the compiler's output if there were errors.
   *
   * @param solution the class path that today's tests were compiled against
   */
  public Optional<String> compile(
      Path todaysClasses, List<Path> solution, Path sourceFolder, Path classFolder)
      throws IOException {
    Map<Path, String> files = users(todaysClasses);
    files.putAll(sources);
    List<Path> roots = new ArrayList<>();
    for (Map.Entry<Path, String> file : files.entrySet()) {
      Path copy = FileTree.withParents(sourceFolder.resolve(file.getKey()));
      Files.writeString(copy, file.getValue());
      if (isCompiled(file.getKey(), todaysClasses)) {
        roots.add(copy);
      }
    }
    List<Path> classPath = new ArrayList<>(List.of(todaysClasses));
    classPath.addAll(solution);
    List<String> options =
        new ArrayList<>(
            List.of("-g", "-parameters", "-proc:none", "-nowarn", "-encoding", "UTF-8"));
    options.addAll(List.of("-d", Files.createDirectories(classFolder).toString(), "-sourcepath"));
    options.add(
        sourceFolder + File.pathSeparator + KitFiles.testSourcePath(project.testSourceRoots()));
    Optional<String> errors = Compilation.compileSilently(roots, classPath, options);
    for (Path file : FileTree.files(classFolder)) {
      Path todays = todaysClasses.resolve(classFolder.relativize(file));
      if (Files.exists(todays) && Files.mismatch(file, todays) < 0) {
        Files.delete(file);
      }
    }
    return errors.map(text -> text.replace(sourceFolder + File.separator, "").strip());
  }

  /**
   * Like {@link #compile}, but records the conflicts for {@link #conflictsIn}. A file whose earlier
   * form does not compile is one more conflict, so that it stops no other test.
   */
  public Optional<String> compileForGrading(
      Path todaysClasses, List<Path> solution, Path sourceFolder, Path classFolder)
      throws IOException {
    Optional<String> errors =
        differFrom(todaysClasses)
            ? compile(todaysClasses, solution, sourceFolder, classFolder)
            : Optional.empty();
    Set<Path> blamed = new HashSet<>(broken);
    sources.keySet().stream()
        .filter(file -> errors.orElse("").contains(file + ":"))
        .forEach(file -> blamed.add(project.testSources().resolve(file)));
    if (!blamed.equals(broken)) {
      FileTree.delete(sourceFolder);
      FileTree.delete(classFolder);
      return new EarlierTests(project, rules, blamed)
          .compileForGrading(todaysClasses, solution, sourceFolder, classFolder);
    }
    if (!conflicts.isEmpty()) {
      Files.write(
          FileTree.withParents(classFolder.resolve(CONFLICTS)),
          conflicts.stream().map(Conflict::toLine).toList());
    }
    return errors;
  }

  public static List<Conflict> conflictsIn(Path classFolder) {
    return CacheFolder.read(classFolder.resolve(CONFLICTS))
        .orElse("")
        .lines()
        .map(Conflict::parse)
        .toList();
  }

  /** Today's tests that name a changed class, whose constants and signatures they may contain. */
  private Map<Path, String> users(Path todaysClasses) {
    Predicate<String> namesOne =
        Pattern.compile(
                sources.keySet().stream()
                    .map(file -> Pattern.quote(className(file)))
                    .collect(joining("|", "\\b(", ")\\b")))
            .asPredicate();
    Map<Path, String> users = new TreeMap<>();
    for (Path root : project.testSourceRoots()) {
      for (Path file : SourceFolder.read(root).files()) {
        if (isCompiled(file, todaysClasses)) {
          Optional.of(SourceText.of(project.testFile(file)).text())
              .filter(namesOne)
              .ifPresent(text -> users.put(file, text));
        }
      }
    }
    return users;
  }

  /** Two rules with the same sources and no conflicts can share one compilation. */
  public boolean hasSameSourcesAs(EarlierTests other) {
    return sources.equals(other.sources) && conflicts.isEmpty();
  }
}
