package labkit.cluster.environment;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** A separate process that runs code under test. {@code toString()} returns its name. */
public interface ProcessControl {

  /**
   * Whether the student's code has had this much time to run since {@code sinceNanos}. JVM startup
   * does not count, and time on an overloaded machine counts only in part.
   */
  boolean hasRunFor(Duration time, long sinceNanos);

  /**
   * Describes where the process's threads are, or returns empty if it has exited. Works even if no
   * virtual thread can run.
   *
   * @throws TimeoutException if the process does not reply
   */
  Optional<String> threadLocations(Duration limit) throws InterruptedException, TimeoutException;

  /** After kill(), waits for the calls to submit(), and returns how many are still blocked. */
  int awaitSubmits(Duration limit);

  /** Kills the process. Everything that it persisted is on its disk when this returns. */
  void killProcess();
}
