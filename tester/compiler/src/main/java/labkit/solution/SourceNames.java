package labkit.solution;

import java.io.File;
import java.util.List;

/** The names of the files of a solution, for make and for the grader. */
public final class SourceNames {

  private static final int FEW = 3;

  private SourceNames() {}

  /**
   * Whether a path has only letters of any script, digits, _ and $, besides its separators. Such a
   * name means the same to all shells and compilers.
   */
  public static boolean arePlain(String path) {
    return path.replace(File.separatorChar, '/')
        .codePoints()
        .allMatch(c ->
            (Character.isJavaIdentifierPart(c) && !Character.isIdentifierIgnorable(c))
                || "-./".indexOf(c) >= 0);
  }

  /** The first few names for a message, and how many more there are. */
  public static String few(List<String> names) {
    return names.size() > FEW
        ? "%s and %d more".formatted(few(names.subList(0, FEW)), names.size() - FEW)
        : String.join(", ", names);
  }
}
