package labkit.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Replaces a file atomically: readers see the old contents or the new, and a write that fails
 * leaves the old file intact and no temporary file behind.
 */
public final class AtomicFile {

  private AtomicFile() {}

  @FunctionalInterface
  public interface Contents {
    void writeTo(OutputStream out) throws IOException;
  }

  public static void write(Path file, String text) throws IOException {
    write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Writes a file, with default permissions, into an existing folder. */
  public static void write(Path file, Contents contents) throws IOException {
    replace(file, contents, StandardOpenOption.CREATE_NEW);
  }

  /** Writes a string as UTF-8, so that even a power loss leaves the old contents or the new. */
  public static void writeDurably(Path file, String text) throws IOException {
    replace(
        file,
        out -> out.write(text.getBytes(StandardCharsets.UTF_8)),
        StandardOpenOption.CREATE_NEW,
        StandardOpenOption.SYNC);
    // The new name is part of the folder, which should reach the disk too.
    try (FileChannel folder = FileChannel.open(file.toAbsolutePath().getParent())) {
      folder.force(true);
    } catch (IOException _) {
      // Windows and some shared folders cannot do that. At worst, the old contents come back.
    }
  }

  private static void replace(Path file, Contents contents, OpenOption... options)
      throws IOException {
    // Files.createTempFile would make the file readable by its owner only.
    Path temporary =
        file.resolveSibling(".%x.tmp".formatted(ThreadLocalRandom.current().nextLong()));
    try {
      try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(temporary, options))) {
        contents.writeTo(out);
      }
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      throw new IOException(
          file + " is on a file system that cannot rename atomically; use another disk", e);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
