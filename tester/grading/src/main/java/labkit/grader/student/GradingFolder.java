package labkit.grader.student;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;
import labkit.KitJar;
import labkit.ProjectLayout;
import labkit.files.CacheFolder;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.ShortHash;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * Where one of a student's commands keeps its files. Commands share the unpacked tests and the
 * {@link RunCache}, which are checked before use. Each one compiles into a folder of its own, so
 * two can run at once even if the file system has no locks.
 */
final class GradingFolder implements AutoCloseable {

  private static final Duration MAX_AGE = Duration.ofDays(2);

  /** A version of the code needs a few dozen, and an edit replaces only those that it affects. */
  static final int MAX_RESULT_FOLDERS = 300;

  private static final int MAX_KITS = 4;

  private final Path home;
  private final KitClasses kit;
  private final Path own;
  private @Nullable FileChannel lock;

  private GradingFolder(ProjectLayout handout, Path home) throws IOException {
    this.home = home;
    CacheFolder.create(Objects.requireNonNull(home.toAbsolutePath().getParent()));
    kit = KitClasses.ofHandout(handout, CacheFolder.create(home));
    CacheFolder.trim(home, "{tests,new}-*", MAX_AGE, MAX_KITS);
    CacheFolder.trim(CacheFolder.create(results()), "*", MAX_AGE, MAX_RESULT_FOLDERS);
    own = Files.createTempDirectory(results().toAbsolutePath(), "code-");
  }

  /** Uses {@code home} if it can, which may belong to another user after a {@code sudo}. */
  static GradingFolder open(ProjectLayout handout, Path home) throws IOException {
    Path boxes = handout.target().resolve("box");
    CacheFolder.trim(boxes, "box-*", MAX_AGE, MAX_RESULT_FOLDERS); // left by killed commands
    try {
      return new GradingFolder(handout, home);
    } catch (IOException | UncheckedIOException _) {
      return new GradingFolder(handout, boxes.resolve("grader"));
    }
  }

  KitClasses kit() {
    return kit;
  }

  /** Holds the {@link RunCache}, and each command's own folder. */
  Path results() {
    return home.resolve("own");
  }

  /** The name of this command's own folder. */
  String name() {
    return own.getFileName().toString();
  }

  Path notes() {
    return home.resolve("notes.txt");
  }

  /** Each folder of sources has its own, because another solution's failures say nothing. */
  Path history(Path solution) {
    Path folder = solution.toAbsolutePath().normalize();
    boolean isDefault = folder.equals(KitJar.HOME.mainSources().toAbsolutePath().normalize());
    return home.resolve(
        "last-failures" + (isDefault ? "" : "-" + ShortHash.of(folder.toString())) + ".json");
  }

  /** Waits for other commands, if the file system can tell, since they would compete for cores. */
  void awaitTurn(Consumer<String> onWaiting) {
    try {
      FileChannel file =
          FileChannel.open(
              home.resolve("own.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      lock = file;
      if (file.tryLock() == null) {
        onWaiting.accept("waiting for another grade command in this folder to finish");
        file.lock();
      }
    } catch (IOException _) {
      // No result depends on the lock.
    }
  }

  /** Lets the next command delete this one's folder. Until then it shows what was graded. */
  @Override
  public void close() {
    Instant expired = Instant.now().minus(MAX_AGE.multipliedBy(2));
    if (!own.toFile().setLastModified(expired.toEpochMilli())) {
      CacheFolder.discard(own);
    }
    IOUtils.closeQuietly(lock);
  }
}
