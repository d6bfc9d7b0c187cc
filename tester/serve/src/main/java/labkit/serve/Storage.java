package labkit.serve;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The file operations that durability depends on. Tests override them to simulate a power failure.
 *
 * <p>They run on the solution's threads, which may be interrupted. That rules out {@code
 * FileChannel}, because an interrupt closes it.
 */
class Storage {

  /**
   * The JDK copies each read or write through native memory, which the process then holds on to.
   */
  static final int CHUNK_BYTES = 64 << 10;

  /** An open file. What has been appended may be lost until {@link #sync} returns. */
  interface Appender extends Closeable {
    void append(byte[] bytes) throws IOException;

    void sync() throws IOException;

    /** Throws if another program has deleted, moved, replaced or overwritten the file. */
    void requireUnchanged() throws IOException;
  }

  /** Creates or overwrites a file, and syncs its contents. */
  void write(Path path, byte[] contents) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(0);
      for (int start = 0; start < contents.length; start += CHUNK_BYTES) {
        file.write(contents, start, Math.min(CHUNK_BYTES, contents.length - start));
      }
      sync(file);
    }
  }

  /** Opens a file that has these contents. */
  Appender open(Path path, byte[] contents) throws IOException {
    return new FileAppender(path, contents);
  }

  void sync(RandomAccessFile file) throws IOException {
    file.getFD().sync();
  }

  /** Creates a folder and any missing parents, and syncs each one's name in its own parent. */
  void createFolder(Path folder) throws IOException {
    Path parent = folder.toAbsolutePath().getParent();
    if (parent == null) {
      return;
    }
    if (!Files.isDirectory(parent)) {
      createFolder(parent);
    }
    Files.createDirectories(folder);
    // Even an existing folder may be new. A read-only file system may not support syncing.
    if (Files.isWritable(parent)) {
      syncFolder(parent);
    }
  }

  /** Replaces a file atomically. The change may be lost until its folder is synced. */
  void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
  }

  void syncFolder(Path folder) throws IOException {
    try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(folder)) {
      channel.force(true);
    } catch (AccessDeniedException _) {
      // Windows cannot open a folder, and offers Java no other way to sync one.
    }
  }
}
