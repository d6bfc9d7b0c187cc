package labkit.cluster.environment;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Another process in which code under test runs; {@link Object#toString} is its name. */
public interface ProcessControl {

  /**
   * Whether the student's code has had this much time to run since {@code sinceNanos}. A process
   * that is still starting has had none, and on a busy computer a process has less than the clock
   * says.
   */
  boolean hasHad(Duration time, long sinceNanos);

  /**
   * Where the threads of the process are, in words; empty if the process has ended.
   *
   * @throws TimeoutException if the process does not answer
   */
  Optional<String> places(Duration limit) throws InterruptedException, TimeoutException;

  /** Kills the process. When this returns, all that the process has saved is on its disk. */
  void end();
}
