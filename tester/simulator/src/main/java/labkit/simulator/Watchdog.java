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
 * Detects, in real time, a simulated thread that hangs: in an endless loop of a library, or blocked
 * in native code. Such a thread stops all others, and virtual time with them.
 *
 * <p>On a busy computer a process may get no processor for minutes. So an endless loop is detected
 * by its CPU time. A blocked thread uses none; then the operating system tells whether any thread
 * of the process is ready to run. If one is, the computer is busy, and nothing is wrong.
 *
 * <p>A hanging thread cannot be stopped, so the listener has to end the process. Under a debugger
 * the watchdog is off: a thread may stay at a breakpoint.
 */
public final class Watchdog {

  private static final int STEPS = 10;
  private static final Path THREADS = Path.of("/proc/self/task");

  private final Duration patience;
  private final Consumer<Throwable> onHang;

  private @Nullable SimulatedThread last;
  private long lastSwitch;
  private long sinceNanos = System.nanoTime();
  private long sinceCpuNanos = cpuNanos();

  /** The real time since the last switch in which no thread of this process was ready to run. */
  private Duration blocked = Duration.ZERO;

  private Watchdog(Duration patience, Consumer<Throwable> onHang) {
    this.patience = patience;
    this.onHang = onHang;
  }

  /**
   * Watches all simulations of this process from now on, on a thread of its own.
   *
   * <p>It looks once before it returns, which loads all classes that it needs. Two threads that
   * initialize classes at the same time can block each other forever, and this one would be the
   * only one to do so during a simulation.
   *
   * @param patience the CPU time that a thread may use before it must let another one run
   * @param onHang called at most once, with a throwable that has the stack of the hanging thread
   */
  public static void start(Duration patience, Consumer<Throwable> onHang) {
    Watchdog watchdog = new Watchdog(patience, onHang);
    watchdog.look(Duration.ZERO);
    Thread.ofPlatform().daemon().name("simulation-watchdog").start(watchdog::watch);
  }

  /** Returns after it has reported a hang or was interrupted; under a debugger at once. */
  private void watch() {
    if (isDebugged()) {
      return;
    }
    try {
      Duration step = patience.dividedBy(STEPS);
      do {
        Thread.sleep(step);
      } while (!look(step));
    } catch (InterruptedException _) {
      return;
    }
    SimulatedThread hanging = last;
    if (hanging != null) {
      onHang.accept(describe(hanging));
    }
  }

  /** Whether a thread hangs, so long after the last look. */
  private boolean look(Duration step) {
    blocked = isSomebodyReady() ? blocked : blocked.plus(step);
    return isHanging();
  }

  private static boolean isDebugged() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(argument -> argument.contains("jdwp"));
  }

  private boolean isHanging() {
    Scheduler scheduler = Simulation.currentOrNull();
    SimulatedThread now = scheduler == null ? null : scheduler.runningOrNull();
    long switches = scheduler == null ? 0 : scheduler.log.switches();
    if (now == null || now != last || switches != lastSwitch) {
      last = now;
      lastSwitch = switches;
      sinceNanos = System.nanoTime();
      sinceCpuNanos = cpuNanos();
      blocked = Duration.ZERO;
    }
    return now != null && (isLooping() || blocked.compareTo(patience) > 0);
  }

  private boolean isLooping() {
    return cpuNanos() - sinceCpuNanos > patience.toNanos();
  }

  /** If the operating system does not tell, it is so until ten times the patience has passed. */
  private boolean isSomebodyReady() {
    return isAnotherReady()
        .orElseGet(() -> System.nanoTime() - sinceNanos < STEPS * patience.toNanos());
  }

  private Throwable describe(SimulatedThread hanging) {
    StackTraceElement[] stack = hanging.thread().getStackTrace();
    IllegalStateException hang =
        new IllegalStateException(
            "%s is stuck: it has %s of real time, at %s"
                .formatted(
                    hanging,
                    isLooping()
                        ? "been running for %d s".formatted(patience.toSeconds())
                        : "been blocked%s for %d s".formatted(in(stack), blocked.toSeconds()),
                    hanging.place()));
    hang.setStackTrace(stack);
    return hang;
  }

  /** The method that blocks it, which is rarely the reader's. */
  private static String in(StackTraceElement[] stack) {
    return stack.length == 0
        ? ""
        : " in %s.%s".formatted(stack[0].getClassName(), stack[0].getMethodName());
  }

  /**
   * The CPU time of all threads. Nearly all is that of the thread that carries the simulated ones.
   */
  private static long cpuNanos() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    return Arrays.stream(threads.getAllThreadIds()).map(threads::getThreadCpuTime).sum();
  }

  /** Whether another thread is running or ready to run; empty if the system does not tell. */
  private static Optional<Boolean> isAnotherReady() {
    try (Stream<Path> threads = Files.list(THREADS)) {
      Path me = Path.of("/proc/thread-self").toRealPath().getFileName();
      return Optional.of(
          threads.filter(thread -> !thread.getFileName().equals(me)).anyMatch(Watchdog::isReady));
    } catch (IOException | UncheckedIOException _) {
      return Optional.empty();
    }
  }

  private static boolean isReady(Path thread) {
    try {
      String status = Files.readString(thread.resolve("stat"));
      return status.charAt(status.lastIndexOf(')') + 2) == 'R';
    } catch (IOException _) {
      return false; // it has ended meanwhile
    }
  }
}
