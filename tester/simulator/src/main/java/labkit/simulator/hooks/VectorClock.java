package labkit.simulator.hooks;

import java.util.Arrays;

/**
 * Operations on vector clocks, which are arrays of times indexed by slot (one per thread); missing
 * entries are zero. The arrays are never modified, so threads with equal clocks can share one.
 */
final class VectorClock {

  static final int[] EMPTY = {};

  private VectorClock() {}

  static int at(int[] clock, int slot) {
    return slot < clock.length ? clock[slot] : 0;
  }

  /** The element-wise maximum, with {@code slot} (-1 for none) raised to at least {@code time}. */
  static int[] join(int[] one, int[] other, int slot, int time) {
    int[] longer = one.length >= other.length ? one : other;
    int[] shorter = one.length >= other.length ? other : one;
    int[] joined = Arrays.copyOf(longer, Math.max(longer.length, slot + 1));
    for (int i = 0; i < shorter.length; i++) {
      if (shorter[i] > joined[i]) {
        joined[i] = shorter[i];
      }
    }
    if (slot >= 0 && time > joined[slot]) {
      joined[slot] = time;
    }
    return joined;
  }
}
