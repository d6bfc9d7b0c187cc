package labkit.runner;

/** The workers of one command, and the policy by which they get its runs. */
sealed interface TestPool extends RunEnd.Stopper permits WorkerPool, ParallelPool {

  /** The worker that lists the tests. It can be started before their classes are compiled. */
  WorkerSlot first();

  /** Runs and reports the selected tests. Returns early if a result or a signal stops the run. */
  void runAll(Suite suite) throws InterruptedException;
}
