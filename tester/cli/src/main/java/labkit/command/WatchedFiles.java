package labkit.command;

import java.time.Duration;
import labkit.solution.InputFiles;
import org.apache.commons.lang3.ThreadUtils;

/**
 * Waits for a change to some {@link InputFiles}. It polls, because change notifications are late or
 * missing on some file systems. A change counts even if it is undone, since a round may have read
 * the files in between.
 */
final class WatchedFiles {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(1);

  /** Keeps polling from taking more than a tenth of a core, or of a slow disk's time. */
  private static final int PAUSE_PER_SCAN = 10;

  private WatchedFiles() {}

  /** Starts a thread that ends at the next change. Call this before reading the files. */
  static Thread startPoller(InputFiles files) {
    InputFiles.Fingerprint before = files.fingerprint();
    return Thread.ofPlatform().daemon().name("watch-files").start(() -> poll(files, before));
  }

  private static void poll(InputFiles files, InputFiles.Fingerprint before) {
    Duration pause = POLL_INTERVAL;
    while (true) {
      ThreadUtils.sleepQuietly(pause);
      long startNanos = System.nanoTime();
      if (!files.fingerprint().equals(before)) {
        return;
      }
      long wantedNanos = PAUSE_PER_SCAN * (System.nanoTime() - startNanos);
      pause =
          Duration.ofNanos(
              Math.clamp(wantedNanos, POLL_INTERVAL.toNanos(), MAX_POLL_INTERVAL.toNanos()));
    }
  }
}
