package labkit.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import labkit.simulator.hooks.JdkInternals;
import org.jspecify.annotations.Nullable;

/**
 * Handles real JVM monitors in code that is not rewritten, such as System.out's. The JVM decides
 * when they change hands, so a thread can block at a point that the seed did not choose.
 *
 * <p>If a real (unsimulated) thread owns the monitor, the whole run waits for it, and the blocked
 * thread continues as if nothing had happened. If the owner is a simulated thread, perhaps
 * preempted inside printf, the blocked thread becomes runnable once the owner releases the monitor.
 *
 * <p>Threading: used only on the scheduler's thread.
 */
@SuppressWarnings("ReferenceEquality") // monitors go by identity
final class JvmMonitors {

  private static final long POLL_NANOS = 50_000;

  private static final class Contention {

    final Object monitor;
    final List<SimulatedThread> blocked = new ArrayList<>(2);

    /** The thread that the JVM has unblocked but that has not run yet. There is at most one. */
    @Nullable SimulatedThread successor;

    Contention(Object monitor) {
      this.monitor = monitor;
    }

    /** Waits in real time until the JVM unblocks one of the threads. */
    SimulatedThread awaitSuccessor() {
      while (true) {
        for (SimulatedThread thread : blocked) {
          if (thread.consumeUnblocked()) {
            blocked.remove(thread);
            return thread;
          }
        }
        LockSupport.parkNanos(POLL_NANOS);
      }
    }
  }

  private final SimulatedThreads threads;
  private final Consumer<SimulatedThread> onRunnable;
  private final ArrayList<Contention> contended = new ArrayList<>(1);

  JvmMonitors(SimulatedThreads threads, Consumer<SimulatedThread> onRunnable) {
    this.threads = threads;
    this.onRunnable = onRunnable;
  }

  /** Runs a thread until it yields, or blocks on a monitor that a simulated thread owns. */
  void run(SimulatedThread thread) {
    if (!contended.isEmpty()) {
      clearSuccessor(thread);
    }
    do {
      thread.run();
    } while (JdkInternals.isBlockedOnMonitor(thread.thread()) && awaitUnblocked(thread));
    for (int i = 0; i < contended.size(); i++) { // no iterator on every context switch
      awaitSuccessorIfPossible(contended.get(i)).ifPresent(onRunnable);
    }
  }

  private void clearSuccessor(SimulatedThread thread) {
    for (Contention contention : contended) {
      if (contention.successor == thread) {
        contention.successor = null;
      }
    }
    contended.removeIf(contention -> contention.successor == null && contention.blocked.isEmpty());
  }

  /**
   * Waits for the monitor to be released, unless a simulated thread owns it. Returns whether the
   * JVM then unblocked this thread, rather than another one.
   */
  private boolean awaitUnblocked(SimulatedThread thread) {
    // If the JVM has already unblocked the thread, the monitor is unknown, so key by the thread.
    Contention contention = contentionFor(JdkInternals.blockedOn(thread.thread()).orElse(thread));
    contention.blocked.add(thread);
    Optional<SimulatedThread> next = awaitSuccessorIfPossible(contention);
    clearSuccessor(thread);
    next.filter(chosen -> chosen != thread).ifPresent(onRunnable);
    return next.filter(chosen -> chosen == thread).isPresent();
  }

  private Contention contentionFor(Object monitor) {
    for (Contention contention : contended) {
      if (contention.monitor == monitor) {
        return contention;
      }
    }
    Contention contention = new Contention(monitor);
    contended.add(contention);
    return contention;
  }

  /**
   * Waits for the JVM to unblock a thread. Returns empty at once if it already has, if none is
   * blocked, or if a simulated thread owns the monitor.
   */
  private Optional<SimulatedThread> awaitSuccessorIfPossible(Contention contention) {
    if (contention.successor != null
        || contention.blocked.isEmpty()
        || isOwnedBySimulatedThread(contention.monitor)) {
      return Optional.empty();
    }
    SimulatedThread next = contention.awaitSuccessor();
    contention.successor = next;
    return Optional.of(next);
  }

  private boolean isOwnedBySimulatedThread(Object monitor) {
    return threads
        .alive()
        .flatMap(thread -> JdkInternals.monitorsOf(thread.thread()))
        .anyMatch(owned -> owned == monitor);
  }
}
