package labkit.grader;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import labkit.ProjectLayout;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.sandbox.InheritedLimits;
import labkit.grader.sandbox.InvalidatesStoredRunsIfChanged;
import labkit.grader.sandbox.Sandbox;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.workers.AwakeClock;

/**
 * The processes and the clock that grading depends on. The defaults are the real ones; the kit's
 * tests replace them to grade without starting a JVM or waiting. Thread-safe.
 */
@InvalidatesStoredRunsIfChanged
public interface Machine {

  Machine LOCAL = new Machine() {};

  /** Starts a process that answers a {@code Worker}'s requests with simulated runs. */
  default Process startWorker(
      Sandbox sandbox,
      String classPath,
      RunLimits limits,
      RaceDetection races,
      List<String> options)
      throws IOException {
    return SandboxedWorker.boot(sandbox, classPath, limits, races, options);
  }

  /** The same for runs in which each server and clerk is a process on {@code classPath}. */
  default Process startAudit(
      Sandbox sandbox, String classPath, String kitClassPath, Path commandFile) throws IOException {
    return Auditor.boot(sandbox, classPath, kitClassPath, commandFile);
  }

  /** Hashes the kit, and compiles the labs' tests if it has changed. */
  default KitClasses openKit(ProjectLayout project) throws IOException {
    return KitClasses.open(project);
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
