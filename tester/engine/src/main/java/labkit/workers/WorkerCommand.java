package labkit.workers;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.cluster.ProcessMode.Which;
import labkit.simulator.Simulation;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.workers.Jvm.Cache;

/** Builds the command lines that start workers, the child JVMs that run tests. */
public final class WorkerCommand {

  /** Enough for any test, and capped because a sweep over many seeds has several workers. */
  private static final int SWEEP_HEAP_MB = 1024;

  /** The heap that a real-time worker needs for all servers' persisted state and the events. */
  private static final int REAL_TIME_HEAP_MB = 512;

  /** The heap that build/jvm.args gives a worker that runs alone. */
  private static final int SINGLE_WORKER_HEAP_MB = 3072;

  /** What a test's servers use together if they run as processes. */
  private static final int SERVER_PROCESSES_MB = 512;

  private static final int NON_HEAP_MB = 256;

  /** Turns off the optimizing JIT compiler, which would compete with other processes for cores. */
  private static final String NO_OPTIMIZING_JIT = "-XX:TieredStopAtLevel=1";

  /**
   * Most simulations are short, so their code should leave the interpreter early, and their heap
   * should cause few page faults. Outside Linux, build/jvm.args makes the JVM ignore the last
   * option.
   */
  private static final List<String> FAST_WARM_UP =
      List.of(
          "-XX:Tier3InvocationThreshold=50",
          "-XX:Tier3MinInvocationThreshold=20",
          "-XX:Tier3CompileThreshold=500",
          "-XX:Tier3BackEdgeThreshold=5000",
          "-XX:MetaspaceSize=128m", // or loading classes would trigger full collections
          "-XX:SweeperThreshold=80", // and so would compiling them
          "-XX:+UseTransparentHugePages");

  /**
   * A worker that runs alone records events and steps for the timeline, so much of what it
   * allocates survives. Copying that is a third of a long replay's work, and idle cores can share
   * it.
   */
  private static final List<String> COLLECTOR_FOR_RECORDINGS =
      List.of(
          "-XX:-UseSerialGC",
          "-XX:+UseParallelGC",
          "-XX:-UseGCOverheadLimit", // a slow collection is not a lack of memory
          "-Xmn64m", // a larger one costs more in page faults than it saves
          "-XX:MaxTenuringThreshold=1"); // what has survived once is part of a recording

  /**
   * Without these, a seed's run can depend on the machine. Methods such as {@code
   * Arrays.parallelSort} ask for the number of cores. And on x86, {@code Math.pow} and its like
   * round differently from {@code StrictMath}.
   */
  private static final List<String> PORTABLE =
      List.of(
          "-XX:ActiveProcessorCount=2", "-XX:+UnlockDiagnosticVMOptions", "-XX:-UseLibmIntrinsic");

  private WorkerCommand() {}

  /** The options that a JVM needs to simulate runs. */
  public static List<String> simulationOptions() {
    return portable(SimulationArchive.options());
  }

  /** The same, for a file that outlives this machine's caches. */
  public static List<String> simulationOptionsWithoutCaches() {
    return portable(List.of(SimulationArchive.NONE));
  }

  private static List<String> portable(List<String> archiveOptions) {
    return Stream.concat(archiveOptions.stream(), PORTABLE.stream()).toList();
  }

  /** For the only worker of an interactive command. */
  public static List<String> forSingleWorker(
      WorkerSetup setup, String classPath, List<String> extraOptions) {
    List<String> flags = new ArrayList<>();
    if (setup.simulation() != null) {
      flags.addAll(simulationFlags(setup.simulation().raceDetection()));
      flags.addAll(COLLECTOR_FOR_RECORDINGS);
    } else {
      if (setup.processes().which() != Which.NONE) {
        flags.add(NO_OPTIMIZING_JIT);
      }
      if (extraOptions.isEmpty()) {
        flags.addAll(Cache.RUN.options()); // the ahead-of-time class cache
      }
    }
    flags.addAll(extraOptions);
    return command(flags, classPath);
  }

  /** For one of several real-time workers. Their heaps are capped so that all fit in memory. */
  public static List<String> forParallelWorker(WorkerSetup setup, String classPath, int workers) {
    int heapMb = parallelHeapMb(usableMemoryMb(), workers, setup.processes().which());
    List<String> command = forSingleWorker(setup, classPath, List.of());
    command.addAll(command.indexOf("-cp"), List.of(NO_OPTIMIZING_JIT, "-Xmx" + heapMb + "m"));
    return command;
  }

  /** An equal share of the memory, less what the JVM and any server processes need. */
  static int parallelHeapMb(long usableMb, int workers, Which processes) {
    long share = usableMb / workers - NON_HEAP_MB - serverProcessesMb(processes);
    return Math.clamp(share, REAL_TIME_HEAP_MB, SINGLE_WORKER_HEAP_MB);
  }

  private static int serverProcessesMb(Which processes) {
    return processes == Which.NONE ? 0 : SERVER_PROCESSES_MB;
  }

  /** For one of several workers that simulate many seeds. */
  public static List<String> forSweep(RaceDetection races, String classPath) {
    return forSweep(races, classPath, SWEEP_HEAP_MB);
  }

  public static List<String> forSweep(RaceDetection races, String classPath, int heapMb) {
    List<String> flags = simulationFlags(races);
    // Otherwise an OutOfMemoryError could hit a different thread each time, even the simulator's.
    flags.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-Xmx" + heapMb + "m"));
    // Don't add -XX:-DoJVMTIVirtualThreadTransitions. It is faster, but the JVM can then hang when
    // the simulator asks which monitor a thread is blocked on.
    return command(flags, classPath);
  }

  /**
   * For a real-time worker whose servers run as separate processes. {@code serverLaunchOption} is
   * the JVM option that tells it how to start them.
   */
  public static List<String> forProcessMode(String classPath, String serverLaunchOption) {
    List<String> flags = new ArrayList<>(Cache.RUN.options());
    flags.addAll(List.of(NO_OPTIMIZING_JIT, "-Xmx" + REAL_TIME_HEAP_MB + "m", serverLaunchOption));
    return command(flags, classPath);
  }

  public static List<String> withJit(Jit jit, List<String> command) {
    return withOptions(jit.options(), command);
  }

  public static List<String> withOptions(List<String> options, List<String> command) {
    List<String> extended = new ArrayList<>(command);
    int classPath = command.indexOf("-cp");
    extended.addAll(classPath < 0 ? command.size() : classPath, options);
    return extended;
  }

  private static List<String> simulationFlags(RaceDetection races) {
    List<String> flags = new ArrayList<>(List.of(argumentFile("sim.args")));
    flags.addAll(FAST_WARM_UP);
    if (races != RaceDetection.OFF) {
      flags.add("-D" + Simulation.RACES_PROPERTY + "=true");
    }
    if (races == RaceDetection.WITH_STALE_READS) {
      flags.add("-D" + Simulation.STALE_PROPERTY + "=true");
    }
    return flags;
  }

  /** How many workers of a sweep this computer has memory for. */
  public static int maxSweepWorkers() {
    return workersThatFitInMemory(SWEEP_HEAP_MB);
  }

  /** How many real-time tests this computer has memory for. Servers as processes need more. */
  public static int maxParallelTests(Which processes) {
    return workersThatFitInMemory(REAL_TIME_HEAP_MB + serverProcessesMb(processes));
  }

  private static int workersThatFitInMemory(int heapMb) {
    return Math.clamp(usableMemoryMb() / (heapMb + NON_HEAP_MB), 1, Integer.MAX_VALUE);
  }

  /** Leaves a quarter of the memory to other programs. */
  private static long usableMemoryMb() {
    return ControlGroups.CURRENT.memoryMb() * 3 / 4;
  }

  private static String argumentFile(String name) {
    return "@" + KitJar.HOME.buildFile(name);
  }

  private static List<String> command(List<String> flags, String classPath) {
    List<String> options =
        Stream.concat(Stream.of(argumentFile("jvm.args")), flags.stream()).toList();
    return Jvm.command(options, classPath, WorkerMain.class);
  }
}
