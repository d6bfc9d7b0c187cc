package labkit.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Tells whether files have changed, by their contents. Times and sizes cannot, because some file
 * systems count in seconds, and editors and Git may keep both. It is quick, but not meant to resist
 * deliberate collisions.
 */
public final class FileChecksum {

  private FileChecksum() {}

  public static String of(Path file) throws IOException {
    CRC32C checksum = new CRC32C();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
      return in.transferTo(OutputStream.nullOutputStream()) + ":" + checksum.getValue();
    }
  }
}
