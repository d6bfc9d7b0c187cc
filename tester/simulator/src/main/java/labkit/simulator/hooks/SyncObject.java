package labkit.simulator.hooks;

/**
 * A source of happens-before edges: a lock that one thread releases and another acquires, a
 * volatile field that one writes and another reads. It stores what the releasing threads knew.
 */
public final class SyncObject {

  /** The slot if several threads have released it. */
  static final int OF_MANY = -1;

  int[] times = VectorClock.NOTHING;

  /** A thread that knows this slot up to this time knows all that is stored here. */
  int slot = OF_MANY;

  int time;

  /** Whether nobody has released it yet. */
  boolean isFresh() {
    return slot == OF_MANY && times.length == 0;
  }
}
