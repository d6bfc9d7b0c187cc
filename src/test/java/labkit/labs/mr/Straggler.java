package labkit.labs.mr;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.cluster.clients.Await;

/**
 * One of two workers, which is so slow that its task is reassigned. It then writes its files after
 * all, and one of the two workers stops in the middle of a file while the other goes on.
 *
 * <p>Threading: the workers' applications call {@link #fallBehind} and {@link #overtake}.
 */
public final class Straggler {

  /** Which worker stops in the middle of a file. */
  public enum Held {
    STRAGGLER,
    EITHER
  }

  /** The earliest time at which a coordinator has given up on a worker. */
  private static final Duration LATE = Duration.ofMillis(10_300);

  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration SHORTEST_STOP = Duration.ofSeconds(2);

  /** Ends each wait for the other worker, which a wrong solution may never let proceed. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(25);

  private final AtomicBoolean isOvertaken = new AtomicBoolean();

  /** The straggler's number once it is about to write; 0 until then. */
  private final AtomicInteger writer = new AtomicInteger();

  /** Makes the calling worker the straggler, and returns when it is to write its files. */
  public void fallBehind(int worker) {
    JobRun.pause(LATE);
    long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
    while (!isOvertaken.get() && System.nanoTime() - deadline < 0) {
      JobRun.pause(POLL);
    }
    writer.set(worker);
    JobRun.pause(POLL); // for the test's thread to start watching
  }

  /** Reports that the other worker has got to the work that the straggler's files could disturb. */
  public void overtake() {
    isOvertaken.set(true);
  }

  /**
   * Starts both workers, and holds one after a random piece of its files: either the straggler,
   * until the output is complete, or the other worker, while the straggler writes and reports.
   *
   * @param pieces how many pieces it writes in total
   */
  public void interrupt(JobRun job, int pieces, Held held) throws InterruptedException {
    job.startWorkers(1, 2);
    while (writer.get() == 0) {
      if (!job.isInProgress()) {
        return;
      }
      Thread.sleep(POLL.dividedBy(2));
    }
    Random random = job.cluster().run().random();
    if (held == Held.STRAGGLER || random.nextBoolean()) {
      job.afterPieces(
          writer.get(),
          1 + random.nextInt(pieces),
          _ -> {
            Thread.sleep(SHORTEST_STOP);
            Await.until(LONGEST_WAIT, () -> job.output().missing().isEmpty());
          });
    } else {
      int other = writer.get() == 1 ? 2 : 1;
      job.afterPieces(other, 1 + random.nextInt(pieces), _ -> Thread.sleep(SHORTEST_STOP));
    }
  }
}
