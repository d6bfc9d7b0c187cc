package labkit.runner;

/** The worker JVMs that run a command's tests, and the policy for assigning runs to them. */
sealed interface TestPool extends RunShutdown.Stopper permits WorkerPool, ParallelPool {

  /** Holds the worker that lists the tests, which can start before their classes are compiled. */
  WorkerSlot firstSlot();

  /** Runs and reports the selected tests. Returns early if a result or a signal stops the run. */
  void runAll(Suite suite) throws InterruptedException;
}
