package labkit.grader.submissions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.stream.Collectors;
import labkit.solution.SourceNames;
import org.apache.commons.lang3.StringUtils;

/**
 * Handles non-ASCII file names in any locale. Java's own conversions lose characters unless the
 * locale uses UTF-8, so this class goes through file URIs, which preserve every byte.
 */
public final class FileNames {

  private static final int MAX_SHOWN_LENGTH = 80;

  /** For names that are not valid UTF-8. */
  private static final Charset LEGACY_CHARSET = Charset.forName("windows-1252");

  private FileNames() {}

  public static String fileName(Path path) {
    String uriPath = uriPath(path);
    return decode(uriPath.substring(uriPath.lastIndexOf('/') + 1));
  }

  /** The file's path relative to the folder, always with forward slashes. */
  public static String relativePath(Path folder, Path file) {
    return decode(uriPath(file).substring(uriPath(folder).length() + 1));
  }

  public static String displayPath(Path path) {
    if (isAscii(path.toString())) {
      return path.toString();
    }
    Path parent = path.getParent();
    return parent == null ? fileName(path) : displayPath(parent) + "/" + fileName(path);
  }

  /** The inverse of {@link #displayPath}. */
  public static Path parse(String path) {
    return isAscii(path)
        ? Path.of(path)
        : resolve(Path.of(path.startsWith("/") ? "/" : ""), StringUtils.stripStart(path, "/"));
  }

  static Path resolve(Path folder, String path) {
    if (isAscii(path)) {
      return folder.resolve(path);
    }
    String names =
        Arrays.stream(path.split("/"))
            .map(name -> URLEncoder.encode(name, UTF_8).replace("+", "%20"))
            .collect(Collectors.joining("/"));
    return Path.of(URI.create("file://" + uriPath(folder) + "/" + names));
  }

  /** A live view of the entries whose paths are under this folder. */
  public static <T> SortedMap<String, T> filesUnder(String folder, SortedMap<String, T> files) {
    // The upper bound is the first string that sorts after everything with this prefix.
    return files.subMap(folder + '/', folder + (char) ('/' + 1));
  }

  /** The part of a path before its last slash; empty if it has none. */
  public static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  public static String lastPart(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  public static boolean isAscii(String text) {
    return text.chars().allMatch(c -> c < 0x80);
  }

  /** The kit's files have plain ASCII names, and {@code Path.of} may reject others. */
  static boolean isPlainPath(String path) {
    return isAscii(path) && SourceNames.isSafePath(path);
  }

  /** Quotes a name for a message, escaping control characters and truncating it if necessary. */
  public static String quoted(String name) {
    return SourceNames.quoted(
        name.codePointCount(0, name.length()) > MAX_SHOWN_LENGTH
            ? name.substring(0, name.offsetByCodePoints(0, MAX_SHOWN_LENGTH)) + "..."
            : name);
  }

  private static String uriPath(Path path) {
    return path.toAbsolutePath().normalize().toUri().getRawPath().replaceFirst("/+$", "");
  }

  private static String decode(String uriPath) {
    String escaped = uriPath.replace("+", "%2B");
    byte[] bytes = URLDecoder.decode(escaped, ISO_8859_1).getBytes(ISO_8859_1);
    // Unlike its contents, a file's name has no declared encoding, and student IDs depend on it.
    String name = new String(bytes, UTF_8);
    return Arrays.equals(name.getBytes(UTF_8), bytes) ? name : new String(bytes, LEGACY_CHARSET);
  }
}
