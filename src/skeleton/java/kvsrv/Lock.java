package kvsrv;

/**
 * A distributed lock built on the key/value server. {@link DistributedLock} specifies each method.
 */
public final class Lock implements DistributedLock {

  private final VersionedStore store;
  private final String name;

  // Your data here (2B).

  /** See {@link DistributedLock.Factory#make}. */
  public Lock(VersionedStore store, String name) {
    this.store = store;
    this.name = name;
    // Your code here, if desired.
  }

  @Override
  public void acquire() {
    // Your code here (2B).
  }

  @Override
  public void release() {
    // Your code here (2B).
  }
}
