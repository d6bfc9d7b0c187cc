package labkit.grader.submissions;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import labkit.ProjectLayout;
import org.apache.commons.io.function.Uncheck;

/**
 * Keeps a class's sources on disk until they are needed, so that memory does not grow with their
 * size. No other process can see or change the file, and it is freed once nothing refers to its
 * contents or the process ends. Thread-safe.
 */
public final class Spool {

  // Guarded by this. Not a channel, which an interrupt of any reader would close.
  private final RandomAccessFile file;
  private long length;

  public Spool() throws IOException {
    file = openTemporaryFile();
  }

  /** Opens a file that has no name, so that even a killed process leaves nothing behind. */
  public static RandomAccessFile openTemporaryFile() throws IOException {
    Path folder = Files.createDirectories(ProjectLayout.CURRENT.graderTarget());
    Path path = Files.createTempFile(folder, "spool-", "");
    try {
      return new RandomAccessFile(path.toFile(), "rw");
    } finally {
      Files.delete(path);
    }
  }

  /** Stores the bytes, and returns a way to read them back. */
  synchronized Supplier<byte[]> add(byte[] bytes) throws IOException {
    long position = length;
    int size = bytes.length;
    file.seek(position);
    file.write(bytes);
    length += size;
    return () -> Uncheck.get(() -> read(position, size));
  }

  private synchronized byte[] read(long position, int size) throws IOException {
    byte[] bytes = new byte[size];
    file.seek(position);
    file.readFully(bytes);
    return bytes;
  }
}
