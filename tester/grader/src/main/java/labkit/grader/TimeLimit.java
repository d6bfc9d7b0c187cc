package labkit.grader;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The time that a hosted autograder has for grading, counted from the start of this JVM. */
record TimeLimit(Duration total) {

  /** The rest is kept for finding replay commands, unless no run has failed. */
  private static final double SHARE_FOR_RUNS = 0.85;

  /** Schedules an action for when the search for replay commands is due. */
  void beforeSearch(Runnable action) {
    schedule((long) (SHARE_FOR_RUNS * total.toMillis()), action);
  }

  /** Schedules an action for when the time is up. */
  void atEnd(Runnable action) {
    schedule(total.toMillis(), action);
  }

  private static void schedule(long uptimeMs, Runnable action) {
    long delayMs = uptimeMs - ManagementFactory.getRuntimeMXBean().getUptime();
    CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS).execute(action);
  }
}
