package labkit.runner;

/**
 * The worker JVMs that run a command's tests. {@link ParallelPool} runs real-time tests
 * concurrently, as far as the machine's load allows. {@link WorkerPool} handles all other commands,
 * and hands out runs in order.
 */
sealed interface TestPool extends RunShutdown.Stopper permits WorkerPool, ParallelPool {

  /** Holds the worker that lists the tests, which can start before they are compiled. */
  WorkerSlot firstSlot();

  /** Runs and reports the selected tests, until a result or a signal stops the command. */
  void runAll(Suite suite) throws InterruptedException;
}
