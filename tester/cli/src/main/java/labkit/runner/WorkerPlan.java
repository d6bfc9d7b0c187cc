package labkit.runner;

import java.util.List;
import java.util.Optional;
import labkit.cluster.ProcessMode.Which;
import labkit.verdict.WorkerSetup;
import labkit.workers.WorkerCommand;

/** How many worker processes the flags call for on this machine, and how to start one. */
record WorkerPlan(Flags flags) {

  private static final int REAL_TIME_TESTS_PER_CORE = 4;

  List<String> command() {
    Launch launch = flags.launch;
    if (flags.isSweep()) {
      return WorkerCommand.forSweep(flags.simulation.raceDetection(), launch.classPath());
    }
    WorkerSetup setup = flags.workerSetup();
    return isParallel()
        ? WorkerCommand.forParallelWorker(setup, launch.classPath(), maxCount())
        : WorkerCommand.forSingleWorker(setup, launch.classPath(), launch.workerOptions());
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
    int cores = Runtime.getRuntime().availableProcessors();
    return flags.processes == Which.NONE ? REAL_TIME_TESTS_PER_CORE * cores : cores;
  }

  /** The most worker processes that may exist at once. */
  int maxCount() {
    int wanted = flags.jobs == null ? Runtime.getRuntime().availableProcessors() : flags.jobs;
    if (isParallel()) {
      return Math.min(
          Math.min(wanted, realTimeCapacity()), WorkerCommand.maxParallelTests(flags.processes));
    }
    int jvmsPerWorker =
        flags.simulation.twice ? 2 : 1; // -twice repeats each run in a second process
    return flags.isSweep()
        ? Math.clamp(WorkerCommand.maxSweepWorkers() / jvmsPerWorker, 1, wanted)
        : 1;
  }
}
