package labkit.course.gradebook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import labkit.packaging.Archive;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.io.FilenameUtils;
import org.apache.commons.io.function.IOUnaryOperator;

/** Packs a feedback page for an LMS. The same page always gives the same bytes. */
final class FeedbackZip {

  private static final String PAGE = "feedback.html";

  private FeedbackZip() {}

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

  /** The contents of the file with this name. If that is an archive's, the page goes inside. */
  static byte[] pack(String name, String page) throws IOException {
    byte[] html = page.getBytes(UTF_8);
    return switch (extensionLike(name)) {
      case ".zip" -> Archive.compress(Map.of(PAGE, html));
      case ".tar" -> tar(html, out -> out);
      case ".tgz" -> tar(html, GZIPOutputStream::new);
      default -> html;
    };
  }

  private static byte[] tar(byte[] page, IOUnaryOperator<OutputStream> compression)
      throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(compression.apply(file))) {
      TarArchiveEntry entry = new TarArchiveEntry(PAGE);
      entry.setSize(page.length);
      entry.setModTime(0);
      tar.putArchiveEntry(entry);
      tar.write(page);
      tar.closeArchiveEntry();
    }
    return file.toByteArray();
  }
}
