package labkit.course.gradebook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.io.FilenameUtils;

/** Builds a flat zip of feedback pages. The same pages always give the same bytes. */
final class FeedbackZip {

  private static final String PAGE = "feedback.html";
  private static final LocalDateTime TIMESTAMP = LocalDateTime.of(2000, 1, 1, 0, 0);

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final ZipOutputStream zip = new ZipOutputStream(bytes);
  private final Set<String> names = new HashSet<>();

  /** The extension of an archive, or {@code .html} for any other file. */
  static String extensionLike(String fileName) {
    // Canvas numbers a repeated name before its last extension: lab4.tar-1.gz.
    return switch (FilenameUtils.getExtension(fileName).toLowerCase(Locale.ROOT)) {
      case "zip" -> ".zip";
      case "tar" -> ".tar";
      case "gz", "tgz" -> ".tgz";
      default -> ".html";
    };
  }

  /**
   * Adds a page, unless its name is taken. If the name is an archive's, the page goes inside one.
   */
  void add(String name, String page) throws IOException {
    if (names.add(name)) {
      ZipEntry entry = new ZipEntry(name);
      entry.setTimeLocal(TIMESTAMP);
      zip.putNextEntry(entry);
      zip.write(wrap(page, extensionLike(name)));
    }
  }

  private static byte[] wrap(String page, String extension) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    switch (extension) {
      case ".zip" -> {
        FeedbackZip inner = new FeedbackZip();
        inner.add(PAGE, page);
        file.write(inner.finish());
      }
      case ".tar" -> writeTar(page, file);
      case ".tgz" -> writeTar(page, new GZIPOutputStream(file));
      default -> file.write(page.getBytes(UTF_8));
    }
    return file.toByteArray();
  }

  private static void writeTar(String page, OutputStream out) throws IOException {
    byte[] contents = page.getBytes(UTF_8);
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
      TarArchiveEntry entry = new TarArchiveEntry(PAGE);
      entry.setSize(contents.length);
      entry.setModTime(TIMESTAMP.toInstant(ZoneOffset.UTC).toEpochMilli());
      tar.putArchiveEntry(entry);
      tar.write(contents);
      tar.closeArchiveEntry();
    }
  }

  int size() {
    return names.size();
  }

  byte[] finish() throws IOException {
    zip.close();
    return bytes.toByteArray();
  }
}
