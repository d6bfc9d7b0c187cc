package labkit.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.cluster.ProcessMode.Which;
import labkit.engine.Machine;
import labkit.engine.MemoryBudget;
import labkit.engine.Program;
import labkit.engine.WorkerJvm;
import labkit.engine.WorkerJvm.Role;
import labkit.verdict.WorkerSetup;

/** How many workers the flags call for on a machine, and what they run. */
record WorkerPlan(Flags flags, Machine machine) {

  private static final int REAL_TIME_TESTS_PER_CORE = 4;

  /** What a test's servers use together if they run as processes. */
  private static final int SERVER_PROCESSES_MB = 512;

  Program program() {
    if (flags.isSweep()) {
      return program(flags.workerSetup(), WorkerJvm.of(Role.SWEEP).withHeap(memory().heapMb()));
    }
    if (isParallel()) {
      int shareMb = memory().heapShareMb(maxCount()) - serverProcessesMb();
      int heapMb = Math.clamp(shareMb, Role.SIDE_BY_SIDE.heapMb(), Role.ALONE.heapMb());
      return program(flags.workerSetup(), WorkerJvm.of(Role.SIDE_BY_SIDE).withHeap(heapMb));
    }
    WorkerJvm jvm = WorkerJvm.of(Role.ALONE).plus(flags.launch.workerOptions());
    boolean isDebugged = flags.launch.isWorkerDebugged();
    return program(flags.workerSetup(), isDebugged ? jvm.debugged() : jvm);
  }

  /** For the only worker of watch mode, the playground or a diagnosis. */
  Program alone(WorkerSetup setup) {
    return program(setup, WorkerJvm.of(Role.ALONE));
  }

  private Program program(WorkerSetup setup, WorkerJvm jvm) {
    List<String> options = new ArrayList<>(FlagParser.jvmOptions(flags.variables));
    if (flags.cover) {
      options.add(CoverageReport.workerOption(flags.launch.project()));
    }
    return new Program(flags.launch.classPath(), setup, jvm.plus(options));
  }

  MemoryBudget memory() {
    return isParallel()
        ? MemoryBudget.reservingHeaps(
            machine.memoryMb(), Role.SIDE_BY_SIDE.heapMb() + serverProcessesMb())
        : MemoryBudget.forOwnCode(machine.memoryMb(), Role.SWEEP.heapMb());
  }

  private int serverProcessesMb() {
    return flags.processes == Which.NONE ? 0 : SERVER_PROCESSES_MB;
  }

  /** Whether real-time tests run side by side. */
  boolean isParallel() {
    return wantsParallel() && whyNotParallel().isEmpty();
  }

  /** Whether -j asks for parallel real-time tests. A run on input files (FOLDER=) ignores -j. */
  private boolean wantsParallel() {
    return !flags.sim && !flags.launch.isRealTimeOnly() && flags.jobs != null && flags.jobs > 1;
  }

  /** A note if {@code -j} is set but another option forces tests to run one at a time. */
  Optional<String> whyNotParallel() {
    boolean isDebugged = flags.launch.debugPort() != 0 || !flags.launch.workerOptions().isEmpty();
    return wantsParallel() && (isDebugged || flags.visFile != null)
        ? Optional.of(
            "note: running one test at a time, because of " + (isDebugged ? "DEBUG" : "VIS_FILE"))
        : Optional.empty();
  }

  /** How many real-time tests can run at once: several per core if each is a single process. */
  int realTimeCapacity() {
    return (flags.processes == Which.NONE ? REAL_TIME_TESTS_PER_CORE : 1) * machine.cores();
  }

  /** The most runs that may be in progress at once. */
  int maxCount() {
    int wanted = flags.jobs == null ? machine.cores() : flags.jobs;
    if (isParallel()) {
      return Math.min(Math.min(wanted, realTimeCapacity()), memory().maxWorkers());
    }
    // -twice repeats each run in a second process.
    int fitting = flags.simulation.twice ? memory().maxWorkers() / 2 : memory().maxThreads();
    return flags.isSweep() ? Math.clamp(fitting, 1, wanted) : 1;
  }
}
