package labkit.files;

import java.nio.file.Path;
import labkit.TextFile;
import org.apache.commons.io.function.Uncheck;

/**
 * A Java source, decoded like any {@link TextFile}, except that invalid bytes are replaced. An
 * editor's settings should not cost a student points.
 *
 * @param isValid false if the user should be told about the {@link #PROBLEM}
 */
public record SourceText(String text, boolean isValid) {

  /** Follows the file's name in a note. */
  public static final String PROBLEM =
      " is not UTF-8 text, so some of its characters are unreadable; save it as UTF-8";

  /** Looks like a question mark, but is a letter. With U+FFFD, an identifier would not compile. */
  private static final char REPLACEMENT = '\u0294';

  public static SourceText of(Path file) {
    return of(Uncheck.get(() -> TextFile.readBytes(file)));
  }

  public static SourceText of(byte[] bytes) {
    return TextFile.tryDecode(bytes)
        .map(text -> new SourceText(text, true))
        .orElseGet(() -> new SourceText(TextFile.decodeReplacing(bytes, REPLACEMENT), false));
  }
}
