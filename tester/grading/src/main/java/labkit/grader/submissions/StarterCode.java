package labkit.grader.submissions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import labkit.KitJar;
import labkit.files.SourceText;
import labkit.solution.SourceFingerprint;

/** The skeletons that students start from. Paths are relative to a source root. */
public final class StarterCode {

  static final Path ROOT = KitJar.HOME.skeletons();

  private StarterCode() {}

  /** Whether it has this file or package. */
  static boolean has(String path) {
    return FileNames.isPlainPath(path) && Files.exists(ROOT.resolve(path));
  }

  public static boolean isUntouched(String path, String text) {
    return isUntouched(ROOT, path, text);
  }

  /** Whether there are files, and all equal their skeletons except for comments and formatting. */
  public static boolean isUntouched(Path root, Map<String, byte[]> files) {
    return !files.isEmpty()
        && files.entrySet().stream()
            .allMatch(it -> isUntouched(root, it.getKey(), SourceText.of(it.getValue()).text()));
  }

  private static boolean isUntouched(Path root, String path, String text) {
    return FileNames.isPlainPath(path)
        && Files.isRegularFile(root.resolve(path))
        && SourceFingerprint.of(text)
            .equals(SourceFingerprint.of(SourceText.of(root.resolve(path)).text()));
  }
}
