package labkit.sandbox;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;
import labkit.files.FileTree;

/** Makes files world-readable, for a sandbox's user. It never descends into a linked folder. */
public final class ReadableFiles {

  private ReadableFiles() {}

  /** Whether the file, or the folder and everything in it, is world-readable. */
  static boolean isReadable(Path path) throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.toList()) {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        if (!permissions.contains(PosixFilePermission.OTHERS_READ)
            || (Files.isDirectory(file)
                && !permissions.contains(PosixFilePermission.OTHERS_EXECUTE))) {
          return false;
        }
      }
    }
    return true;
  }

  /** Makes a world-readable copy of a file or folder, replacing any existing copy. */
  public static void copy(Path from, Path to) throws IOException {
    FileTree.delete(to); // removes files that no longer exist in the original
    makeParents(to);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path copy = to.resolve(from.relativize(file)).normalize();
        if (Files.isDirectory(file)) {
          createFolder(copy);
        } else {
          Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
          setPermissions(copy, "r--r--r--");
          // The JVM ignores a class cache if a jar's modification time has changed.
          boolean _ = copy.toFile().setLastModified(file.toFile().lastModified());
        }
      }
    }
  }

  private static void makeParents(Path path) throws IOException {
    Path parent = path.getParent();
    if (parent != null && !Files.exists(parent)) {
      makeParents(parent);
      createFolder(parent);
    }
  }

  public static void createFolder(Path folder) throws IOException {
    Files.createDirectories(folder);
    setPermissions(folder, "rwxr-xr-x");
  }

  public static void setPermissions(Path path, String permissions) throws IOException {
    try {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    } catch (UnsupportedOperationException | FileSystemException _) {
      // Windows and some shared folders have none. A sandbox that needs them fails its self-test.
    }
  }
}
