package released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import labkit.files.CacheFolder;
import labkit.files.FileTree;

/**
 * Files that a release left in its users' hands. They are stored in an archive named after the
 * release's commit, and unpacked under target/. {@link Freeze} writes them; never edit an archive.
 *
 * <p>Every release has an archive of stored data, which must always open. The earliest lack some of
 * these:
 *
 * <ul>
 *   <li>history: histories that tests wrote, each with the output of {@code make check}
 *   <li>marks, half-graded: results folders, and {@code plan.key}, their key
 *   <li>plans: the default plans, and one that adapts a lab
 *   <li>scripts: the bundled scripts, which users may have copied and edited
 * </ul>
 *
 * <p>Only the {@linkplain #last last release} also has an archive of programs that follow its docs:
 *
 * <ul>
 *   <li>java, lab6: the reference solutions, the first with all of src/main/java
 *   <li>raft.jar: the reference's Raft, compiled as in a handout
 *   <li>own-lab: the custom lab of docs/authors/own-lab.md; its build/labs has only the lines to
 *       append
 * </ul>
 */
public record Release(Path folder) {

  static final Path ARCHIVES = Path.of("src", "test", "fixtures", "released");

  static final Path PROGRAMS = ARCHIVES.resolveSibling("released-programs");

  static final String ZIP = ".zip";
  private static final Path UNPACKED = Path.of("target", "released");

  public static Stream<Release> all() {
    return sortedEntries(ARCHIVES).stream().map(zip -> unpacked(zip, UNPACKED));
  }

  /** The last release's programs. */
  public static Release last() {
    return unpacked(sortedEntries(PROGRAMS).getFirst(), UNPACKED.resolve("programs"));
  }

  /** A release's stored data. */
  public static Release named(String commit) {
    return unpacked(ARCHIVES.resolve(commit + ZIP), UNPACKED);
  }

  private static Release unpacked(Path zip, Path parent) {
    Path folder = parent.resolve(zip.getFileName().toString().replace(ZIP, ""));
    try {
      CacheFolder.ensureFilled(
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

  /** The releases that have a frozen file or folder of this name. */
  public static Stream<Release> containing(String name) {
    return all().filter(release -> Files.exists(release.file(name)));
  }

  public Path file(String name) {
    return folder.resolve(name);
  }

  /** Adds the release's custom lab to a copy of the kit, as its tutorial says. */
  public void addCustomLabTo(Path kit) throws IOException {
    FileTree.copy(file("own-lab/src"), kit.resolve("src"));
    Files.write(
        kit.resolve("build/labs"),
        Files.readAllBytes(file("own-lab/build/labs")),
        StandardOpenOption.APPEND);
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
}
