package labkit.simulator;

/** Every thread is blocked, and no pending timer could wake one. */
public final class DeadlockException extends RuntimeException {

  DeadlockException() {
    super("deadlock: every thread is blocked, and no timeout is pending");
  }
}
