package labkit.simulator;

/** Every thread is blocked, and no pending timer could wake one. */
public final class DeadlockException extends RuntimeException {

  private static final long serialVersionUID = 1;

  DeadlockException() {
    super("deadlock: every thread is blocked, and no timeout is pending");
  }
}
