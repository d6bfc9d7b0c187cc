package labkit.command;

import java.io.IOException;
import java.util.List;
import labkit.runner.ScriptPlayer;
import labkit.runner.ScriptPlayer.Result;
import labkit.script.ScriptFile;
import labkit.script.Syntax;
import labkit.workers.Worker;
import org.jspecify.annotations.Nullable;

/**
 * The most recently compiled solution, on which the {@link Playground} runs scripts.
 *
 * <p>Thread-safe. Scripts run one at a time.
 */
final class CurrentSolution {

  static final List<String> COMPILING = List.of("Compiling your solution...");

  /** Guards {@link #player}, so that the solution is never replaced while a script runs. */
  private final Object playerLock = new Object();

  private @Nullable ScriptPlayer player;

  // Guarded by this.
  private int version; // increases with each compilation
  private List<String> errors = COMPILING;
  private List<Syntax> syntax = List.of();

  record VersionedResult(int version, boolean isReady, Result result) {}

  /** Switches to a newly compiled solution, given the player that runs scripts on it. */
  void replacePlayer(ScriptPlayer next) {
    synchronized (playerLock) {
      if (player != null) {
        player.close();
      }
      player = next;
    }
    synchronized (this) {
      syntax = next.syntax();
      publishVersion(List.of());
    }
  }

  /** The script syntax that the lab supports; empty until the solution first compiles. */
  synchronized List<Syntax> syntax() {
    return syntax;
  }

  /** Records a compilation's errors, if any, and wakes the callers of awaitNewVersion(). */
  synchronized void publishVersion(List<String> compileErrors) {
    errors = List.copyOf(compileErrors);
    version++;
    notifyAll();
  }

  VersionedResult play(ScriptFile script) throws IOException {
    synchronized (playerLock) {
      int currentVersion;
      List<String> currentErrors;
      synchronized (this) {
        currentVersion = version;
        currentErrors = errors;
      }
      if (!currentErrors.isEmpty() || player == null) {
        return new VersionedResult(currentVersion, false, Result.notRun(currentErrors));
      }
      try {
        return new VersionedResult(currentVersion, true, player.play(script));
      } catch (Worker.NotStartedException e) {
        List<String> problem = List.of(String.valueOf(e.getMessage()));
        return new VersionedResult(currentVersion, false, Result.notRun(problem));
      }
    }
  }

  /** Waits until the version changes or the timeout expires, and returns the current version. */
  synchronized int awaitNewVersion(int knownVersion, long timeoutMillis)
      throws InterruptedException {
    long endNanos = System.nanoTime() + timeoutMillis * 1_000_000;
    for (long remaining = timeoutMillis; version == knownVersion && remaining > 0; ) {
      wait(remaining);
      remaining = (endNanos - System.nanoTime()) / 1_000_000;
    }
    return version;
  }
}
