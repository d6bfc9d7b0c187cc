package labkit.solution;

import java.io.File;
import java.util.List;

/** Validates and lists the names of a solution's files, for both local builds and the grader. */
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

  /** Such as {@code a, b and 3 more}. */
  static String abbreviate(List<String> names, int maxListed) {
    int unlisted = names.size() - maxListed;
    return unlisted > 0
        ? String.join(", ", names.subList(0, maxListed)) + " and " + unlisted + " more"
        : String.join(", ", names);
  }
}
