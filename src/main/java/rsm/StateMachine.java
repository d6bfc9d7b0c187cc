package rsm;

/**
 * The service being replicated, such as a key/value server or a counter.
 *
 * <p>Every replica executes the same operations in the same order, and all replicas must stay
 * identical. Each method must therefore be deterministic, both in its result and in the state that
 * it leaves behind. It must not depend on a clock, random numbers or the iteration order of a hash
 * table.
 *
 * <p>Threading: these methods are called by one thread at a time. The {@link Rsm} constructor may
 * call {@link #restore}. All later calls come from the <i>reader thread</i>, which receives
 * committed operations from Raft. (Only the optional Lab 6 relaxes this, for reads.)
 */
public interface StateMachine {

  /**
   * Executes one committed operation and returns its result (4A).
   *
   * @param req the request that the service passed to {@link RsmPeer#submit}
   * @return the result, which is passed to the {@code submit} call that is waiting for it, or
   *     discarded if this replica has no such call
   */
  Object doOp(Object req);

  /** Serializes the entire state in a form that {@link #restore} can read (4C). */
  byte[] snapshot();

  /** Replaces the entire state with a {@link #snapshot} taken on this replica or another one. */
  void restore(byte[] snapshot);
}
