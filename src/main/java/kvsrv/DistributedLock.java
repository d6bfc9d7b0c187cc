package kvsrv;

/**
 * A lock that at most one client holds at a time. Objects with the same name refer to the same
 * lock, no matter which client created them. Locks with different names are independent.
 *
 * <p>All of the lock's state lives in the store, and is accessed only through {@code get} and
 * {@code put}. Clients do not crash, so a lock never expires: a client may hold it for as long as
 * it likes.
 *
 * <p>Threading: each lock object is used by one thread at a time.
 */
public interface DistributedLock {

  /** Blocks until this client holds the lock. */
  void acquire();

  /**
   * Releases the lock so that it can be acquired again. If this client does not hold the lock, the
   * call must not take it away from the client that does.
   */
  void release();

  /** Creates locks. The tester passes {@code Lock::new}. */
  @FunctionalInterface
  interface Factory {

    /**
     * Creates a client's handle on a lock, without acquiring the lock.
     *
     * @param store the client's clerk
     * @param name the lock's name, which can be any string
     */
    DistributedLock make(VersionedStore store, String name);
  }
}
