package labkit.cluster.environment;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import labkit.events.Plurals;
import labkit.simulator.CommonPoolBlocking;
import labkit.usercode.UserCode;

/**
 * Explains a real-time failure by noticing that the common pool is starved: tasks are queued while
 * all of its threads are blocked in the user's code.
 */
public final class CommonPoolWatch implements AutoCloseable {

  /** Starvation counts only if two consecutive samples show it. */
  private static final Duration PERIOD = Duration.ofMillis(50);

  private final ForkJoinPool pool;
  private final Thread thread;
  private volatile Optional<String> note = Optional.empty();

  public CommonPoolWatch(ForkJoinPool pool) {
    this.pool = pool;
    thread = Thread.ofPlatform().daemon().name("common-pool-watch").start(this::watch);
  }

  /** Describes the first starvation; empty if there has been none. */
  public Optional<String> note() {
    return note;
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  /** Ends when interrupted, or once there is a note. */
  private void watch() {
    boolean wasStarved = false;
    try {
      while (note.isEmpty()) {
        Thread.sleep(PERIOD);
        Optional<String> found = describeStarvation();
        if (wasStarved) {
          note = found;
        }
        wasStarved = found.isPresent();
      }
    } catch (InterruptedException _) {
      // The test is over.
    }
  }

  private Optional<String> describeStarvation() {
    if (pool.getQueuedSubmissionCount() + pool.getQueuedTaskCount() == 0) {
      return Optional.empty();
    }
    List<Optional<String>> lines =
        AllThreads.stream()
            .filter(
                it -> it instanceof ForkJoinWorkerThread worker && pool.equals(worker.getPool()))
            .map(CommonPoolWatch::blockedAt)
            .toList();
    if (lines.isEmpty() || lines.contains(Optional.<String>empty())) {
      return Optional.empty();
    }
    return lines
        .getFirst()
        .map(line ->
            ("note: the common pool was starved: a task blocked at %s while others waited for the"
                    + " pool's %s, which all servers share; %s")
                .formatted(
                    line, Plurals.of(lines.size(), "thread", "threads"), CommonPoolBlocking.FIX));
  }

  /** Ignores a wait for a lock, for which the lock's holder is to blame. */
  private static Optional<String> blockedAt(Thread worker) {
    Thread.State state = worker.getState();
    boolean isWaiting = state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    return isWaiting && LockWaits.holderFor(worker).isEmpty()
        ? UserCode.innermostLine(worker.getStackTrace())
        : Optional.empty();
  }
}
