package labkit.solution;

import java.io.File;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.Resources;

/**
 * Recognizes the last release's contracts, so that a student who started from its handout is not
 * told about changes that they never made. {@code make freeze} replaces the list.
 */
public final class ReleasedContracts {

  /** The resource that has one {@link #entry} per line. */
  public static final String LIST = "labkit/solution/released-contracts.txt";

  private static final Set<String> ENTRIES =
      Resources.requiredText(LIST).lines().collect(Collectors.toSet());

  private ReleasedContracts() {}

  /** Identifies one version of a contract, given its path relative to a source root. */
  public static String entry(Path file, String text) {
    return file.toString().replace(File.separatorChar, '/') + " " + SourceFingerprint.of(text);
  }

  static boolean contains(Path file, String text) {
    return ENTRIES.contains(entry(file, text));
  }
}
