package labkit.usercode;

/**
 * The advice for code that blocks in the JDK's common pool, which the compiler, the simulator and
 * real-time tests all give.
 *
 * <p>That pool has one thread fewer than the machine has cores, and all servers in a process share
 * it. The simulator gives each task its own thread, so only real-time tests suffer.
 */
public final class CommonPool {

  /** Ends a sentence about a blocking task. */
  public static final String FIX =
      "run the task on your own executor, such as Executors.newVirtualThreadPerTaskExecutor()";

  private CommonPool() {}
}
