package labkit.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects, in real time, a simulated thread that is stuck in a library's endless loop or blocked in
 * native code. Such a thread stops all the others, and virtual time with them. {@link HangTimer}
 * tells it from a thread that only waits for a busy machine.
 *
 * <p>A stuck thread cannot be stopped, so the listener has to end the process. The watchdog is off
 * under a debugger, where a thread may sit at a breakpoint.
 */
public final class Watchdog {

  private static final Path LINUX_THREADS_DIRECTORY = Path.of("/proc/self/task");

  private final Duration timeout;
  private final Consumer<Throwable> onHang;

  private @Nullable SimulatedThread lastThread;
  private long lastProgress;
  private HangTimer timer;

  private Watchdog(Duration timeout, Consumer<Throwable> onHang) {
    this.timeout = timeout;
    this.onHang = onHang;
    timer = new HangTimer(timeout, cpuTime());
  }

  /**
   * Starts a daemon thread that watches every simulation in this process.
   *
   * <p>The first check runs before this method returns, to load the classes that the watchdog
   * needs. Loading them later could deadlock with class initialization in a simulation.
   *
   * @param timeout how long a thread may run (CPU time) or block (real time) without yielding
   * @param onHang called at most once, with a throwable that carries the stuck thread's stack
   */
  public static void start(Duration timeout, Consumer<Throwable> onHang) {
    Watchdog watchdog = new Watchdog(timeout, onHang);
    watchdog.checkForHang();
    Thread.ofPlatform().daemon().name("simulation-watchdog").start(watchdog::watch);
  }

  private void watch() {
    if (isDebugged()) {
      return;
    }
    try {
      do {
        Thread.sleep(timer.checkInterval());
      } while (!checkForHang());
    } catch (InterruptedException _) {
      return;
    }
    SimulatedThread hanging = lastThread;
    if (hanging != null) {
      onHang.accept(describe(hanging));
    }
  }

  /** Accounts for the time since the previous check, and returns whether a thread is stuck. */
  private boolean checkForHang() {
    Duration cpu = cpuTime();
    timer.addCheck(cpu, isOtherThreadRunnable());
    Scheduler scheduler = Simulation.schedulerOrNull();
    SimulatedThread running = scheduler == null ? null : scheduler.runningOrNull();
    long progress = scheduler == null ? 0 : scheduler.log.switches() + scheduler.untimedSteps;
    if (running == null || running != lastThread || progress != lastProgress) {
      lastThread = running;
      lastProgress = progress;
      timer = new HangTimer(timeout, cpu);
    }
    return timer.isExpired();
  }

  private static boolean isDebugged() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(argument -> argument.contains("jdwp"));
  }

  private Throwable describe(SimulatedThread hanging) {
    StackTraceElement[] stack = hanging.thread().getStackTrace();
    IllegalStateException hang =
        new IllegalStateException(
            "%s is stuck: it has %s of real time%s"
                .formatted(
                    hanging,
                    timer.isLooping()
                        ? "been running for %d s".formatted(timeout.toSeconds())
                        : "been blocked%s for %d s"
                            .formatted(blockedIn(stack), timer.blockedTime().toSeconds()),
                    hanging.locationSuffix()));
    hang.setStackTrace(stack);
    return hang;
  }

  /** Names the blocking method, which is rarely in user code. */
  private static String blockedIn(StackTraceElement[] stack) {
    return stack.length == 0
        ? ""
        : " in %s.%s".formatted(stack[0].getClassName(), stack[0].getMethodName());
  }

  /** The CPU time of all threads. The simulation accounts for nearly all of it. */
  private static Duration cpuTime() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    return Duration.ofNanos(
        Arrays.stream(threads.getAllThreadIds()).map(threads::getThreadCpuTime).sum());
  }

  /** Ignores the calling thread. Empty if the operating system does not expose thread states. */
  private static Optional<Boolean> isOtherThreadRunnable() {
    try (Stream<Path> threads = Files.list(LINUX_THREADS_DIRECTORY)) {
      Path me = Path.of("/proc/thread-self").toRealPath().getFileName();
      return Optional.of(
          threads
              .filter(thread -> !thread.getFileName().equals(me))
              .anyMatch(Watchdog::isRunnable));
    } catch (IOException | UncheckedIOException _) {
      return Optional.empty();
    }
  }

  private static boolean isRunnable(Path thread) {
    try {
      String status = Files.readString(thread.resolve("stat"));
      // The format is "pid (name) state ...", and R means running or runnable.
      return status.charAt(status.lastIndexOf(')') + 2) == 'R';
    } catch (IOException _) {
      return false; // the thread has exited
    }
  }
}
