package rsm;

import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.concurrent.Future;
import labkit.cluster.LabTest;
import labkit.cluster.ServerGroup.Sides;
import labkit.labs.rsm.CounterCluster;
import labkit.labs.rsm.CounterCluster.Increment;
import labkit.labs.rsm.MinorityLeader;
import org.junit.jupiter.api.Test;

/**
 * The course's tests for Lab 4A, plus the one 4C test that needs no key/value server. They use your
 * Rsm to replicate a counter on three servers. {@code inc()} submits an increment to one server
 * after another until it returns Done, and {@code checkCounter(value, n)} waits until n replicas
 * have that value.
 */
@LabTest(with = {ScriptTest.class, ContractRsmTest.class})
class RsmTest {

  private static final int SERVERS = CounterCluster.SERVERS;
  private static final int NO_SNAPSHOTS = -1;
  private static final Duration ONE_SECOND = Duration.ofSeconds(1);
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

    counters.end();
  }

  // Does each of many concurrent submit() calls get its own result?
  @Test
  void TestConcurrent4A() throws Exception {
    int submits = 50;
    CounterCluster counters = open("Test concurrent submit");

    counters.incConcurrently(submits);

    counters.checkIncrements(submits);
    counters.end();
  }

  // Does the service continue without its leader, and does the old leader catch up?
  @Test
  void TestLeaderFailure4A() throws InterruptedException {
    CounterCluster counters = open("Test Leader Failure");
    int before = counters.inc();
    counters.checkCounter(before, SERVERS);

    int leader = counters.leader();
    counters.disconnect(leader);
    int after = counters.inc();
    counters.checkCounter(after, SERVERS - 1);

    counters.connect(leader);
    counters.checkCounter(after, SERVERS);
    counters.end();
  }

  // Do submit() calls on a minority leader block while it is the leader, and never succeed?
  @Test
  void TestLeaderPartition4A() throws Exception {
    int submits = 100;
    CounterCluster counters = open("Test Leader Partition");
    int before = counters.inc();
    counters.checkCounter(before, SERVERS);

    // A leader in a minority partition receives submits, while the majority commits one operation.
    int leader = counters.leader();
    counters.log("partition leader %d", leader);
    Sides sides = counters.partitionLeader(leader);
    MinorityLeader oldLeader = MinorityLeader.submitTo(counters, leader, submits);
    Thread.sleep(10);
    int after = counters.inc(sides.majority());
    oldLeader.checkSubmitsKeepWaiting(ONE_SECOND);

    // Once it learns that it has been replaced, they must all return, and none may be executed.
    oldLeader.healPartition();
    oldLeader.checkSubmitsReturnWrongLeader();
    counters.checkCounter(after, SERVERS);
    counters.end();
  }

  // Is the state rebuilt from the log after a restart?
  @Test
  void TestRestartReplay4A() throws InterruptedException {
    CounterCluster counters = open("Test Restart");

    incrementRestartIncrement(counters);

    Thread.sleep(ONE_SECOND);
    counters.checkCounter(INCREMENTS_BEFORE_RESTART + 1, SERVERS);
    counters.end();
  }

  // Can the servers be shut down during submit() calls? As at MIT, they stop like killed processes.
  @Test
  void TestShutdown4A() throws Exception {
    CounterCluster counters = open("Test Shutdown");

    shutDownDuringSubmits(counters);

    // Without this step, a service that rejects every operation would pass.
    counters.startAll();
    counters.inc();
    counters.end();
  }

  // If the service is shut down during submit() calls, does it restart with everything committed?
  @Test
  void TestRestartSubmit4A() throws Exception {
    CounterCluster counters = open("Test Restart and submit");
    incrementRestartIncrement(counters);
    Thread.sleep(ONE_SECOND);

    shutDownDuringSubmits(counters);
    counters.startAll();

    int after = counters.inc();
    counters.checkCounter(after, SERVERS);
    counters.end();
  }

  // Are snapshots taken, so that the log stays short, and restored after a restart?
  @Test
  void TestSnapshot4C() throws InterruptedException {
    int increments = 100;
    int maxRaftState = 1000;
    CounterCluster counters = new CounterCluster(rsm(), maxRaftState);
    counters.begin("Test creating and restoring snapshot");
    for (int i = 0; i < increments; i++) {
      counters.inc();
    }
    counters.checkCounter(increments, SERVERS);
    counters.checkLogsTrimmed();

    counters.restartAll();
    counters.inc();
    counters.checkCounter(increments + 1, SERVERS);
    counters.end();
  }

  // ---- steps

  private CounterCluster open(String title) {
    CounterCluster counters = new CounterCluster(rsm(), NO_SNAPSHOTS);
    counters.begin(title);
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
    Thread.sleep(ONE_SECOND);
    counters.startAll();

    int value = counters.inc();
    if (value != INCREMENTS_BEFORE_RESTART + 1) {
      fail("expected %d got %d".formatted(INCREMENTS_BEFORE_RESTART + 1, value));
    }
  }

  private static void shutDownDuringSubmits(CounterCluster counters) throws Exception {
    Future<?> clients = counters.submitNullsInBackground(SUBMITS_DURING_SHUTDOWN);
    Thread.sleep(20);
    counters.crashAll();
    counters.awaitGivingUp(clients);
  }
}
