package labkit.runner.workers;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;
import org.apache.commons.lang3.ThreadUtils;

/**
 * Notices that a worker gives no sign of life any more, because its whole JVM hangs. If only a test
 * hangs, the worker reports it itself. Thread-safe.
 */
final class SilenceWatch {

  final Duration patience;
  private final Runnable whenOver;
  private volatile long lastNanos = System.nanoTime();

  /** Whether the silence was too long. */
  volatile boolean isOver;

  private volatile boolean isEnded;
  private volatile boolean isPaused = true;

  /** Watches from {@link #resume} until {@link #end} is called or the silence was too long. */
  SilenceWatch(Duration patience, Runnable whenOver) {
    this.patience = patience;
    this.whenOver = whenOver;
    Thread.ofPlatform().daemon().name("silence-watch").start(this::watch);
  }

  void sign() {
    lastNanos = System.nanoTime();
  }

  /** Nobody reads an idle worker's messages, so its silence means nothing. */
  void pause() {
    isPaused = true;
  }

  void resume() {
    isPaused = false;
  }

  void end() {
    isEnded = true;
  }

  // If this thread wakes up late, the whole computer was halted: that time is no silence. If other
  // programs want the processors, too, the worker may only be waiting for one, and only a part of
  // the time counts.
  private void watch() {
    long stepNanos = patience.dividedBy(20).toNanos();
    long silentNanos = 0;
    long lookNanos = System.nanoTime();
    while (!isEnded && silentNanos <= patience.toNanos()) {
      ThreadUtils.sleepQuietly(Duration.ofNanos(stepNanos));
      boolean isSilent = !isPaused && lastNanos < lookNanos;
      long passedNanos = Math.min(System.nanoTime() - lookNanos, 2 * stepNanos);
      OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
      double share = share(system.getAvailableProcessors(), system.getSystemLoadAverage());
      silentNanos = isSilent ? silentNanos + (long) (passedNanos * share) : 0;
      lookNanos = System.nanoTime();
    }
    if (!isEnded) {
      isOver = true;
      whenOver.run();
    }
  }

  /** The part of the time for which a thread that can run gets a processor. */
  static double share(int processors, double load) {
    return Math.min(1, processors / Math.max(1, load));
  }
}
