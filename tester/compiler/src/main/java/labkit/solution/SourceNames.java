package labkit.solution;

import java.io.File;
import java.util.List;

/** Validates and lists the names of a solution's files, for both local builds and the grader. */
public final class SourceNames {

  private static final int MAX_LISTED = 3;

  private SourceNames() {}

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

  public static String abbreviate(List<String> names) {
    return names.size() > MAX_LISTED
        ? "%s and %d more"
            .formatted(abbreviate(names.subList(0, MAX_LISTED)), names.size() - MAX_LISTED)
        : String.join(", ", names);
  }
}
