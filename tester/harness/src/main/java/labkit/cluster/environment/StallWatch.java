package labkit.cluster.environment;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Distinguishes a busy computer from a bug: it measures how late its own short sleeps end.
 *
 * <p>A late platform thread means that the computer stalled, or that the garbage collector stopped
 * all threads. A late virtual thread while platform threads are on time means that all carrier
 * threads were busy: code that loops without ever blocking.
 */
public final class StallWatch implements AutoCloseable {

  /** Shorter stalls cannot be the cause of a failure: election timeouts are longer. */
  private static final int LONG_STALL_MS = 100;

  /** Shorter stalls are normal while code is loaded and compiled. */
  private static final int CARRIERS_BUSY_MS = 1_000;

  private final Sleeper onPlatformThread =
      new Sleeper(Thread.ofPlatform().daemon().name("stall-watch"));
  private final Sleeper onVirtualThread = new Sleeper(Thread.ofVirtual().name("stall-watch"));

  public List<String> notes() {
    long computerMs = onPlatformThread.longestStallMs();
    long carriersMs = onVirtualThread.longestStallMs();
    List<String> notes = new ArrayList<>();
    if (computerMs >= LONG_STALL_MS) {
      notes.add("note: this machine stalled for %d ms during the test".formatted(computerMs));
    }
    if (carriersMs >= computerMs + CARRIERS_BUSY_MS) {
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

  /** A thread that sleeps again and again, and remembers how late it woke up at worst. */
  private static final class Sleeper {

    private static final Duration NAP = Duration.ofMillis(10);

    // Guarded by this.
    private long asleepSince = System.nanoTime();
    private long longestNanos;

    private final Thread thread;

    Sleeper(Thread.Builder builder) {
      thread = builder.start(this::sleepAgainAndAgain);
    }

    synchronized long longestStallMs() {
      longestNanos = Math.max(longestNanos, System.nanoTime() - asleepSince - NAP.toNanos());
      return Duration.ofNanos(longestNanos).toMillis();
    }

    private synchronized void wakeUp() {
      longestStallMs();
      asleepSince = System.nanoTime();
    }

    /** Ends when interrupted. */
    private void sleepAgainAndAgain() {
      try {
        while (true) {
          Thread.sleep(NAP);
          wakeUp();
        }
      } catch (InterruptedException _) {
        // The test is over.
      }
    }
  }
}
