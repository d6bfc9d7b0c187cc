package labkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The paths in a project: the kit's repository, a student handout or an exported autograder. */
public record ProjectLayout(Path root) {

  /**
   * The project in the working directory. Its paths are relative, as messages show them. Only entry
   * points should use this constant. For the running kit's own files, see {@link KitJar}.
   */
  public static final ProjectLayout CURRENT = new ProjectLayout(Path.of(""));

  /** The solution's source root, unless the make variable SOLUTION names another. */
  public static final String DEFAULT_SOLUTION = "src/main/java";

  /** The name of a handout's folder and zip, unless the instructor chooses another. */
  public static final String HANDOUT_NAME = "raft-labs";

  /** The source root of the labs' interfaces and the default solution. */
  public Path mainSources() {
    return root.resolve(DEFAULT_SOLUTION);
  }

  public Path testSources() {
    return root.resolve("src/test/java");
  }

  /** Where a handout keeps the tests of the packages that it provides precompiled. */
  public Path givenTestSources() {
    return lib().resolve("given-tests");
  }

  /** {@link #testSources}, followed by {@link #givenTestSources} if there are any. */
  public List<Path> testSourceRoots() {
    return Files.isDirectory(givenTestSources())
        ? List.of(testSources(), givenTestSources())
        : List.of(testSources());
  }

  /** Finds a file by its path below a root of the tests. It need not exist. */
  public Path testFile(Path relative) {
    Path own = testSources().resolve(relative);
    Path given = givenTestSources().resolve(relative);
    return Files.notExists(own) && Files.exists(given) ? given : own;
  }

  public Path testSource(String className) {
    return testFile(Path.of(className.replace('.', '/') + ".java"));
  }

  /** The source root of the starter code that students fill in. */
  public Path skeletons() {
    return root.resolve("src/skeleton/java");
  }

  /** The folder that holds each {@link Lab#separateSolution}. */
  public Path separateSolutions() {
    return root.resolve("src/solutions");
  }

  /** The editable copies of the kit's scripts, in one subfolder per lab package. */
  public Path scripts() {
    return root.resolve("scripts");
  }

  /** A handout's jars. */
  public Path lib() {
    return root.resolve("lib");
  }

  /** The jar of a package that a handout provides precompiled. */
  public Path givenJar(String packageName) {
    return lib().resolve(packageName + ".jar");
  }

  /** Where builds and runs write everything. */
  public Path target() {
    return root.resolve("target");
  }

  /** Where runs write their timelines, logs and scripts. */
  public Path timelines() {
    return target().resolve("timeline");
  }

  /** Where a timeline keeps the solution's code, so that the page itself is safe to post. */
  public static Path codeFileOf(Path timeline) {
    String name = String.valueOf(timeline.getFileName());
    return timeline.resolveSibling(name.replaceFirst("\\.html?$", "") + ".code.js");
  }

  /** Where the grader keeps its compiled tests and temporary files. */
  public Path graderTarget() {
    return target().resolve("grader");
  }

  /** One of the configuration files in {@code build}, such as {@code sim.args}. */
  public Path buildFile(String name) {
    return root.resolve("build").resolve(name);
  }

  public Path labList() {
    return buildFile("labs");
  }
}
