package labkit.labs.rsm;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.labs.rsm.Counter.Dec;
import rsm.SubmitResult.Done;

/**
 * A leader in a minority partition, and the submit() calls that are waiting on it. The majority
 * commits another entry at their first index, so the test fails if any of them ever returns Done,
 * even after the partition heals.
 */
public final class MinorityLeader {

  /** A longer timeout expires before the check only if the election was slow, which is bad luck. */
  private static final long MIN_TIMEOUT_MS = 1500;

  private final CounterCluster counters;
  private final int leader;
  private final AtomicBoolean isHealed = new AtomicBoolean();
  private final long[] durationsMs;
  private final Future<?> submits;

  private MinorityLeader(CounterCluster counters, int leader, int count) {
    this.counters = counters;
    this.leader = leader;
    durationsMs = new long[count];
    submits = counters.inParallel(count, client -> () -> submit(client));
  }

  /** Submits this many operations to the leader, each on its own thread, and does not wait. */
  public static MinorityLeader submitTo(CounterCluster counters, int leader, int count) {
    return new MinorityLeader(counters, leader, count);
  }

  private long submit(int client) {
    long start = counters.nowNanos();
    if (counters.submitTo(leader, new Dec()) instanceof Done) {
      CheckFailedError.fatal(
          isHealed.get()
              ? "expected WrongLeader from the submit() that client-%d made in the minority, but it returned Done after the partition healed"
              : "Submit %d in minority completed",
          client);
    }
    durationsMs[client] = TimeUnit.NANOSECONDS.toMillis(counters.nowNanos() - start);
    return durationsMs[client];
  }

  /**
   * Checks that the calls do not all return during this time. They may if the leader steps down
   * because it cannot reach a majority (Ongaro's thesis, §6.2).
   */
  public void checkSubmitsKeepWaiting(Duration time)
      throws InterruptedException, ExecutionException {
    if (!CounterCluster.isDoneWithin(submits, time) || !counters.leads(leader)) {
      return;
    }
    long durationMs = Arrays.stream(durationsMs).max().orElseThrow();
    String observed =
        "submit() calls in the minority returned after %d ms, although server %d is still the leader"
            .formatted(durationMs, leader);
    if (durationMs < MIN_TIMEOUT_MS) {
      CheckFailedError.fatal("%s; they must keep waiting", observed);
    }
    counters.note(observed + "; this only costs a retry, but they can keep waiting");
  }

  public void healPartition() {
    isHealed.set(true);
    counters.connectAll();
  }

  public void checkSubmitsReturnWrongLeader() throws InterruptedException, ExecutionException {
    Requirement deadline = Requirement.DEPOSED_SUBMIT; // 1 s by default
    if (!CounterCluster.isDoneWithin(submits, deadline.limit())) {
      CheckFailedError.fatal(
          "expected WrongLeader within %s, but submit() calls on the old leader did not return"
              + " after the partition healed",
          deadline.describeLimit());
    }
  }
}
