package labkit.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import labkit.execution.TestMethod;
import labkit.sandbox.InheritedLimits;
import labkit.sandbox.Sandbox;
import labkit.verdict.Task;
import labkit.workers.Jit;

/**
 * A machine that starts no process. Its workers do what a script says, and its clock moves only
 * while they do. The runner's and the grader's tests each add their own kind of script.
 */
public abstract class ScriptedHost implements Machine {

  public static final InheritedLimits NO_LIMITS = new InheritedLimits("", Long.MAX_VALUE, "");

  private final ManualClock clock = new ManualClock();
  private final List<Process> workers = new CopyOnWriteArrayList<>();
  private volatile double shareOfCore = 1;
  private volatile int cores = 2;
  private volatile long memoryMb = 16_384;

  @Override
  public abstract Process startWorker(Sandbox sandbox, Program program, Jit jit);

  /**
   * Starts a worker with these tests. The script gets each task and its number, counting from 1.
   */
  protected final Process startScripted(
      List<TestMethod> tests, BiFunction<Task, Integer, Reply> script) {
    Process process = new ScriptedProcess(clock, tests, script);
    workers.add(process);
    return process;
  }

  protected final int startedWorkers() {
    return workers.size();
  }

  public long runningWorkers() {
    return workers.stream().filter(Process::isAlive).count();
  }

  public void resize(int newCores, long newMemoryMb) {
    cores = newCores;
    memoryMb = newMemoryMb;
  }

  public void overload() {
    shareOfCore = 0.01;
  }

  /** Suspends the whole machine for a while. */
  public void stall(Duration time) {
    clock.stall(time);
  }

  @Override
  public int cores() {
    return cores;
  }

  @Override
  public long memoryMb() {
    return memoryMb;
  }

  @Override
  public InheritedLimits limits() {
    return NO_LIMITS;
  }

  @Override
  public Duration now() {
    return clock.now();
  }

  @Override
  public Duration stalledTime() {
    return clock.stalledTime();
  }

  @Override
  public double measureShareOfCore() {
    return shareOfCore;
  }

  @Override
  public Alarm schedule(Duration delay, Runnable action) {
    return clock.schedule(delay, action);
  }

  @Override
  public void scheduleAtUptime(Duration uptime, Runnable action) {
    clock.scheduleAtUptime(uptime, action);
  }
}
