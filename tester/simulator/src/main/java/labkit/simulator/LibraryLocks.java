package labkit.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import labkit.simulator.hooks.JdkInternals;
import org.jspecify.annotations.Nullable;

/**
 * The JVM's monitors in code that is not rewritten, such as that of System.out. The JVM decides
 * when they change hands, so a thread may stop at a place that the seed has not chosen.
 *
 * <p>If a real thread owns the monitor, the whole run waits until it is free, and the stopped
 * thread goes on as if nothing had happened. If a simulated thread owns it, which may have lost its
 * turn in the middle of a printf, the stopped thread can run again after the owner has released the
 * monitor.
 *
 * <p>Threading: only the thread that runs the simulation.
 */
@SuppressWarnings("ReferenceEquality") // a monitor belongs to one object, whatever equals() says
final class LibraryLocks {

  private static final long LOOK_EVERY_NANOS = 50_000;

  /** A monitor that threads want. */
  private static final class Wanted {

    final Object monitor;
    final List<SimulatedThread> stopped = new ArrayList<>(2);

    /**
     * The thread that the JVM has told to try again, until it runs; the JVM tells one at a time.
     */
    @Nullable SimulatedThread next;

    Wanted(Object monitor) {
      this.monitor = monitor;
    }

    /** Waits, in real time, until the JVM has told a stopped thread to try again. */
    SimulatedThread awaitNext() {
      while (true) {
        for (SimulatedThread thread : stopped) {
          if (thread.isFreedByJvm()) {
            stopped.remove(thread);
            return thread;
          }
        }
        LockSupport.parkNanos(LOOK_EVERY_NANOS);
      }
    }
  }

  private final SimulatedThreads threads;
  private final Consumer<SimulatedThread> ready;
  private final List<Wanted> allWanted = new ArrayList<>(1);

  /**
   * @param ready receives the threads that can go on
   */
  LibraryLocks(SimulatedThreads threads, Consumer<SimulatedThread> ready) {
    this.threads = threads;
    this.ready = ready;
  }

  /** Runs a thread until it stops by itself or wants a monitor that a simulated thread owns. */
  void run(SimulatedThread thread) {
    if (!allWanted.isEmpty()) {
      isNotNext(thread);
    }
    do {
      thread.run();
    } while (JdkInternals.isStopped(thread.thread()) && goesOn(thread));
    for (Wanted wanted : allWanted) {
      chooseNext(wanted).ifPresent(ready);
    }
  }

  private void isNotNext(SimulatedThread thread) {
    for (Wanted wanted : allWanted) {
      if (wanted.next == thread) {
        wanted.next = null;
      }
    }
    allWanted.removeIf(wanted -> wanted.next == null && wanted.stopped.isEmpty());
  }

  /**
   * Whether a thread that wants a monitor can go on at once, because no simulated thread owns it.
   */
  private boolean goesOn(SimulatedThread thread) {
    Wanted wanted = wanted(JdkInternals.blockedOn(thread.thread()).orElse(thread));
    wanted.stopped.add(thread);
    Optional<SimulatedThread> next = chooseNext(wanted);
    isNotNext(thread);
    next.filter(chosen -> chosen != thread).ifPresent(ready);
    return next.filter(chosen -> chosen == thread).isPresent();
  }

  private Wanted wanted(Object monitor) {
    for (Wanted wanted : allWanted) {
      if (wanted.monitor == monitor) {
        return wanted;
      }
    }
    Wanted wanted = new Wanted(monitor);
    allWanted.add(wanted);
    return wanted;
  }

  private Optional<SimulatedThread> chooseNext(Wanted wanted) {
    if (wanted.next != null || wanted.stopped.isEmpty() || isOwned(wanted.monitor)) {
      return Optional.empty();
    }
    SimulatedThread next = wanted.awaitNext();
    wanted.next = next;
    return Optional.of(next);
  }

  /** Whether a simulated thread owns the monitor. */
  private boolean isOwned(Object monitor) {
    return threads
        .alive()
        .flatMap(thread -> JdkInternals.monitorsOf(thread.thread()))
        .anyMatch(owned -> owned == monitor);
  }
}
