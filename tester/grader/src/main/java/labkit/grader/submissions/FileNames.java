package labkit.grader.submissions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.stream.Collectors;
import labkit.SourceText;

/**
 * The names of files in any script. Java's own conversions lose letters if the locale of the
 * process has no UTF-8, but the addresses of files keep all bytes.
 */
public final class FileNames {

  private FileNames() {}

  /** The name of a file or folder, without those above it. */
  public static String of(Path path) {
    String address = address(path);
    return decoded(address.substring(address.lastIndexOf('/') + 1));
  }

  /** The path of a file below a folder, with slashes. */
  static String below(Path folder, Path file) {
    return decoded(address(file).substring(address(folder).length() + 1));
  }

  /** A path for messages and tables. */
  static String shown(Path path) {
    if (isAscii(path.toString())) {
      return path.toString();
    }
    Path parent = path.getParent();
    return parent == null ? of(path) : shown(parent) + "/" + of(path);
  }

  /** The file at a path below a folder. */
  static Path in(Path folder, String path) {
    if (isAscii(path)) {
      return folder.resolve(path);
    }
    String names =
        Arrays.stream(path.split("/"))
            .map(name -> URLEncoder.encode(name, UTF_8).replace("+", "%20"))
            .collect(Collectors.joining("/"));
    return Path.of(URI.create("file://" + address(folder) + "/" + names));
  }

  /** A view of the files in and below a folder. */
  static <T> SortedMap<String, T> within(String folder, SortedMap<String, T> files) {
    return files.subMap(folder + '/', folder + (char) ('/' + 1));
  }

  static boolean isAscii(String text) {
    return text.chars().allMatch(c -> c < 0x80);
  }

  private static String address(Path path) {
    return path.toAbsolutePath().normalize().toUri().getRawPath().replaceFirst("/+$", "");
  }

  private static String decoded(String address) {
    String escaped = address.replace("+", "%2B");
    byte[] bytes = URLDecoder.decode(escaped, ISO_8859_1).getBytes(ISO_8859_1);
    return SourceText.of(bytes).text(); // also names in the code page of Windows
  }
}
