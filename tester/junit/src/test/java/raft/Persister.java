package raft;

/** A user's class that happens to have the name of one of the kit's. */
public final class Persister {

  private volatile int saves;

  @SuppressWarnings("NonAtomicVolatileUpdate") // the bug that a sample looks for
  public void save() {
    saves++;
  }

  public int saves() {
    return saves;
  }
}
