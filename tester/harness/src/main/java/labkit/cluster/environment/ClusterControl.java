package labkit.cluster.environment;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which threads of a test may act on its cluster: those of its plan, until an attack takes
 * over. Then each thread of the plan ends at its next action.
 *
 * <p>Threading: any thread.
 */
public final class ClusterControl {

  public static final class LostError extends Error {

    private static final long serialVersionUID = 1;

    private LostError() {
      super("targeted fault injection has taken over this test", null, false, false);
    }
  }

  private final Set<Thread> attackers = ConcurrentHashMap.newKeySet();
  private volatile boolean isTaken;

  /** From now on only the calling thread acts, and others that call this method. */
  public void take() {
    attackers.add(Thread.currentThread());
    isTaken = true;
  }

  public boolean isTaken() {
    return isTaken;
  }

  public boolean isMine() {
    return !isTaken || attackers.contains(Thread.currentThread());
  }

  /** Ends the calling thread, which belongs to the plan, if an attack has taken over. */
  public void check() {
    if (!isMine()) {
      throw new LostError();
    }
  }
}
