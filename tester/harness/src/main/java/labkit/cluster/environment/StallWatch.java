package labkit.cluster.environment;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Distinguishes a busy machine from a bug, by measuring how late its own short sleeps end.
 *
 * <p>A late platform thread means that the machine stalled or the garbage collector paused. If only
 * the virtual thread is late, all carrier threads were busy with code that never blocks.
 */
public final class StallWatch implements AutoCloseable {

  /** Shorter stalls of the machine rarely matter, because election timeouts are longer. */
  private static final int LONG_STALL_MS = 100;

  /** Shorter stalls of virtual threads are normal while code is loaded and compiled. */
  private static final int LONG_CARRIER_STALL_MS = 1_000;

  private final Sleeper onPlatformThread =
      new Sleeper(Thread.ofPlatform().daemon().name("stall-watch"));
  private final Sleeper onVirtualThread = new Sleeper(Thread.ofVirtual().name("stall-watch"));

  public List<String> notes() {
    long machineMs = onPlatformThread.longestStallMs();
    long carriersMs = onVirtualThread.longestStallMs();
    List<String> notes = new ArrayList<>();
    if (machineMs >= LONG_STALL_MS) {
      notes.add("note: this machine stalled for %d ms during the test".formatted(machineMs));
    }
    if (carriersMs >= machineMs + LONG_CARRIER_STALL_MS) {
      notes.add(
          ("note: virtual threads waited up to %d ms for a CPU; do you have a loop that"
                  + " never blocks?")
              .formatted(carriersMs));
    }
    return notes;
  }

  @Override
  public void close() {
    onPlatformThread.thread.interrupt();
    onVirtualThread.thread.interrupt();
  }

  /** A thread that sleeps repeatedly and remembers its worst oversleep. */
  private static final class Sleeper {

    private static final Duration SLEEP_TIME = Duration.ofMillis(10);

    // Guarded by this.
    private long asleepSince = System.nanoTime();
    private long longestNanos;

    private final Thread thread;

    Sleeper(Thread.Builder builder) {
      thread = builder.start(this::sleepLoop);
    }

    synchronized long longestStallMs() {
      return Duration.ofNanos(longestStallNanos()).toMillis();
    }

    /** Includes the current sleep, which may still be stalled. */
    private long longestStallNanos() {
      return Math.max(longestNanos, System.nanoTime() - asleepSince - SLEEP_TIME.toNanos());
    }

    private synchronized void recordWakeUp() {
      longestNanos = longestStallNanos();
      asleepSince = System.nanoTime();
    }

    private void sleepLoop() {
      try {
        while (true) {
          Thread.sleep(SLEEP_TIME);
          recordWakeUp();
        }
      } catch (InterruptedException _) {
        // The test is over.
      }
    }
  }
}
