package labkit.files;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Manages folders whose contents can be generated again. A power loss, a sync tool or a person may
 * have damaged them, so a folder is reused only if it still matches its seal, a checksum of its
 * files. Nothing here needs the file system to lock, sync or rename, and methods that declare no
 * exception ignore failures, which only cost time.
 */
public final class CacheFolder {

  private static final String SEAL = ".seal";

  private CacheFolder() {}

  /** Creates a folder, in place of a file or a broken link if necessary. */
  public static Path create(Path folder) throws IOException {
    try {
      return Files.createDirectories(folder);
    } catch (FileAlreadyExistsException _) {
      Files.delete(folder);
      return Files.createDirectories(folder);
    }
  }

  private static Path createParent(Path entry) throws IOException {
    return create(Objects.requireNonNull(entry.toAbsolutePath().getParent()));
  }

  // ---- Whole folders

  /** Fills and seals a folder, unless it is intact. Several processes may race to do so. */
  public static <E extends Exception> void ensureFilled(Path folder, FileTree.Contents<E> contents)
      throws IOException, E {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS) && !isIntact(folder)) {
      FileTree.delete(folder);
    }
    if (!Files.exists(folder)) {
      Path staging = Files.createTempDirectory(createParent(folder), "new-");
      try {
        contents.writeInto(staging);
        seal(staging);
        publish(staging, folder);
      } finally {
        FileTree.delete(staging);
      }
    }
    markUsed(folder);
  }

  private static void publish(Path staging, Path folder) throws IOException {
    try {
      Files.move(staging, folder, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileSystemException _) {
      if (!isIntact(folder)) { // otherwise another process won the race
        FileTree.copy(staging, folder, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  /** Records that the folder is complete. Hidden files and folders may still change. */
  public static void seal(Path folder) throws IOException {
    Files.writeString(folder.resolve(SEAL), checksumOf(folder));
  }

  public static boolean isIntact(Path folder) {
    try {
      return read(folder.resolve(SEAL)).equals(Optional.of(checksumOf(folder)));
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }

  private static String checksumOf(Path folder) throws IOException {
    Sha256 hash = new Sha256();
    for (Path file : FileTree.files(folder)) {
      String name = "/" + folder.relativize(file).toString().replace(File.separatorChar, '/');
      if (!name.contains("/.")) {
        hash.add(name + "\0" + FileChecksum.of(file) + "\0");
      }
    }
    return hash.hex();
  }

  // ---- Single files

  /** Empty unless there is a readable text file. The text may be cut short or otherwise wrong. */
  public static Optional<String> read(Path file) {
    try {
      return Files.isRegularFile(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Replaces whatever is at this path. */
  public static void write(Path file, String text) {
    try {
      createParent(file);
      FileTree.delete(file);
      Files.writeString(file, text);
    } catch (IOException | UncheckedIOException _) {
      // The next command will not find it.
    }
  }

  // ---- Size

  /** Puts an entry last in line for {@link #trim}. */
  public static void markUsed(Path entry) {
    boolean _ = entry.toFile().setLastModified(System.currentTimeMillis());
  }

  /** Deletes the matching entries that are too old, or not among the most recently used. */
  public static void trim(Path folder, String glob, Duration maxAge, int maxEntries) {
    // The times are read once: they must not change while they are being sorted.
    List<Map.Entry<Path, Long>> entries = new ArrayList<>();
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder, glob)) {
      paths.forEach(path -> entries.add(Map.entry(path, path.toFile().lastModified())));
    } catch (IOException | DirectoryIteratorException _) {
      return;
    }
    entries.sort(Map.Entry.comparingByValue(Comparator.reverseOrder()));
    long cutoffMs = System.currentTimeMillis() - maxAge.toMillis();
    for (int i = 0; i < entries.size(); i++) {
      if (i >= maxEntries || entries.get(i).getValue() < cutoffMs) {
        discard(entries.get(i).getKey());
      }
    }
  }

  /** Deletes a file or folder. */
  public static void discard(Path entry) {
    try {
      FileTree.delete(entry);
    } catch (IOException | UncheckedIOException _) {
      // Another process may be deleting it too.
    }
  }
}
