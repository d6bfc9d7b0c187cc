package labkit.cluster.environment;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which threads may act on a test's cluster. When a test is rerun to inject a fault where
 * an invariant broke, the injector takes over, and the test's threads stop at their next action.
 *
 * <p>Threading: any thread.
 */
public final class ClusterControl {

  /** Unwinds a test thread that has lost control of the cluster. */
  public static final class LostError extends Error {

    private LostError() {
      super(
          "the test was stopped early, so that a fault could be injected where an invariant broke",
          /* cause= */ null,
          /* enableSuppression= */ false,
          /* writableStackTrace= */ false);
    }
  }

  private final Set<Thread> controllingThreads = ConcurrentHashMap.newKeySet();
  private volatile boolean isTakenOver;

  /** Restricts control to the threads that have called this method. */
  public void takeOver() {
    controllingThreads.add(Thread.currentThread());
    isTakenOver = true;
  }

  public boolean isTakenOver() {
    return isTakenOver;
  }

  public boolean isHeldByCurrentThread() {
    return !isTakenOver || controllingThreads.contains(Thread.currentThread());
  }

  public void checkHeld() {
    if (!isHeldByCurrentThread()) {
      throw new LostError();
    }
  }
}
