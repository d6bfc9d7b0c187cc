package labkit.grader.submissions;

import java.nio.file.Files;
import java.nio.file.Path;
import labkit.KitJar;
import labkit.SourceText;
import labkit.solution.SourceFingerprint;

/** The skeletons that students start from. Paths are relative to a source root. */
final class StarterCode {

  private static final Path ROOT = KitJar.HOME.skeletons();

  private StarterCode() {}

  /** Whether it has this file or package. */
  static boolean has(String path) {
    return KitCopies.isPlainPath(path) && Files.exists(ROOT.resolve(path));
  }

  static boolean isUntouched(String path, String text) {
    return has(path)
        && SourceFingerprint.of(text)
            .equals(SourceFingerprint.of(SourceText.of(ROOT.resolve(path)).text()));
  }
}
