package labkit.simulator;

/**
 * Recognizes whether a thread polls in a loop instead of waiting. Virtual time must pass while it
 * does, or its condition might never come true.
 *
 * <p>Only what the thread does itself counts, not time in which it could not run (its host paused,
 * its disk was slow, others worked). A loop that looks at nothing that another thread could change
 * is a computation, however long, and takes the time of its iterations.
 */
final class PollingDetector {

  /** Time step while every runnable thread is only polling. */
  static final long STEP_NANOS = 50_000;

  /** The same if all of them are in busy loops: with small steps a run would take minutes. */
  static final long BUSY_LOOP_STEP_NANOS = 5_000_000;

  /** Iterations after which a thread yields; its loop may just be a long one. */
  private static final int ROUNDS_UNTIL_YIELD = 1000;

  /** Iterations of polling after which a thread is most likely waiting for another one. */
  private static final int ROUNDS_UNTIL_POLLING = 10_000;

  private static final int ROUNDS_OF_POLLING = 100;

  /** A thread that polls looks at shared state at least once in so many iterations. */
  private static final int ROUNDS_PER_LOOK = 20;

  /** A thread that has polled for so long must be in a busy loop. */
  private static final long ASKING_NANOS = 100_000_000;

  /** So must one that has only computed for so long: it waits for a field that is not volatile. */
  private static final long COMPUTING_NANOS = 500_000_000;

  private int rounds;
  private int looks;
  private boolean isLoop;
  private int askingRounds;
  private long askingNanos;
  private long computingNanos;
  private long gaveWayAtNanos;
  private boolean isPolling;

  /** The thread has waited for something. */
  void hasWaited(long nowNanos) {
    rounds = 0;
    looks = 0;
    askingRounds = 0;
    askingNanos = 0;
    computingNanos = 0;
    gaveWayAtNanos = nowNanos;
    isPolling = false;
  }

  /** It looks at what another thread may have changed, or at the clock. */
  void readsSharedState() {
    looks++;
  }

  /** It has completed an iteration of a loop; returns whether it must yield. */
  boolean hasLooped() {
    rounds++;
    if (rounds % (isPolling ? ROUNDS_OF_POLLING : ROUNDS_UNTIL_YIELD) != 0) {
      return false;
    }
    isLoop = true;
    return true;
  }

  /** It yields without having waited: after many iterations of a loop, or of its own accord. */
  void hasYielded(long nowNanos) {
    boolean asks = !isLoop || (long) looks * ROUNDS_PER_LOOK >= rounds;
    if (asks) {
      askingNanos += Math.min(STEP_NANOS, nowNanos - gaveWayAtNanos);
      askingRounds += isLoop ? rounds : ROUNDS_UNTIL_POLLING;
      isPolling = askingRounds >= ROUNDS_UNTIL_POLLING || isInBusyLoop();
    } else {
      computingNanos += (long) rounds * OperationCosts.BACK_EDGE_NANOS;
      isPolling = isInBusyLoop();
    }
    isLoop = false;
    rounds = 0;
    looks = 0;
    gaveWayAtNanos = nowNanos;
  }

  /** Whether it only polls. */
  boolean isPolling() {
    return isPolling;
  }

  /** Whether it has looped for so long without waiting that it must be in a busy loop. */
  boolean isInBusyLoop() {
    return askingNanos > ASKING_NANOS || computingNanos > COMPUTING_NANOS;
  }
}
