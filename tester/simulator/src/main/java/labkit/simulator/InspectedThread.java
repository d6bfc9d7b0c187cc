package labkit.simulator;

import java.util.Optional;
import java.util.function.IntFunction;
import labkit.events.ThreadPosition;
import labkit.simulator.hooks.ThreadDescriptor;
import org.jspecify.annotations.Nullable;

/** What an {@link Inspection} may know about a simulated thread. Only {@link #wake} affects it. */
public interface InspectedThread extends ThreadDescriptor {

  /** False once the thread has ended or its machine has crashed. */
  boolean isAlive();

  /** Whether the thread is blocked on something other than a lock. */
  boolean isWaitingForResult();

  /** Empty unless the thread {@linkplain #isWaitingForResult is waiting} in a solution's code. */
  Optional<ThreadPosition> waitingPosition();

  /** The monitor, lock or other object that blocks the thread, if any. */
  @Nullable Object blocker();

  /** When the thread last stopped running, counted from the start of the run. */
  long idleSinceNanos();

  StackTraceElement[] stackTrace();

  /** False for a sleep, and for a wait inside a queue or a future, which hides spurious wakeups. */
  boolean canWake();

  /** Causes a spurious wakeup. Call this on another simulated thread. */
  void wake() throws InterruptedException;

  /** The inspector's own state for this thread, which is created on first use. */
  <T> T attachment(Class<T> type, IntFunction<T> fromThreadNumber);
}
