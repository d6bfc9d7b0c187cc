package labkit.grader.submissions;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.function.IOSupplier;

/**
 * The kind of archive that a file is. Its first bytes decide, because an LMS or a browser may
 * rename it. The name counts only if they show nothing, so that a damaged archive is reported.
 */
public enum ArchiveFormat {
  ZIP,
  /** May be compressed with gzip or bzip2. */
  TAR,
  /** Recognized only so that the student can be told. */
  UNSUPPORTED,
  NONE;

  /** How much of a file {@link #of} reads. */
  public static final int HEAD_BYTES = 2_048;

  /** Canvas and browsers number a repeated name before its last extension: lab4.tar-1.gz. */
  private static final Pattern SUPPORTED_NAME =
      Pattern.compile("(?is)(.+?)\\.(zip|tar|tgz|tbz2?|tar(?:[-_ (][^.]*)?\\.(?:gz|bz2))");

  private static final Pattern UNSUPPORTED_NAME =
      Pattern.compile("(?is).+\\.(rar|7z|gz|xz|txz|zst)");

  /** Any archive's extension, with whatever was appended to it: lab4.tar.xz, lab4.zip.1. */
  private static final Pattern OTHER_NAME =
      Pattern.compile("(?is)(.+?)\\.(?:zip|tar|tgz|rar|7z|gz|xz|txz|zst)(?:[-_ (.].*)?");

  /** These are zips inside, but hold a write-up or a roster. */
  private static final Pattern DOCUMENT_NAME =
      Pattern.compile("(?is).+\\.(?:(?:doc|xls|ppt)[xm]|od[tspg]|pages|numbers|key|epub)");

  /** RAR, 7z, xz and Zstandard. */
  private static final Pattern UNSUPPORTED_MAGIC =
      Pattern.compile("526172211a07|377abcaf271c|fd377a585a00|28b52ffd");

  /** A file that cannot be read is judged by its name. */
  public static ArchiveFormat of(String name, IOSupplier<InputStream> contents) {
    if (DOCUMENT_NAME.matcher(name).matches()) {
      return NONE;
    }
    try (InputStream in = contents.get()) {
      byte[] head = in.readNBytes(HEAD_BYTES);
      if (GzipCompressorInputStream.matches(head, head.length)) {
        return ofName(name).isSupported() || mayHoldArchive(head) ? TAR : NONE;
      }
      ArchiveFormat format = ofHead(head);
      return format == NONE ? ofName(name) : format;
    } catch (IOException _) {
      return ofName(name);
    }
  }

  public static ArchiveFormat ofName(String name) {
    Matcher supported = SUPPORTED_NAME.matcher(name);
    if (supported.matches()) {
      return supported.group(2).equalsIgnoreCase("zip") ? ZIP : TAR;
    }
    return UNSUPPORTED_NAME.matcher(name).matches() ? UNSUPPORTED : NONE;
  }

  /** Strips an archive's extension, and leaves any other name unchanged. */
  public static String withoutSuffix(String name) {
    return Stream.of(SUPPORTED_NAME, OTHER_NAME)
        .map(pattern -> pattern.matcher(name))
        .filter(Matcher::matches)
        .map(matcher -> matcher.group(1))
        .findFirst()
        .orElse(name);
  }

  public boolean isSupported() {
    return this == ZIP || this == TAR;
  }

  private static ArchiveFormat ofHead(byte[] head) {
    if (ZipArchiveInputStream.matches(head, head.length)) {
      return ZIP;
    }
    if (TarArchiveInputStream.matches(head, head.length)
        || GzipCompressorInputStream.matches(head, head.length)
        || BZip2CompressorInputStream.matches(head, head.length)) {
      return TAR;
    }
    String start = HexFormat.of().formatHex(head, 0, Math.min(head.length, Long.BYTES));
    return UNSUPPORTED_MAGIC.matcher(start).lookingAt() ? UNSUPPORTED : NONE;
  }

  /** False for a single compressed file, such as a log. */
  private static boolean mayHoldArchive(byte[] gzipHead) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(gzipHead))) {
      return ofHead(in.readNBytes(TarConstants.DEFAULT_RCDSIZE)) != NONE;
    } catch (IOException _) {
      return true; // it is damaged, which reading it will report
    }
  }
}
