package labkit.simulator;

/**
 * A thread's first arrival at a place in the solution's code, where a rerun can stall it.
 *
 * @param number what a script's {@code stall point} line calls it
 * @param place such as {@code Rsm.java:127}
 */
public record StallPoint(int number, Kind kind, String place) {

  /** Extra points have numbers of their own, and saved scripts select a point by its number. */
  public static final int FIRST_EXTRA = 1001;

  /**
   * Likewise for the second thread that a thread starts at one place, as in a loop over the peers.
   * Such a point is {@link Kind#EXTRA}.
   */
  public static final int FIRST_SIBLING = 2001;

  public enum Kind {
    /**
     * Before synchronization, either outside any critical section or in a layer below. Every
     * scenario tries these points. So that none is left to chance, the extra points within submit()
     * and kill(), and the one after start(), are of this kind too, but keep their numbers.
     */
    BASIC,
    /** Numbered with the basic points, but a stall at the thread's next point does as much. */
    REDUNDANT,
    /**
     * Before synchronization inside a critical section, before a call to the network, the Persister
     * or a concurrent collection that is declared as an ordinary one, or at a thread's start.
     */
    EXTRA
  }
}
