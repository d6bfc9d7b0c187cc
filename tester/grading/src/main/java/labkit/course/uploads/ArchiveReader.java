package labkit.course.uploads;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import labkit.UsageException;
import labkit.course.uploads.SubmissionContent.Kind;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.FileNames;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Reads zip and tar files, including nested ones, without extracting their files to disk. */
public final class ArchiveReader {

  /** Far more than the names and attributes of one entry, which the library holds in memory. */
  private static final int MAX_TAR_HEADER_BYTES = 1 << 20;

  // The records at the end of a zip: their signatures, and the longest that they can be.
  private static final int ZIP_END = 0x06054b50;
  private static final int ZIP64_END = 0x06064b50;
  private static final int MAX_ZIP_END_BYTES = 66_000;

  private static final String GZIP_MAGIC = "1f8b";
  private static final String BZIP2_MAGIC = "425a";

  /** The encoding of file names in zips that do not declare one. */
  private static final Charset LEGACY_CHARSET = Charset.forName("IBM437");

  private ArchiveReader() {}

  /** Adds the archive's entries to {@code content}, with {@code prefix} before each path. */
  static void read(
      String name, IOSupplier<SeekableByteChannel> bytes, SubmissionContent content, String prefix)
      throws SubmissionRejectedException {
    boolean isZip = ArchiveFormat.ofName(name) == ArchiveFormat.ZIP;
    try (SeekableByteChannel channel = bytes.get()) {

      isZip = ArchiveFormat.of(name, () -> fromStart(channel)) == ArchiveFormat.ZIP;
      if (isZip) {
        if (hasTooManyEntries(channel)) {
          throw UnpackingBudget.tooManyEntries();
        }
        try (ZipFile zip = ZipFile.builder().setSeekableByteChannel(channel).get()) {
          for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
            addZipEntry(content, prefix + name(entry), entry.getTime(), zip, entry);
          }
        }
      } else {
        readTar(channel, content, prefix);
      }
    } catch (SubmissionRejectedException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      // Commons Compress throws both kinds of exception for invalid archives.
      String why = FileNames.quoted(String.valueOf(ExceptionUtils.getRootCause(e).getMessage()));
      throw new SubmissionRejectedException(
          "cannot be read as a %s archive, so it may be damaged or incomplete (%s)"
              .formatted(isZip ? "zip" : "tar", why));
    }
  }

  /** Closing the stream leaves the channel open. */
  private static InputStream fromStart(SeekableByteChannel channel) throws IOException {
    return CloseShieldInputStream.wrap(Channels.newInputStream(channel.position(0)));
  }

  // ---- Zip

  /** Reads an archive that is itself an entry of a zip. */
  static void readNested(String name, ZipFile zip, ZipArchiveEntry entry, SubmissionContent content)
      throws IOException {
    try (InputStream in = open(zip, entry)) {
      read(name, () -> content.budget().copy(in), content, "");
    }
  }

  /** Opens the zip of a whole class. */
  public static ZipFile openExport(Path file) throws IOException {
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      if (hasTooManyEntries(channel)) {
        throw new TooManyEntriesException(file);
      }
    }
    return ZipFile.builder().setPath(file).get();
  }

  /** The message names the zip, and says what to do. */
  public static final class TooManyEntriesException extends UsageException {
    TooManyEntriesException(Path zip) {
      super(
          "%s has more than %,d entries; unpack it, and use the folder instead"
              .formatted(zip, UnpackingBudget.MAX_ENTRIES));
    }
  }

  /** Reads the totals at the end of a zip, because opening it would load every entry first. */
  private static boolean hasTooManyEntries(SeekableByteChannel zip) throws IOException {
    int size = (int) Math.min(zip.size(), MAX_ZIP_END_BYTES);
    ByteBuffer tail = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    IOUtils.readFully(zip.position(zip.size() - size), tail);
    int end = size - 22;
    while (end >= 0 && tail.getInt(end) != ZIP_END) {
      end--;
    }
    int end64 = end - 76;
    if (end64 >= 0 && tail.getInt(end64) == ZIP64_END) {
      return tail.getLong(end64 + 32) > UnpackingBudget.MAX_ENTRIES
          || tail.getLong(end64 + 40) > UnpackingBudget.MAX_HELD_BYTES;
    }
    // Without Zip64, the count overflows at 65,536, which leaves only the size of the list.
    return end >= 0
        && Integer.toUnsignedLong(tail.getInt(end + 12)) > UnpackingBudget.MAX_HELD_BYTES / 4;
  }

  static void addZipEntry(
      SubmissionContent content,
      String path,
      long modifiedMillis,
      ZipFile zip,
      ZipArchiveEntry entry)
      throws IOException {
    content.add(path, kind(entry), modifiedMillis, () -> open(zip, entry));
  }

  /** The entry's name, decoded with the legacy charset if it is not valid UTF-8. */
  public static String name(ZipArchiveEntry entry) {
    boolean isDecoded = entry.getName().indexOf('\uFFFD') < 0 || entry.getRawName() == null;
    return isDecoded ? entry.getName() : new String(entry.getRawName(), LEGACY_CHARSET);
  }

  private static Kind kind(ZipArchiveEntry entry) {
    int type = entry.getUnixMode() & UnixStat.FILE_TYPE_FLAG;
    if (entry.isUnixSymlink()) {
      return Kind.LINK;
    }
    if (entry.isDirectory() || type == UnixStat.DIR_FLAG) {
      return Kind.FOLDER;
    }
    return type == 0 || type == UnixStat.FILE_FLAG ? Kind.FILE : Kind.OTHER;
  }

  private static InputStream open(ZipFile zip, ZipArchiveEntry entry) throws IOException {
    if (!zip.canReadEntryData(entry)) {
      throw new SubmissionRejectedException(
          "contains a file that is encrypted or uses an unsupported compression method: "
              + FileNames.quoted(entry.getName()));
    }
    return zip.getInputStream(entry);
  }

  // ---- Tar

  private static void readTar(SeekableByteChannel channel, SubmissionContent content, String prefix)
      throws IOException {
    try (InputStream packed = new BufferedInputStream(fromStart(channel));
        MeteredStream unpacked = new MeteredStream(decompress(packed), content.budget());
        TarArchiveInputStream tar = new TarArchiveInputStream(unpacked)) {
      TarArchiveEntry entry = tar.getNextEntry();
      if (entry == null) {
        throw new SubmissionRejectedException("is empty or is not an archive");
      }
      for (; entry != null; entry = tar.getNextEntry()) {
        unpacked.allow(entry.getSize());
        long time = entry.getLastModifiedTime().toMillis();
        content.add(prefix + entry.getName(), kind(entry), time, currentEntry(tar));
      }
    }
  }

  /** Can be opened again after its format has been detected. The tar stays open. */
  private static IOSupplier<InputStream> currentEntry(TarArchiveInputStream tar) {
    InputStream data = new BufferedInputStream(tar);
    data.mark(ArchiveFormat.HEAD_BYTES + 1);
    return () -> {
      data.reset();
      return CloseShieldInputStream.wrap(data);
    };
  }

  private static InputStream decompress(InputStream bytes) throws IOException {
    bytes.mark(2);
    String magic = HexFormat.of().formatHex(bytes.readNBytes(2));
    bytes.reset();
    return switch (magic) {
      case GZIP_MAGIC ->
          GzipCompressorInputStream.builder()
              .setInputStream(bytes)
              .setDecompressConcatenated(true)
              .get();
      case BZIP2_MAGIC -> new BZip2CompressorInputStream(bytes, true);
      default -> bytes;
    };
  }

  private static Kind kind(TarArchiveEntry entry) {
    if (entry.isSymbolicLink() || entry.isLink()) {
      return Kind.LINK;
    }
    if (entry.isDirectory()) {
      return Kind.FOLDER;
    }
    boolean isOther =
        entry.isBlockDevice() || entry.isCharacterDevice() || entry.isFIFO() || !entry.isFile();
    return isOther ? Kind.OTHER : Kind.FILE;
  }

  /** Charges a tar's bytes to the budget, including skipped entries. */
  private static final class MeteredStream extends ProxyInputStream {
    private final UnpackingBudget budget;
    private long allowedBytes = MAX_TAR_HEADER_BYTES;

    MeteredStream(InputStream tar, UnpackingBudget budget) {
      super(tar);
      this.budget = budget;
    }

    /** Allows reading an entry's contents and the header of the next. */
    void allow(long contentBytes) {
      allowedBytes = contentBytes + MAX_TAR_HEADER_BYTES;
    }

    @Override
    protected void afterRead(int count) throws IOException {
      budget.countUnpacked(Math.max(0, count));
      allowedBytes -= count;
      if (allowedBytes < 0) {
        throw new IOException("an entry's header is too long");
      }
    }

    @Override
    public long skip(long count) throws IOException {
      return IOUtils.skip(this, count);
    }
  }
}
