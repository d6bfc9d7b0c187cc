package labkit.grader;

import java.io.IOException;
import org.apache.commons.lang3.function.Failable;

/** Lets work stop cleanly when a signal such as Ctrl-C shuts down the JVM. */
public final class Signals {

  private static final long SHUTDOWN_TIMEOUT_MS = 10_000;

  private static volatile boolean isShuttingDown;

  private Signals() {}

  /** Whether a signal interrupted the work. If so, {@link System#exit} would block forever. */
  public static boolean isShuttingDown() {
    return isShuttingDown;
  }

  public interface Work {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Runs the work on the calling thread, and returns true unless a signal arrived. On a signal, a
   * shutdown hook calls {@code stop} and gives this thread a limited time to finish.
   */
  public static boolean runInterruptibly(Runnable stop, Work work)
      throws IOException, InterruptedException {
    Thread workThread = Thread.currentThread();
    Thread hook =
        Thread.ofPlatform()
            .unstarted(() -> {
              isShuttingDown = true;
              stop.run();
              Failable.run(() -> workThread.join(SHUTDOWN_TIMEOUT_MS));
              System.err.println("interrupted; rerun the same command to resume");
            });
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException _) {
      return false; // shutdown has already begun
    }
    boolean isComplete;
    try {
      work.run();
    } finally {
      isComplete = tryRemove(hook);
    }
    return isComplete;
  }

  private static boolean tryRemove(Thread hook) {
    try {
      return Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      return false; // shutdown began during the work
    }
  }
}
