package labkit.cluster.internal;

import labkit.cluster.CheckFailedError;

/** Thrown when a real-time test is stopped because server threads are deadlocked. */
public final class DeadlockError extends CheckFailedError {

  DeadlockError(String message) {
    super(message, new StackTraceElement[0]);
  }
}
