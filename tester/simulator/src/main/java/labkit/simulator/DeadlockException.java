package labkit.simulator;

/** No thread can go on, and no timer is pending that could wake one. */
public final class DeadlockException extends RuntimeException {

  private static final long serialVersionUID = 1;

  DeadlockException() {
    super("deadlock: every thread is blocked, and no timeout is pending");
  }
}
