package labkit.course.uploads;

import static labkit.course.uploads.SubmissionRejectedException.tooLarge;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.channels.SeekableByteChannel;
import java.util.ArrayList;
import java.util.List;
import labkit.grader.submissions.Spool;
import labkit.grader.submissions.UploadContents;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.commons.io.IOUtils;

/**
 * Bounds the time, memory and disk space that reading one upload takes, including its nested
 * archives. The limits stop decompression bombs, and are far above a project with all its caches.
 */
final class UnpackingBudget implements Closeable {

  static final int MAX_ENTRIES = 200_000;

  /** For each of the things that are held in memory: names, sources and nested archives. */
  static final long MAX_HELD_BYTES = 64L << 20;

  private static final long MAX_UNPACKED_BYTES = 2L << 30;
  private static final int MAX_SOURCES = 20_000;

  /** A larger archive is copied to disk. */
  private static final int MAX_IN_MEMORY_ARCHIVE_BYTES = 8 << 20;

  private final List<RandomAccessFile> temporaryFiles = new ArrayList<>();
  private int entries;
  private int sources;
  private long nameBytes;
  private long sourceBytes;
  private long archiveBytes;
  private long unpackedBytes;

  static SubmissionRejectedException tooManyEntries() {
    return tooLarge("it has more than %,d entries".formatted(MAX_ENTRIES));
  }

  private static void requireFits(long bytes, String what) throws SubmissionRejectedException {
    if (bytes > MAX_HELD_BYTES) {
      throw tooLarge("it has more than %d MB of %s".formatted(MAX_HELD_BYTES >> 20, what));
    }
  }

  void countEntry(String path) throws SubmissionRejectedException {
    if (++entries > MAX_ENTRIES) {
      throw tooManyEntries();
    }
    nameBytes += path.length();
    requireFits(nameBytes, "file names");
  }

  void countSource(int bytes) throws SubmissionRejectedException {
    if (++sources > MAX_SOURCES) {
      throw tooLarge("it has more than %,d Java files".formatted(MAX_SOURCES));
    }
    sourceBytes += bytes;
    requireFits(sourceBytes, "Java files");
  }

  void countUnpacked(int bytes) throws SubmissionRejectedException {
    unpackedBytes += bytes;
    if (unpackedBytes > MAX_UNPACKED_BYTES) {
      throw tooLarge("it unpacks to more than %d GB".formatted(MAX_UNPACKED_BYTES >> 30));
    }
  }

  /** Copies a nested archive, because a zip needs random access. The copy lasts until closing. */
  SeekableByteChannel copy(InputStream archive) throws IOException {
    byte[] chunk = archive.readNBytes(MAX_IN_MEMORY_ARCHIVE_BYTES);
    if (chunk.length < MAX_IN_MEMORY_ARCHIVE_BYTES) {
      countUnpacked(chunk.length);
      requireFits(archiveBytes + chunk.length, "small archives");
      archiveBytes += chunk.length;
      return new SeekableInMemoryByteChannel(chunk);
    }
    RandomAccessFile file = Spool.openTemporaryFile();
    temporaryFiles.add(file);
    for (int size = chunk.length; size > 0; size = archive.readNBytes(chunk, 0, chunk.length)) {
      countUnpacked(size);
      try {
        file.write(chunk, 0, size);
      } catch (IOException e) { // a full disk must not pass for a damaged archive
        throw new SubmissionRejectedException(
            UploadContents.TOO_LARGE + "the grader cannot store a copy (" + e.getMessage() + ")");
      }
    }
    return file.getChannel();
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(temporaryFiles.toArray(Closeable[]::new));
  }
}
