package labkit.cluster;

/** Thrown when a test in real time is ended because threads of servers wait for ever. */
public final class DeadlockError extends CheckFailedError {

  DeadlockError(String message) {
    super(message, new StackTraceElement[0]);
  }
}
