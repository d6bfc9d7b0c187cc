package labkit.grader;

import java.io.IOException;

/** Lets work end in order if a signal ends the process. */
final class Signals {

  private static final long STOPPING_MS = 10_000;

  private static volatile boolean hasCome;

  private Signals() {}

  /** Whether a signal ends the process. Then {@link System#exit} would block its thread. */
  static boolean hasCome() {
    return hasCome;
  }

  interface Work {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Does the work on the calling thread. If a signal comes, another thread calls {@code stop}, the
   * process waits for this thread, and the result is false.
   */
  static boolean during(Runnable stop, Work work) throws IOException, InterruptedException {
    Thread worker = Thread.currentThread();
    Thread hook =
        Thread.ofPlatform()
            .unstarted(() -> {
              hasCome = true;
              stop.run();
              try {
                worker.join(STOPPING_MS);
              } catch (InterruptedException _) {
                // Ends without waiting.
              }
              System.err.println("interrupted; rerun the same command to resume");
            });
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException _) {
      return false; // a signal has come already
    }
    work.run();
    try {
      return Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      return false; // one has come meanwhile
    }
  }
}
