package labkit.simulator;

import java.util.Random;
import java.util.Set;
import labkit.simulator.hooks.JdkInternals;
import org.jspecify.annotations.Nullable;

/**
 * Runs the threads of one simulation, one at a time, on the thread that calls {@link #run}. When
 * none can go on, virtual time jumps to the next timer.
 */
final class Scheduler {

  final ScheduleParameters parameters;

  /** The typical latency of a message. */
  long messageNanos;

  final Set<Fault> faults;

  /** While this is above 0, no new pause, slow write or one-way cut begins. */
  int faultSuspensions;

  final Choices choices;
  final RunLog log;
  final SimulatedThreads threads = new SimulatedThreads();
  final FindingCollector findings = new FindingCollector(this);
  final Timers timers = new Timers(this);

  /** The runnable threads. */
  final RunQueue queue;

  /** Makes the choices while no thread runs. */
  private final Chooser nobody =
      new Chooser(0) {
        @Override
        public String nameForUsers() {
          return "simulation";
        }
      };

  private final LibraryLocks libraryMonitors;
  private long takenNanos;

  // Read by the watchdog.
  private volatile @Nullable SimulatedThread running;

  Scheduler(long seed, SimulationOptions options, RunLog log) {
    this.log = log;
    parameters = ScheduleParameters.of(seed, options.faultProfile());
    messageNanos = parameters.messageNanos();
    faults = Fault.of(options.faults(), parameters);
    choices = new Choices(seed, options.allowed(), options.recorder(), timers);
    queue = new RunQueue(choices, parameters, timers);
    libraryMonitors = new LibraryLocks(threads, queue::add);
    JdkInternals.seedRandomness(new Random(seed));
    JdkInternals.resetNames();
    JdkInternals.wakeBy(timers);
  }

  /**
   * Runs all threads until the first one ends.
   *
   * @return false if it cannot end, because no thread can ever go on
   */
  boolean run(Thread first) {
    while (first.getState() != Thread.State.TERMINATED) {
      Simulation.HALT.awaitIfAsked();
      timers.runDue();
      if (!queue.isEmpty()) {
        resumeNext();
      } else if (timers.jump()) {
        findings.look();
      } else {
        return false;
      }
    }
    return true;
  }

  private void resumeNext() {
    if (queue.hasOnlyPolling()) {
      timers.pass(
          queue.hasOnlyBusyLoops()
              ? PollingDetector.BUSY_LOOP_STEP_NANOS
              : PollingDetector.STEP_NANOS);
      timers.runDue();
      findings.look();
    }
    SimulatedThread thread = queue.next();
    if (thread.host != null && thread.host.holds(thread)) {
      return;
    }
    if (thread.polling.isInBusyLoop()) {
      findings.busyLoop(thread);
    }
    timers.advance(OperationCosts.SWITCH_NANOS);
    log.resumed(thread.number(), thread, timers.nowNanos());
    running = thread;
    libraryMonitors.run(thread);
    running = null;
  }

  /** The thread that runs now. */
  SimulatedThread running() {
    SimulatedThread now = running;
    if (now == null) {
      throw new IllegalStateException("no simulated thread is running");
    }
    return now;
  }

  @Nullable SimulatedThread runningOrNull() {
    return running;
  }

  /** The running thread, or a placeholder if none runs: makes the next choice. */
  Chooser chooser() {
    SimulatedThread now = running;
    return now == null ? nobody : now;
  }

  /** The time on the clock of the running thread's host. A thread that reads it may be polling. */
  long readClock() {
    SimulatedThread now = running;
    if (now == null) {
      return timers.nowNanos();
    }
    now.polling.readsSharedState();
    return now.host == null ? timers.nowNanos() : now.host.read(timers.nowNanos());
  }

  /** The test is over: {@link #takenNanos} does not count what follows. */
  void stopClock() {
    takenNanos = timers.sinceStartNanos();
  }

  /** The virtual time that the run took, until now or until the clock was stopped. */
  long takenNanos() {
    return takenNanos > 0 ? takenNanos : timers.sinceStartNanos();
  }
}
