package labkit.serve;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Objects;
import java.util.zip.CRC32C;
import labkit.serve.Storage.Appender;
import org.jspecify.annotations.Nullable;

/**
 * Appends to a real file, and notices if another program interferes. The OS does not report that:
 * writing to a deleted file succeeds, and so does syncing it. Not thread-safe.
 */
final class FileAppender implements Appender {

  private final Path path;
  private final RandomAccessFile file;

  /** Null on Windows, where an open file cannot be deleted or moved. */
  private final @Nullable Object fileKey;

  private final CRC32C checksum = new CRC32C();
  private long length;

  /** When the file was last modified with known contents; null until they have been checked. */
  private @Nullable FileTime modified;

  /** Opens a file to which the caller has just written {@code contents}. */
  FileAppender(Path path, byte[] contents) throws IOException {
    this.path = path;
    fileKey = attributes().fileKey();
    length = contents.length;
    checksum.update(contents);
    file = new RandomAccessFile(path.toFile(), "rw");
    file.seek(length);
  }

  @Override
  public void append(byte[] bytes) throws IOException {
    file.write(bytes);
    length += bytes.length;
    checksum.update(bytes);
    modified = attributes().lastModifiedTime();
  }

  @Override
  public void sync() throws IOException {
    file.getFD().sync();
  }

  @Override
  public void requireUnchanged() throws IOException {
    BasicFileAttributes now = attributes();
    if (!Objects.equals(now.fileKey(), fileKey)) {
      throw interference("replaced");
    }
    // A new time alone proves nothing, because a backup tool may have only touched the file.
    if (now.size() != length || (!now.lastModifiedTime().equals(modified) && !hasOurContents())) {
      throw interference("overwritten");
    }
    modified = now.lastModifiedTime();
  }

  private boolean hasOurContents() throws IOException {
    CRC32C actual = new CRC32C();
    byte[] chunk = new byte[Storage.CHUNK_BYTES];
    file.seek(0);
    for (long left = length; left > 0; left -= chunk.length) {
      int count = (int) Math.min(left, chunk.length);
      file.readFully(chunk, 0, count);
      actual.update(chunk, 0, count);
    }
    return actual.getValue() == checksum.getValue();
  }

  private BasicFileAttributes attributes() throws IOException {
    try {
      return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    } catch (NoSuchFileException _) {
      throw interference("deleted or moved");
    }
  }

  private static IOException interference(String what) {
    return new IOException("the file was " + what + " while the replica was running");
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
