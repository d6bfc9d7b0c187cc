package labkit.simulator.hooks;

/**
 * The vector clock of something that threads release and acquire, such as a lock or a volatile
 * field.
 */
public final class SyncObject {

  /** The value of {@link #slot} before the first release, and after concurrent releases. */
  static final int NO_SINGLE_SLOT = -1;

  int[] clock = VectorClock.EMPTY;

  /**
   * The clock index and logical time of the thread that released last. A thread that has seen that
   * release has seen the whole clock, and can skip merging it.
   */
  int slot = NO_SINGLE_SLOT;

  int time;

  boolean isUnreleased() {
    return slot == NO_SINGLE_SLOT && clock.length == 0;
  }
}
