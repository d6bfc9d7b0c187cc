package released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.KitVersion;
import mutants.SolutionSources;

/**
 * The frozen files of a release. They are stored in an archive named after the release's commit,
 * and unpacked under target/.
 *
 * <ul>
 *   <li>java: all of src/main/java, including the reference solution
 *   <li>raft.jar: that solution's Raft, compiled as in a handout
 *   <li>commands.txt: commands from the release's documents
 *   <li>history: histories that tests wrote, each with the output of {@code make check}
 *   <li>marks: a results folder that the grader wrote
 *   <li>scripts: the bundled scripts, which users may have copied and edited
 *   <li>own-lab: the custom lab of docs/authors/own-lab.md; its build/labs has only the lines to
 *       append
 *   <li>plans: the default plans
 * </ul>
 *
 * <p>The earliest releases lack some of these.
 */
public record Release(Path folder) {

  static final Path ARCHIVES = Path.of("src", "test", "fixtures", "released");

  /**
   * The labs' tests and their helpers, for the first release and for each one that supported custom
   * labs. src/test/fixtures/RELEASES.md explains why two releases are missing.
   */
  static final Path TEST_ARCHIVES = ARCHIVES.resolveSibling("released-tests");

  /** Lab 6's separate solution (java) and its default plan (plans). */
  private static final Path LAB_6_ARCHIVES = ARCHIVES.resolveSibling("released-lab6");

  /** A few wrong solutions, with their runs; see {@link FrozenMutant}. */
  private static final Path MUTANT_ARCHIVES = ARCHIVES.resolveSibling("released-mutants");

  private static final Path INDEX = ARCHIVES.resolveSibling("RELEASES.md");
  private static final Pattern ROW_OF_INDEX = Pattern.compile("(?m)^\\| `(\\p{XDigit}{7})` \\|");

  private static final String ZIP = ".zip";
  private static final Path UNPACKED = Path.of("target", "released");

  public static Stream<Release> all() {
    return sortedEntries(ARCHIVES).stream().map(zip -> unpacked(zip, UNPACKED));
  }

  /** The Lab 6 files of the releases that have that lab. */
  static Stream<Release> allOfLab6() {
    return sortedEntries(LAB_6_ARCHIVES).stream()
        .map(zip -> unpacked(zip, UNPACKED.resolve("lab6")));
  }

  /** The mutants' files of the releases that have them. */
  static Stream<Release> allOfMutants() {
    return sortedEntries(MUTANT_ARCHIVES).stream()
        .map(zip -> unpacked(zip, UNPACKED.resolve("mutants")));
  }

  /** The commits in the index of releases, oldest first. */
  static List<String> commits() throws IOException {
    return ROW_OF_INDEX.matcher(Files.readString(INDEX)).results().map(it -> it.group(1)).toList();
  }

  public static Release last() throws IOException {
    return named(commits().getLast());
  }

  static Release named(String commit) {
    return unpacked(archive(commit), UNPACKED);
  }

  private static Release unpacked(Path zip, Path parent) {
    Path folder = parent.resolve(zip.getFileName().toString().replace(ZIP, ""));
    try {
      createOnce(
          folder,
          fresh -> {
            try (FileSystem files = FileSystems.newFileSystem(zip)) {
              FileTree.copy(files.getPath("/"), fresh);
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Release(folder);
  }

  /** Writes the archive of a new release. */
  void pack(Path zip) throws IOException {
    try (FileSystem files = FileSystems.newFileSystem(zip, Map.of("create", "true"))) {
      FileTree.copy(folder, files.getPath("/"));
    }
  }

  static Path archive(String commit) {
    return ARCHIVES.resolve(commit + ZIP);
  }

  static Path lab6Archive(String commit) {
    return LAB_6_ARCHIVES.resolve(commit + ZIP);
  }

  static Path mutantArchive(String commit) {
    return MUTANT_ARCHIVES.resolve(commit + ZIP);
  }

  static Path testArchive(String commit) {
    return TEST_ARCHIVES.resolve(commit + ZIP);
  }

  /** The releases that have a frozen file or folder of this name. */
  public static Stream<Release> containing(String name) {
    return all().filter(release -> Files.exists(release.file(name)));
  }

  public Path file(String name) {
    return folder.resolve(name);
  }

  /** The class folder of the solution for a test class, compiled against today's contracts. */
  Path compiledFor(String testClass) throws IOException {
    Path sources =
        testClass.startsWith("production.")
            ? unpacked(lab6Archive(toString()), UNPACKED.resolve("lab6")).file("java")
            : file("java");
    Path classes = sources.resolveSibling("classes-" + KitVersion.number());
    createOnce(classes, fresh -> SolutionSources.compile(sources, fresh));
    return classes.resolve("classes");
  }

  /** Adds the release's custom lab to a copy of the kit, as its tutorial says. */
  public void addCustomLabTo(Path kit) throws IOException {
    FileTree.copy(file("own-lab/src"), kit.resolve("src"));
    Files.write(
        kit.resolve("build/labs"),
        Files.readAllBytes(file("own-lab/build/labs")),
        StandardOpenOption.APPEND);
  }

  List<String> lines(String name) {
    try {
      return Files.readAllLines(file(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A folder's direct children, sorted by name. */
  public static List<Path> sortedEntries(Path folder) {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return folder.getFileName().toString();
  }

  /** Fills a folder atomically, unless it exists, because several test JVMs may race to do so. */
  private static void createOnce(Path folder, FileTree.Contents<IOException> contents)
      throws IOException {
    if (Files.isDirectory(folder)) {
      return;
    }
    Path staging =
        Files.createTempDirectory(
            FileTree.withParents(folder.toAbsolutePath()).getParent(), "new-");
    try {
      contents.writeInto(staging);
      Files.move(staging, folder, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileSystemException e) {
      if (!Files.isDirectory(folder)) {
        throw e;
      }
    } finally {
      FileTree.delete(staging);
    }
  }
}
