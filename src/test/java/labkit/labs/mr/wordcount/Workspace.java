package labkit.labs.mr.wordcount;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.files.FileTree;

/**
 * The files that one word count writes. A run takes the first workspace that no other run has
 * locked, so concurrent runs stay separate and later runs reuse the disk space.
 *
 * @param shared the job's shared folder
 * @param result the file for the list of words
 * @param lock held until this workspace is closed or the process exits
 */
record Workspace(Path shared, Path result, FileChannel lock) implements AutoCloseable {

  private static final String NAME = "words";

  /** Whether counting this folder would read files from a workspace. */
  static boolean overlaps(Path target, Path folder) throws IOException {
    Path real = folder.toRealPath();
    Path realTarget = target.toRealPath();
    Path files = realTarget.resolve("files");
    return real.equals(realTarget)
        || real.equals(files)
        || (real.startsWith(files)
            && files.relativize(real).getName(0).toString().matches(NAME + "(-\\d+)?"));
  }

  /**
   * Locks a workspace under {@code target}, and deletes anything that an earlier run left in it.
   */
  static Workspace claim(Path target) throws IOException {
    Path files = Files.createDirectories(target.resolve("files"));
    for (int number = 1; ; number++) {
      String name = number == 1 ? NAME : NAME + "-" + number;
      FileChannel lock = FileChannel.open(files.resolve(name + ".lock"), CREATE, WRITE);
      if (tryLock(lock)) {
        Path shared = files.resolve(name);
        Path result = target.resolve(name + ".txt");
        FileTree.delete(shared);
        Files.deleteIfExists(result);
        return new Workspace(Files.createDirectories(shared), result, lock);
      }
      lock.close();
    }
  }

  private static boolean tryLock(FileChannel file) throws IOException {
    try {
      return file.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      return false; // this process holds it
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
