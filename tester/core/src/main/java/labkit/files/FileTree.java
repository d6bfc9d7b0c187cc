package labkit.files;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Lists, copies and deletes a folder with its contents. Links to folders are not followed.
 *
 * <p>It uses no library, because the simulator of {@code @SimulatedTest} has none.
 */
@API(status = MAINTAINED)
public final class FileTree {

  private FileTree() {}

  /** The regular files under a folder, sorted. Each path starts with the folder's. */
  public static List<Path> files(Path folder, LinkOption... linkOptions) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> Files.isRegularFile(file, linkOptions)).sorted().toList();
    }
  }

  /** The files and folders directly in a folder, sorted; none if it is not a folder. */
  @API(status = INTERNAL)
  public static List<Path> entries(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    }
  }

  /** Creates a file's parent folders, and returns the file. */
  public static Path withParents(Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    return file;
  }

  /** Copies a file, or the files below a folder. */
  public static void copy(Path from, Path to, CopyOption... options) throws IOException {
    for (Path file : files(from)) {
      Files.copy(file, withParents(to.resolve(from.relativize(file).toString())), options);
    }
  }

  /** Deletes a file or folder if it exists. */
  public static void delete(Path path) throws IOException {
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      try (Stream<Path> files = Files.walk(path)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  /** Writes files into an empty folder. */
  @FunctionalInterface
  public interface Contents<E extends Exception> {
    void writeInto(Path folder) throws IOException, E;
  }
}
