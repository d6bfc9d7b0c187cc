package labkit.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import labkit.files.FileTree;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Creates the directories for {@code @TempDir} in the simulator's JVM. JUnit's own factory would
 * leave one behind whenever a run is cut short, and then draw extra random numbers to avoid its
 * name, which would change the replay.
 */
final class TempDirs implements TempDirFactory {

  static final String FACTORY_PARAMETER = "junit.jupiter.tempdir.factory.default";

  private static volatile @Nullable Path root;
  private static int count;

  /** Deletes the previous run's directories. The next run's go below this folder. */
  static void reset(Path simulatorFolder) {
    deleteAll();
    root = simulatorFolder.resolve("tmp-" + ProcessHandle.current().pid());
    count = 0;
  }

  static void deleteAll() {
    Path folder = root;
    if (folder != null) {
      try {
        FileTree.delete(folder);
      } catch (IOException | UncheckedIOException _) {
        // The next run skips the names that are still taken.
      }
    }
  }

  @Override
  public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
      throws IOException {
    Path directory;
    do {
      directory = Objects.requireNonNull(root).resolve("junit-" + ++count);
    } while (Files.exists(directory));
    return Files.createDirectories(directory);
  }
}
