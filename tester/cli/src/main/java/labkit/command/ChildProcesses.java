package labkit.command;

import java.io.IOException;
import labkit.ProcessTree;
import org.jspecify.annotations.Nullable;

/** Runs processes one at a time, and can end them with all their descendants. Thread-safe. */
final class ChildProcesses {

  // Guarded by this.
  private @Nullable Process running;
  private boolean isStopped;

  /**
   * Waits for the process. Returns false if {@link #stop} has ended it or kept it from starting.
   */
  boolean run(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process;
    synchronized (this) {
      if (isStopped) {
        return false;
      }
      process = builder.start();
      running = process;
    }
    process.waitFor();
    synchronized (this) {
      return !isStopped;
    }
  }

  synchronized boolean isStopped() {
    return isStopped;
  }

  synchronized void stop() {
    isStopped = true;
    if (running != null) {
      ProcessTree.kill(running.toHandle());
      running.onExit().join();
    }
  }
}
