package labkit.simulator.hooks;

/** The vector clock of what threads release and acquire, such as a lock or a volatile field. */
public final class SyncObject {

  /** The value of {@link #slot} before the first release, and after concurrent releases. */
  static final int NO_SINGLE_SLOT = -1;

  int[] clock = VectorClock.EMPTY;

  /** The last releaser's index in {@link #clock}. */
  int slot = NO_SINGLE_SLOT;

  /** The last releaser's logical time. A thread that has seen it can skip merging the clock. */
  int time;

  boolean isUnreleased() {
    return slot == NO_SINGLE_SLOT && clock.length == 0;
  }
}
