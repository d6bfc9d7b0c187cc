package labkit.workers;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;
import org.apache.commons.lang3.ThreadUtils;

/**
 * Detects that a worker process has stopped sending keep-alives because its whole JVM is frozen. If
 * only a test hangs, the worker itself reports that. Thread-safe.
 */
final class KeepAliveWatchdog {

  private static final int CHECKS_PER_TIMEOUT = 20;

  final Duration timeout;
  private final Runnable onTimeout;
  private volatile long lastMessageNanos = System.nanoTime();
  volatile boolean hasTimedOut;
  private volatile boolean isStopped;
  private volatile boolean isPaused = true;

  /** Starts out paused; call {@link #resume}. */
  KeepAliveWatchdog(Duration timeout, Runnable onTimeout) {
    this.timeout = timeout;
    this.onTimeout = onTimeout;
    Thread.ofPlatform().daemon().name("silence-watch").start(this::watch);
  }

  /** Restarts the timeout. Call it whenever the worker sends anything. */
  void reset() {
    lastMessageNanos = System.nanoTime();
  }

  /** Stops counting while the worker is idle, because nobody reads its messages then. */
  void pause() {
    isPaused = true;
  }

  void resume() {
    isPaused = false;
  }

  void stop() {
    isStopped = true;
  }

  // Oversleeping means that the machine was suspended, so that time does not count. On a busy
  // machine the worker may just be waiting for a core, so only part of the time counts.
  private void watch() {
    long stepNanos = timeout.dividedBy(CHECKS_PER_TIMEOUT).toNanos();
    long silentNanos = 0;
    long lastCheckNanos = System.nanoTime();
    while (!isStopped && silentNanos <= timeout.toNanos()) {
      ThreadUtils.sleepQuietly(Duration.ofNanos(stepNanos));
      boolean isSilent = !isPaused && lastMessageNanos < lastCheckNanos;
      long elapsedNanos = Math.min(System.nanoTime() - lastCheckNanos, 2 * stepNanos);
      OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
      double share = cpuShare(system.getAvailableProcessors(), system.getSystemLoadAverage());
      silentNanos = isSilent ? silentNanos + (long) (elapsedNanos * share) : 0;
      lastCheckNanos = System.nanoTime();
    }
    if (!isStopped) {
      hasTimedOut = true;
      onTimeout.run();
    }
  }

  /** The fraction of the time that a runnable thread gets a core. */
  static double cpuShare(int processors, double loadAverage) {
    return Math.min(1, processors / Math.max(1, loadAverage));
  }
}
