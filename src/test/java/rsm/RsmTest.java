package rsm;

import static org.junit.jupiter.api.Assertions.fail;

import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.LabTest;
import labkit.cluster.ServerGroup.Sides;
import labkit.cluster.raft.DiskSizes;
import labkit.labs.rsm.Counter.Dec;
import labkit.labs.rsm.CounterCluster;
import labkit.labs.rsm.CounterCluster.Increment;
import org.junit.jupiter.api.Test;

/** The course's tests for Lab 4A, plus the one 4C test that needs no key/value server. */
@LabTest(with = {ScriptTest.class, ContractRsmTest.class})
class RsmTest {

  private static final int SERVERS = CounterCluster.SERVERS;
  private static final int NO_SNAPSHOTS = -1;
  private static final long SECOND_MS = 1000;
  private static final long MIN_TIMEOUT_MS = 1500;
  private static final int INCREMENTS_BEFORE_RESTART = 100;
  private static final int SUBMITS_DURING_SHUTDOWN = 100;

  /** The Rsm under test. */
  RsmPeer.Factory rsm() {
    return Rsm::new;
  }

  // Does every operation return its result, and get executed on all replicas?
  @Test
  void TestBasic4A() throws InterruptedException {
    int increments = 10;
    CounterCluster counters = open("Test RSM basic");

    incrementOneByOne(counters, increments);

    counters.cluster().end();
  }

  // Does each of many concurrent submit() calls get its own result?
  @Test
  void TestConcurrent4A() throws Exception {
    int submits = 50;
    CounterCluster counters = open("Test concurrent submit");

    counters.inParallel(submits, _ -> counters::inc).get();

    counters.checkIncrements(submits);
    counters.cluster().end();
  }

  // Does the service continue without its leader, and does the old leader catch up?
  @Test
  void TestLeaderFailure4A() throws InterruptedException {
    CounterCluster counters = open("Test Leader Failure");
    int before = counters.inc();
    counters.checkCounter(before, SERVERS);

    int leader = counters.leader();
    counters.cluster().servers().disconnect(leader);
    int after = counters.inc();
    counters.checkCounter(after, SERVERS - 1);

    counters.cluster().servers().connect(leader);
    counters.checkCounter(after, SERVERS);
    counters.cluster().end();
  }

  // Do submit() calls on a minority leader block while it is the leader, and never succeed?
  @Test
  void TestLeaderPartition4A() throws Exception {
    int submits = 100;
    CounterCluster counters = open("Test Leader Partition");
    int before = counters.inc();
    counters.checkCounter(before, SERVERS);

    int leader = counters.leader();
    counters.cluster().log("partition leader %d", leader);
    Sides sides = counters.cluster().servers().partitionLeader(leader);
    AtomicBoolean healed = new AtomicBoolean();
    long[] durationsMs = new long[submits];
    LongSupplier clock = counters.cluster().run().events()::nowNanos;
    Future<?> decs =
        counters.inParallel(
            submits,
            i ->
                () -> {
                  long start = clock.getAsLong();
                  submitInMinority(counters, leader, i, healed);
                  durationsMs[i] = TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - start);
                  return null;
                });
    Thread.sleep(10);
    int after = counters.inc(sides.majority());
    // A leader that cannot reach a majority may step down and abandon them (Ongaro's thesis, §6.2).
    if (isDoneWithin(decs, SECOND_MS) && counters.leads(leader)) {
      judgeTimeout(counters, leader, Arrays.stream(durationsMs).max().orElseThrow());
    }

    healed.set(true);
    counters.cluster().servers().connectAll();
    if (!isDoneWithin(decs, Requirement.DEPOSED_SUBMIT.limit().toMillis())) { // 1 s by default
      CheckFailedError.fatal(
          "submit() calls on the old leader did not return after the partition healed");
    }
    counters.checkCounter(after, SERVERS);
    counters.cluster().end();
  }

  // Is the state rebuilt from the log after a restart?
  @Test
  void TestRestartReplay4A() throws InterruptedException {
    CounterCluster counters = open("Test Restart");

    incrementRestartIncrement(counters);

    Thread.sleep(SECOND_MS);
    counters.checkCounter(INCREMENTS_BEFORE_RESTART + 1, SERVERS);
    counters.cluster().end();
  }

  // Can the servers be shut down during submit() calls? As at MIT, they stop like killed processes.
  @Test
  void TestShutdown4A() throws Exception {
    CounterCluster counters = open("Test Shutdown");

    shutDownDuringSubmits(counters);

    // Without this step, a service that rejects every operation would pass.
    counters.restartAll();
    counters.inc();
    counters.cluster().end();
  }

  // If the service is shut down during submit() calls, does it restart with everything committed?
  @Test
  void TestRestartSubmit4A() throws Exception {
    CounterCluster counters = open("Test Restart and submit");
    incrementRestartIncrement(counters);
    Thread.sleep(SECOND_MS);

    shutDownDuringSubmits(counters);
    counters.restartAll();

    int after = counters.inc();
    counters.checkCounter(after, SERVERS);
    counters.cluster().end();
  }

  // Are snapshots taken, so that the log stays short, and restored after a restart?
  @Test
  void TestSnapshot4C() throws InterruptedException {
    int increments = 100;
    int maxRaftState = 1000;
    CounterCluster counters = new CounterCluster(rsm(), maxRaftState);
    counters.cluster().begin("Test creating and restoring snapshot");
    for (int i = 0; i < increments; i++) {
      counters.inc();
    }
    counters.checkCounter(increments, SERVERS);

    int size = counters.cluster().servers().raftStateSize();
    if (size > 2 * maxRaftState) {
      fail(
          "logs were not trimmed (%d > 2 * %d)%s"
              .formatted(
                  size,
                  maxRaftState,
                  DiskSizes.ofLargeStates(counters.cluster().servers(), 2 * maxRaftState)));
    }

    counters.crashAll();
    counters.restartAll();
    counters.inc();
    counters.checkCounter(increments + 1, SERVERS);
    counters.cluster().end();
  }

  // ---- steps

  private CounterCluster open(String title) {
    CounterCluster counters = new CounterCluster(rsm(), NO_SNAPSHOTS);
    counters.cluster().begin(title);
    return counters;
  }

  private static void incrementOneByOne(CounterCluster counters, int times)
      throws InterruptedException {
    for (int i = 0; i < times; i++) {
      Increment increment = counters.tryInc();
      int value = increment.value();
      if (value != i + 1) {
        // The first words are the course's, and give the counter's old value as the expected one.
        fail(
            "expected %d instead of %d, which means that incrementing the counter from %d did not return %d%s"
                .formatted(i, value, i, i + 1, increment.wrong()));
      }
      counters.checkCounter(value, SERVERS);
    }
  }

  private static void incrementRestartIncrement(CounterCluster counters)
      throws InterruptedException {
    incrementOneByOne(counters, INCREMENTS_BEFORE_RESTART);

    counters.crashAll();
    Thread.sleep(SECOND_MS);
    counters.restartAll();

    int value = counters.inc();
    if (value != INCREMENTS_BEFORE_RESTART + 1) {
      fail("expected %d got %d".formatted(INCREMENTS_BEFORE_RESTART + 1, value));
    }
  }

  private static void shutDownDuringSubmits(CounterCluster counters) throws Exception {
    Future<?> submits =
        counters.inParallel(
            SUBMITS_DURING_SHUTDOWN,
            _ ->
                () -> {
                  counters.submitNull();
                  return null;
                });
    Thread.sleep(20);
    counters.crashAll();

    // The clients give up after 10 s. The result does not matter, because only a crash in the
    // test's
    // own JVM can leave one blocked, and a killed process would not.
    boolean _ = isDoneWithin(submits, 11 * SECOND_MS);
  }

  // The old leader's entry is not in the majority's logs, and the majority has committed a
  // different entry at its index. The operation must therefore never succeed, even after the
  // partition heals.
  private static void submitInMinority(
      CounterCluster counters, int leader, int i, AtomicBoolean healed) {
    SubmitResult result = counters.submitTo(leader, new Dec());
    if (result instanceof SubmitResult.Done) {
      CheckFailedError.fatal(
          healed.get()
              ? "the submit() on thread client-%d was made on a leader in the minority, but succeeded after the partition healed"
              : "Submit %d in minority completed",
          i);
    }
  }

  // A longer timeout expires before the check only if the election was slow, which is bad luck.
  private static void judgeTimeout(CounterCluster counters, int leader, long durationMs) {
    String observed =
        "submit() calls in the minority returned after %d ms, although server %d is still the leader"
            .formatted(durationMs, leader);
    if (durationMs < MIN_TIMEOUT_MS) {
      CheckFailedError.fatal("%s; they must keep waiting", observed);
    }
    counters
        .cluster()
        .run()
        .note(observed + "; this only costs a retry, but they can keep waiting");
  }

  private static boolean isDoneWithin(Future<?> all, long limitMs)
      throws InterruptedException, ExecutionException {
    try {
      all.get(limitMs, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException _) {
      return false;
    }
  }
}
