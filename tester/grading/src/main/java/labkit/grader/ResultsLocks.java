package labkit.grader;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import labkit.files.FileTree;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.IOSupplier;

/**
 * Lets commands share a results folder. The <i>folder's lock</i> is held briefly, to add facts that
 * depend on others, or to write the files that are derived from them. A <i>row's lock</i> is held
 * while that student's code is compiled or run.
 *
 * <p>Lock order: a row's lock, then the folder's. Nobody waits for a row while holding a lock.
 */
public record ResultsLocks(Path results) {
  private static final String FOLDER = ".locks";

  /** No ID starts with a dot. */
  private static final String FOLDER_LOCK = ".all";

  private static final ThreadLocal<Set<Path>> HELD = ThreadLocal.withInitial(HashSet::new);

  /** Holds the folder's lock during an action, which may take it again. Creates the folder. */
  public <T> T call(IOSupplier<T> action) throws IOException {
    if (new ResultsFolder(results).isReadOnly() || !HELD.get().add(results)) {
      return action.get();
    }
    String notice = "waiting for another command to finish updating " + results;
    try (ProcessLock _ = ProcessLock.await(() -> tryAcquire(FOLDER_LOCK), notice)) {
      return action.get();
    } finally {
      HELD.get().remove(results);
    }
  }

  public void run(IORunnable action) throws IOException {
    call(() -> {
      action.run();
      return true;
    });
  }

  public boolean haveBeenUsed() {
    return Files.exists(results.resolve(FOLDER));
  }

  public boolean isInUse(String id) throws IOException {
    Optional<Closeable> lock = tryLockRow(id);
    IOUtils.close(lock.orElse(null));
    return lock.isEmpty();
  }

  /** Empty if another command is working on this row. */
  public Optional<Closeable> tryLockRow(String id) throws IOException {
    return tryAcquire(id).map(lock -> lock);
  }

  private Optional<ProcessLock> tryAcquire(String name) throws IOException {
    Path folder = results.resolve(FOLDER);
    if (!haveBeenUsed()) {
      // A folder that is in use may also hold the instructor's own work.
      if (FileTree.entries(results).isEmpty()) {
        GitIgnore.addContents(results);
      }
      GitIgnore.add(folder);
    }
    return ProcessLock.tryAcquire(folder, name);
  }
}
