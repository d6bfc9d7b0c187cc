package labkit.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import labkit.simulator.hooks.HappensBeforeHooks;
import org.jspecify.annotations.Nullable;

/**
 * The monitors of the code under test. They replace the JVM's, which change hands at moments that
 * no seed controls. Only monitors in use are stored.
 *
 * <p>Threading: the running thread of the simulation.
 */
@SuppressWarnings("ReferenceEquality") // a monitor belongs to one object, whatever equals() says
final class SimulatedLocks {

  /** The monitor of one object while someone holds it or waits for it. */
  static final class Monitor {

    final Object object;
    @Nullable SimulatedThread owner;
    int entries;
    final List<SimulatedThread> entering = new ArrayList<>(2);
    final List<Waiter> waiting = new ArrayList<>(2);

    Monitor(Object object) {
      this.object = object;
    }

    boolean isUnused() {
      return owner == null && entering.isEmpty() && waiting.isEmpty();
    }
  }

  /** A thread in wait(). */
  static final class Waiter {

    final SimulatedThread thread;
    boolean notified;

    Waiter(SimulatedThread thread) {
      this.thread = thread;
    }
  }

  // A list, not an identity map: there are few, and all have the same identity hash
  // (build/sim.args).
  private final List<Monitor> inUse = new ArrayList<>();
  private final Scheduler scheduler;

  SimulatedLocks(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  void enter(Object object) {
    SimulatedThread me = scheduler.running();
    Monitor monitor = find(object);
    if (monitor == null) {
      monitor = new Monitor(object);
      inUse.add(monitor);
    }
    acquire(monitor, me, 1);
  }

  void exit(Object object) {
    Monitor monitor = ownedByMe(object);
    monitor.entries--;
    if (monitor.entries == 0) {
      release(monitor);
    }
  }

  boolean isHeldByMe(Object object) {
    Monitor monitor = find(object);
    return monitor != null && monitor.owner == scheduler.running();
  }

  /**
   * @param nanos zero: forever
   */
  void await(Object object, long nanos) throws InterruptedException {
    Monitor monitor = ownedByMe(object);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    SimulatedThread me = scheduler.running();
    Waiter waiter = new Waiter(me);
    monitor.waiting.add(waiter);
    int entries = monitor.entries;
    release(monitor);
    boolean interrupted = park(waiter, nanos);
    monitor.waiting.remove(waiter);
    if (!inUse.contains(monitor)) {
      inUse.add(monitor);
    }
    acquire(monitor, me, entries);
    if (interrupted && !waiter.notified) {
      throw new InterruptedException();
    }
    if (interrupted) {
      me.thread().interrupt();
    }
  }

  private boolean park(Waiter waiter, long nanos) {
    long deadline = scheduler.readClock() + nanos;
    while (!waiter.notified) {
      if (Thread.interrupted()) {
        return true;
      }
      if (nanos == 0) {
        LockSupport.park(waiter);
      } else if (scheduler.readClock() < deadline) {
        LockSupport.parkNanos(waiter, deadline - scheduler.readClock());
      } else {
        return false;
      }
    }
    return Thread.interrupted();
  }

  /** Wakes one of the waiting threads, which the seed chooses: Java promises no order. */
  void signal(Object object) {
    List<Waiter> candidates = candidates(object);
    int count = candidates.size();
    if (count > 0) {
      wake(candidates.get(Simulation.choose(ChoiceKind.WAKE, 0, random -> random.nextInt(count))));
    }
  }

  void signalAll(Object object) {
    candidates(object).forEach(SimulatedLocks::wake);
  }

  private List<Waiter> candidates(Object object) {
    return ownedByMe(object).waiting.stream().filter(waiter -> !waiter.notified).toList();
  }

  private static void wake(Waiter waiter) {
    waiter.notified = true;
    LockSupport.unpark(waiter.thread.thread());
  }

  private void acquire(Monitor monitor, SimulatedThread me, int entries) {
    if (monitor.owner != null && monitor.owner != me) {
      boolean interrupted = false;
      monitor.entering.add(me);
      while (monitor.owner != null) {
        LockSupport.park(monitor);
        interrupted |= Thread.interrupted(); // monitorenter cannot be interrupted
      }
      monitor.entering.remove(me);
      if (interrupted) {
        me.thread().interrupt();
      }
    }
    if (monitor.owner == null) {
      monitor.owner = me;
      me.held.add(monitor.object);
      HappensBeforeHooks.acquire(monitor.object);
    }
    monitor.entries += entries;
  }

  /** Wakes all threads that want the monitor: the schedule decides which one gets it. */
  private void release(Monitor monitor) {
    SimulatedThread owner = monitor.owner;
    monitor.owner = null;
    monitor.entries = 0;
    if (owner != null) {
      owner.held.remove(monitor.object);
      HappensBeforeHooks.release(monitor.object);
    }
    // No lambda: to link one, the JVM enters monitors.
    for (SimulatedThread thread : monitor.entering) {
      LockSupport.unpark(thread.thread());
    }
    if (monitor.isUnused()) {
      inUse.remove(monitor);
    }
  }

  private Monitor ownedByMe(Object object) {
    Monitor monitor = find(object);
    if (monitor == null || monitor.owner != scheduler.running()) {
      throw new IllegalMonitorStateException("current thread is not owner");
    }
    return monitor;
  }

  private @Nullable Monitor find(Object object) {
    for (int i = inUse.size() - 1; i >= 0; i--) {
      if (inUse.get(i).object == object) {
        return inUse.get(i);
      }
    }
    return null;
  }
}
