package mistakes;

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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import labkit.grader.marks.ShortHash;
import labkit.solution.TaskCalls;

/**
 * A solution with some changes: it has a mistake, lacks a part of a lab, or is still correct.
 *
 * <p>Copies of it have none of the assertions: the tests must find a mistake without them, as they
 * must in a student's solution.
 *
 * @param title for the command line, and as the name of a folder
 * @param sentence what is different, for a student
 * @param finder the test that finds its mistake
 */
public record EditedSolution(
    String title, String sentence, Base base, List<Change> changes, Finder finder) {

  private static final Path COPIES = Path.of("target", "mistakes");
  private static final Pattern ASSERTION = Pattern.compile("(?m)^ *assert [^;]*;$");
  private static final Pattern NO_LINE_FEED = Pattern.compile("[^\n]");

  public EditedSolution {
    changes = List.copyOf(changes);
  }

  /** One without changes. */
  static EditedSolution of(Base base) {
    String title = base.name().toLowerCase(Locale.ROOT);
    return new EditedSolution(title, "nothing is changed", base, List.of(), Finder.NONE);
  }

  /** The reference with changes that a test makes. */
  public static EditedSolution ofReference(String title, List<Change> changes) {
    return new EditedSolution(title, "", Base.REFERENCE, changes, Finder.NONE);
  }

  /**
   * The solution of that title.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static EditedSolution named(String title, List<EditedSolution> all) {
    return all.stream()
        .filter(each -> each.title.equals(title))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no solution " + title));
  }

  /** The same changes in another solution, after the changes of that one. */
  EditedSolution in(EditedSolution other) {
    List<Change> all = Stream.of(other.changes, changes).flatMap(List::stream).toList();
    return new EditedSolution(title, sentence, other.base, all, finder);
  }

  /** The same with one more change. */
  EditedSolution with(Change change) {
    List<Change> all = new ArrayList<>(changes);
    all.add(change);
    return new EditedSolution(title, sentence, base, all, finder);
  }

  EditedSolution with(Finder another) {
    return new EditedSolution(title, sentence, base, changes, another);
  }

  /** Writes and compiles it, as a lab does; returns the folder of its classes. */
  Path compile() {
    return compileIn(COPIES.resolve(title));
  }

  /**
   * The same in a folder that the caller chooses.
   *
   * @param copy gets the sources and the classes, each in a folder of their own
   */
  public Path compileIn(Path copy) {
    Path classes = compileOnly(copy);
    String classPath = System.getProperty("java.class.path");
    try {
      TaskCalls.watch(
          classes, Arrays.stream(classPath.split(File.pathSeparator)).map(Path::of).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return classes;
  }

  /** The same without what a lab does to compiled classes: a verifier gets them so. */
  Path compileOnly(Path copy) {
    Path classes = copy.resolve("classes");
    StringWriter messages = new StringWriter();
    List<String> options =
        List.of("-g", "-parameters", "-proc:none", "-nowarn", "-d", classes.toString());
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      Files.createDirectories(classes);
      var sources = files.getJavaFileObjectsFromPaths(write(sourcesIn(copy)));
      if (!compiler.getTask(messages, files, null, options, null, sources).call()) {
        throw new IllegalStateException(title + " does not compile:\n" + messages);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return classes;
  }

  static Path sourcesIn(Path copy) {
    return copy.resolve("src");
  }

  /** Writes its source files; the packages are below the given folder. */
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

  /** A hash of its source files. */
  String hash() throws IOException {
    ShortHash hash = new ShortHash();
    for (Path file : base.files()) {
      hash.add(file.toString()).add(source(file));
    }
    return hash.toString();
  }

  /**
   * The text of a file.
   *
   * @throws IllegalArgumentException if a change does not fit
   */
  String source(Path file) {
    String source;
    try {
      source = Files.readString(base.root().resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (Change change : changes) {
      if (file.equals(Path.of(change.file()))) {
        source = change.applyTo(source);
      }
    }
    return withoutAssertions(source);
  }

  /** Blanks them out: the other lines keep their numbers. */
  static String withoutAssertions(String source) {
    return ASSERTION
        .matcher(source)
        .replaceAll((MatchResult found) -> NO_LINE_FEED.matcher(found.group()).replaceAll(""));
  }

  @Override
  public String toString() {
    return title;
  }
}
