package labkit.serve;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the bytes of the large requests that are in flight to one replica. A leader resends its
 * snapshot with every heartbeat, so a follower that does not reply would otherwise tie up dozens of
 * copies until their calls time out. A request that finds no room is lost, as on a congested link.
 *
 * <p>Threading: thread-safe.
 */
final class SendWindow {

  /** A single request may be larger, and then has the window to itself. */
  static final int MAX_BYTES = 8 << 20;

  /** Smaller requests, such as votes and heartbeats, are always sent. */
  static final int MIN_LARGE_BYTES = 128 << 10;

  /** Waiting also slows down a sender that would serialize its snapshot again right away. */
  private static final Duration MAX_WAIT = Duration.ofMillis(150);

  private final Semaphore freeBytes = new Semaphore(MAX_BYTES);

  /** Only one request may wait, because it takes as much memory as one in flight. */
  private final Semaphore waitingSlot = new Semaphore(1);

  /** Returns whether the request may be sent. If so, {@link #release} it when the call ends. */
  boolean tryAcquire(int requestBytes) throws InterruptedException {
    if (freeBytes.tryAcquire(cost(requestBytes))) {
      return true;
    }
    if (!waitingSlot.tryAcquire()) {
      return false;
    }
    try {
      return freeBytes.tryAcquire(cost(requestBytes), MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
    } finally {
      waitingSlot.release();
    }
  }

  void release(int requestBytes) {
    freeBytes.release(cost(requestBytes));
  }

  private static int cost(int requestBytes) {
    return requestBytes < MIN_LARGE_BYTES ? 0 : Math.min(requestBytes, MAX_BYTES);
  }
}
