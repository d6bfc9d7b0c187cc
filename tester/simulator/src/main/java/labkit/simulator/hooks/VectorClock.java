package labkit.simulator.hooks;

import java.util.Arrays;

/**
 * Vector clocks: for each slot the latest time that the owner knows; zero beyond the end of the
 * array. The arrays are never changed, so that threads that know the same can share one.
 */
final class VectorClock {

  static final int[] NOTHING = {};

  private VectorClock() {}

  /** The time that is known of a slot. */
  static int at(int[] times, int slot) {
    return slot < times.length ? times[slot] : 0;
  }

  /**
   * Merges two clocks, and advances one slot to at least the given time.
   *
   * @param slot none if it is negative
   */
  static int[] joined(int[] one, int[] other, int slot, int time) {
    int[] longer = one.length >= other.length ? one : other;
    int[] shorter = one.length >= other.length ? other : one;
    int[] both = Arrays.copyOf(longer, Math.max(longer.length, slot + 1));
    for (int i = 0; i < shorter.length; i++) {
      if (shorter[i] > both[i]) {
        both[i] = shorter[i];
      }
    }
    if (slot >= 0 && time > both[slot]) {
      both[slot] = time;
    }
    return both;
  }
}
