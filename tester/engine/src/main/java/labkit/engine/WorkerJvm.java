package labkit.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.cluster.ProcessMode.Which;
import labkit.simulator.Simulation;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.workers.Jit;
import labkit.workers.Jvm;
import labkit.workers.Jvm.Cache;
import labkit.workers.SimulationArchive;
import labkit.workers.WorkerMain;

/**
 * How to start a worker's JVM, and how long to keep it.
 *
 * @param options added to the kit's own, such as a debugger's
 * @param maxSilence a worker that says nothing for this long is frozen, and is killed
 * @param maxRuns the worker is replaced after this many
 */
public record WorkerJvm(
    Role role, int heapMb, List<String> options, Duration maxSilence, int maxRuns) {

  /** Decides the JVM's tuning. */
  public enum Role {
    /** One of several that simulate many runs. */
    SWEEP(1024),
    /** The only worker of a command, which records everything for a failure's report. */
    ALONE(3072),
    /** One of several that run in real time. */
    SIDE_BY_SIDE(512);

    private final int heapMb;

    Role(int heapMb) {
      this.heapMb = heapMb;
    }

    /** A heap that is enough for any test in this role. */
    public int heapMb() {
      return heapMb;
    }
  }

  /** A worker's own watchdog reports a hung test sooner. */
  private static final Duration DEFAULT_MAX_SILENCE = Duration.ofSeconds(60);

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

  public WorkerJvm {
    options = List.copyOf(options);
  }

  public static WorkerJvm of(Role role) {
    return new WorkerJvm(role, role.heapMb, List.of(), DEFAULT_MAX_SILENCE, Integer.MAX_VALUE);
  }

  public WorkerJvm withHeap(int newHeapMb) {
    return new WorkerJvm(role, newHeapMb, options, maxSilence, maxRuns);
  }

  public WorkerJvm plus(List<String> more) {
    List<String> all = Stream.concat(options.stream(), more.stream()).toList();
    return new WorkerJvm(role, heapMb, all, maxSilence, maxRuns);
  }

  /** A debugger suspends the whole worker for as long as the user looks at a breakpoint. */
  public WorkerJvm debugged() {
    return new WorkerJvm(role, heapMb, options, RunRequest.NO_LIMIT, maxRuns);
  }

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

  List<String> command(WorkerSetup setup, String classPath, Jit jit) {
    List<String> all = new ArrayList<>(List.of(argumentFile("jvm.args"), "-Xmx" + heapMb + "m"));
    SimulationSetup simulation = setup.simulation();
    all.addAll(simulation == null ? forRealTime(setup) : forSimulation(simulation.raceDetection()));
    all.addAll(jit.options());
    all.addAll(options);
    return Jvm.command(all, classPath, WorkerMain.class);
  }

  private List<String> forRealTime(WorkerSetup setup) {
    List<String> flags = new ArrayList<>();
    if (role == Role.SIDE_BY_SIDE || setup.processes().which() != Which.NONE) {
      flags.add(NO_OPTIMIZING_JIT);
    }
    if (role == Role.SIDE_BY_SIDE
        || options.isEmpty()) { // they may record a cache, or add an agent
      flags.addAll(Cache.RUN.options());
    }
    return flags;
  }

  // Don't add -XX:-DoJVMTIVirtualThreadTransitions. It is faster, but the JVM can then hang when
  // the simulator asks which monitor a thread is blocked on.
  private List<String> forSimulation(RaceDetection races) {
    List<String> flags = new ArrayList<>(List.of(argumentFile("sim.args")));
    flags.addAll(FAST_WARM_UP);
    flags.addAll(simulationOptions());
    if (races != RaceDetection.OFF) {
      flags.add("-D" + Simulation.RACES_PROPERTY + "=true");
    }
    if (races == RaceDetection.WITH_STALE_READS) {
      flags.add("-D" + Simulation.STALE_PROPERTY + "=true");
    }
    if (role == Role.ALONE) {
      flags.addAll(COLLECTOR_FOR_RECORDINGS);
    } else {
      // Otherwise an OutOfMemoryError could hit a different thread each time, even the simulator's.
      flags.add("-XX:+ExitOnOutOfMemoryError");
    }
    return flags;
  }

  private static String argumentFile(String name) {
    return "@" + KitJar.HOME.buildFile(name);
  }
}
