package labkit.runner;

/** The worker JVMs that run a command's tests, and the policy for assigning runs to them. */
sealed interface TestPool extends RunShutdown.Stopper permits WorkerPool, ParallelPool {

  /** The slot of the worker that lists the tests. It can start before they are compiled. */
  WorkerSlot firstSlot();

  /** Runs and reports the selected tests, until a result or a signal stops the command. */
  void runAll(Suite suite) throws InterruptedException;
}
