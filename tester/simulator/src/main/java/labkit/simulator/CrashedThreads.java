package labkit.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps a crash from stranding a lock that servers share, such as a logger's. Real servers would
 * each have their own. A crashed host's thread therefore runs on for as long as a live thread waits
 * for it, and at no other time.
 *
 * <p>Threading: used by the scheduler and the running simulated thread, which never run at once.
 */
final class CrashedThreads {

  private final Scheduler scheduler;

  /** Runnable threads that hold a lock or are next in line for one, but that nobody waits for. */
  private final List<SimulatedThread> frozen = new ArrayList<>();

  CrashedThreads(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Stops a crashed host's runnable thread unless it is awaited, and returns whether it did. */
  boolean tryFreeze(SimulatedThread crashed) {
    if (crashed.heldLocks.isEmpty() && !isQueued(crashed)) {
      return true;
    }
    if (scheduler.threads.alive().anyMatch(live -> waitsFor(live, crashed))) {
      return false;
    }
    frozen.add(crashed);
    return true;
  }

  /** Wakes the threads that this one, which has just stopped running, now waits for. */
  void wakeFor(SimulatedThread thread) {
    if (frozen.isEmpty() || !(isQueued(thread) || thread.blockingMonitor() != null)) {
      return;
    }
    List<SimulatedThread> awaited = frozen.stream().filter(it -> waitsFor(thread, it)).toList();
    if (thread.isAlive()) {
      frozen.removeAll(awaited);
      awaited.forEach(scheduler.queue::add);
    }
  }

  /** A latch does not count: every delayed message waits on the network's. */
  private static boolean isQueued(SimulatedThread thread) {
    Object blocker = LockSupport.getBlocker(thread.thread());
    return blocker != null && blocker.getClass().getNestHost() == ReentrantLock.class;
  }

  @SuppressWarnings("ReferenceEquality") // threads and locks go by identity
  private static boolean waitsFor(SimulatedThread waiter, SimulatedThread other) {
    SimulatedMonitors.Monitor monitor = waiter.blockingMonitor();
    if (monitor != null) {
      return monitor.owner == other;
    }
    // A ReentrantLock wakes only the first thread in its queue.
    return isQueued(waiter)
        && (waiter.blockingLockOwner() == other.thread()
            || LockSupport.getBlocker(waiter.thread()) == LockSupport.getBlocker(other.thread()));
  }
}
