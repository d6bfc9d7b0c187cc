package labkit.engine;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import labkit.sandbox.InheritedLimits;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.workers.AwakeClock;
import labkit.workers.ControlGroups;
import labkit.workers.Jit;

/**
 * The processes, clock, cores and memory that commands depend on. The defaults are the real ones;
 * the kit's tests replace them to run a command without starting a JVM or waiting. Thread-safe.
 */
public interface Machine {

  Machine LOCAL = new Machine() {};

  /** See {@link Starter}. */
  default Process startWorker(Sandbox sandbox, Program program, Jit jit) throws IOException {
    return Starter.inSandbox(sandbox, program, jit, List.of());
  }

  default int cores() {
    return Runtime.getRuntime().availableProcessors();
  }

  /** The memory of this machine, or of the container that this process runs in. */
  default long memoryMb() {
    return ControlGroups.CURRENT.memoryMb();
  }

  /** Opens the sandbox for compiling, verifying and auditing. */
  default Sandbox openToolSandbox(Isolation isolation) throws IOException {
    return Sandbox.open(isolation);
  }

  /** See {@link AwakeClock#now}. */
  default Duration now() {
    return AwakeClock.SYSTEM.now();
  }

  /** See {@link AwakeClock#stalledTime}. */
  default Duration stalledTime() {
    return AwakeClock.SYSTEM.stalledTime();
  }

  /** The share of a core that a busy thread currently gets. */
  default double measureShareOfCore() {
    return MachineWatch.measureShareOfCore();
  }

  default InheritedLimits limits() {
    return InheritedLimits.CURRENT;
  }

  /** A scheduled action. */
  interface Alarm {
    /** Returns false if it is too late, because the action has been started. */
    boolean cancel();
  }

  /** Runs an action after a delay, which does not include pauses. */
  default Alarm schedule(Duration delay, Runnable action) {
    return AwakeClock.SYSTEM.schedule(delay, action)::cancel;
  }

  /** Runs an action once this JVM has been up for some time, including pauses. */
  default void scheduleAtUptime(Duration uptime, Runnable action) {
    long delayMs = uptime.toMillis() - ManagementFactory.getRuntimeMXBean().getUptime();
    CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS).execute(action);
  }
}
