package labkit.runner;

/** A command's workers, and the policy for assigning runs to them. */
sealed interface TestPool extends RunShutdown.Stopper permits WorkerPool, ParallelPool {

  /** The worker that lists the tests. It can be started before their classes are compiled. */
  WorkerSlot firstSlot();

  /** Runs and reports the selected tests. Returns early if a result or a signal stops the run. */
  void runAll(Suite suite) throws InterruptedException;
}
