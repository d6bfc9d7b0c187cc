package labkit.simulator.hooks;

/**
 * The vector clock of something that threads release and acquire, such as a lock or a volatile
 * field.
 */
public final class SyncObject {

  /** Marks a clock that merges concurrent releases. */
  static final int NO_SINGLE_SLOT = -1;

  int[] clock = VectorClock.EMPTY;

  /** The latest release. A thread that has seen this slot at this time has seen the whole clock. */
  int slot = NO_SINGLE_SLOT;

  int time;

  boolean isUnreleased() {
    return slot == NO_SINGLE_SLOT && clock.length == 0;
  }
}
