package labkit.runner.workers;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import labkit.cluster.ProcessMode.Which;
import labkit.runner.workers.WorkerSetup.Races;
import labkit.simulator.Simulation;

/** The command that starts a worker: this process' JVM and class path, with the flags it needs. */
public final class WorkerCommand {

  /** What a test needs at most; a sweep has several workers. */
  private static final int SWEEP_HEAP_MB = 1024;

  /** For the disks of all servers, and the recorded events. */
  private static final int TEST_HEAP_MB = 512;

  /** What a JVM needs besides its heap. */
  private static final int OTHER_MB = 256;

  /** The optimizing compiler would take the cores from other tests, or from new processes. */
  private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

  private WorkerCommand() {}

  /** The command of a worker that runs tests while a user waits, with more flags of its JVM. */
  public static List<String> single(WorkerSetup setup, String classPath, List<String> more) {
    List<String> flags = new ArrayList<>();
    if (setup.simulation() != null) {
      flags.addAll(flagsOf(setup.simulation().races()));
      // It keeps the events for the page. With less room for young objects, the collector would
      // copy them again and again.
      flags.add("-Xmn300m");
    } else {
      if (setup.processes().which() != Which.NONE) {
        flags.add(QUICK_COMPILER);
      }
      if (more.isEmpty()) {
        flags.addAll(Jvm.Cache.RUN.options());
      }
    }
    flags.addAll(more);
    return command(flags, classPath);
  }

  /** The command of one of several workers that run tests in real time. */
  public static List<String> parallel(WorkerSetup setup, String classPath) {
    List<String> command = single(setup, classPath, List.of());
    command.add(command.indexOf("-cp"), QUICK_COMPILER);
    return command;
  }

  /** The command of one of several workers that simulate many seeds. */
  public static List<String> ofSweep(Races races, String classPath) {
    return ofSweep(races, classPath, SWEEP_HEAP_MB);
  }

  /** The same with another limit of the heap. */
  public static List<String> ofSweep(Races races, String classPath, int heapMb) {
    List<String> flags = flagsOf(races);
    // Without this flag the error could hit any thread, such as the simulator's, and each time
    // another.
    flags.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-Xmx" + heapMb + "m"));
    return command(flags, classPath);
  }

  /** The command of a worker in real time; {@code nodes} says how its nodes are started. */
  public static List<String> withProcesses(String classPath, String nodes) {
    return command(List.of(QUICK_COMPILER, "-Xmx" + TEST_HEAP_MB + "m", nodes), classPath);
  }

  /** The command of a simulating worker, with another setting of the JIT compiler. */
  public static List<String> with(Jit jit, List<String> command) {
    List<String> tuned = new ArrayList<>(command);
    tuned.addAll(Math.max(0, command.indexOf("-cp")), jit.options());
    return tuned;
  }

  private static List<String> flagsOf(Races races) {
    List<String> flags = new ArrayList<>(List.of("@build/sim.args"));
    if (races != Races.IGNORED) {
      flags.add("-D" + Simulation.RACES + "=true");
    }
    if (races == Races.SHOWN) {
      flags.add("-D" + Simulation.STALE + "=true");
    }
    return flags;
  }

  /** How many workers of a sweep this computer has memory for. */
  public static int maxSweepWorkers() {
    return fitInMemory(SWEEP_HEAP_MB);
  }

  /** How many real-time tests this computer has memory for. Servers as processes need more. */
  public static int maxParallelTests(Which processes) {
    return fitInMemory(processes == Which.NONE ? TEST_HEAP_MB : SWEEP_HEAP_MB);
  }

  private static int fitInMemory(int heapMb) {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long workers = (system.getTotalMemorySize() >> 20) * 3 / 4 / (heapMb + OTHER_MB);
    return (int) Math.clamp(workers, 1, Integer.MAX_VALUE);
  }

  private static List<String> command(List<String> flags, String classPath) {
    List<String> options = Stream.concat(Stream.of("@build/jvm.args"), flags.stream()).toList();
    return Jvm.command(options, classPath, WorkerMain.class);
  }
}
