package labkit.solution;

import java.io.File;
import java.util.regex.Pattern;

/** Validates the names of a solution's files, for both local builds and the grader. */
public final class SourceNames {

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}]");

  private SourceNames() {}

  /** Quotes a name for a message, and escapes the characters that a terminal would not show. */
  public static String quoted(String name) {
    return '"'
        + UNPRINTABLE
            .matcher(name.replace("\n", "\\n"))
            .replaceAll(found -> "\\\\u%04x".formatted(found.group().codePointAt(0)))
        + '"';
  }

  /**
   * Whether a path consists only of Java identifier characters, dots, hyphens and separators. It
   * then has no spaces, quotes or control characters, but it may contain {@code $}.
   */
  public static boolean isSafePath(String path) {
    return path.replace(File.separatorChar, '/')
        .codePoints()
        .allMatch(c ->
            (Character.isJavaIdentifierPart(c) && !Character.isIdentifierIgnorable(c))
                || "-./".indexOf(c) >= 0);
  }
}
