package labkit.solution;

import java.io.File;

/** Validates the names of a solution's files, for both local builds and the grader. */
public final class SourceNames {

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
}
