package shardkv;

import static labkit.labs.shardkv.ShardSteps.FIRST_GROUP;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import labkit.Requirement;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.PutCounts;
import labkit.labs.shardkv.ControllerRounds;
import labkit.labs.shardkv.ControllerRounds.Return;
import labkit.labs.shardkv.ShardCluster;
import labkit.labs.shardkv.ShardSteps;
import org.junit.jupiter.api.Test;

/** The course's tests for Labs 5B and 5C: controllers that fail, and concurrent controllers. */
@LabTest
class ShardControllerTest extends AbstractShardTest {

  private static final Duration LONG_CLIENTS_RUN = Duration.ofSeconds(60);

  /** The first key's shard moves in every round in which a controller fails. */
  private static final List<String> MOVING_KEYS = List.of("k2", "k0");

  /**
   * A join or a leave pauses briefly once its change has finished. CHANGE_AFTER_RESTART is 4.8 s.
   */
  private static final int CHANGE_SECONDS =
      (int) Requirement.CHANGE_AFTER_RESTART.limit().plus(ShardSteps.AFTER_CHANGE).toSeconds();

  // ---- 5B: a new controller finishes an interrupted change

  // Does a change wait for a group that is down?
  @Test
  void TestJoinLeave5B() throws Exception {
    ShardSteps steps = withKeys(Net.RELIABLE, "Test (5B): Join/leave while a shardgrp is down...");
    int before = steps.query().num();
    ServerGroup first = steps.cluster().cluster().group(FIRST_GROUP);
    first.crashAll();
    CompletableFuture<Boolean> joining =
        steps.cluster().cluster().run().fork("controller", () -> steps.join(SECOND));
    check(
        !isDoneWithin(joining, 2),
        "Join finished %s, although group %d was down and could not hand over its shards",
        joining.getNow(false),
        FIRST_GROUP);
    first.startAll();
    // Longer than the course's 2 s, to leave time for an election and all the moves.
    check(isDoneWithin(joining, CHANGE_SECONDS), "Join didn't complete");
    check(joining.get(), "TestJoinLeave5B: Join returned false");
    int num = steps.query().num();
    check(num == before + 1, "wrong num %d expected %d ", num, before + 1);

    ServerGroup second = steps.cluster().cluster().group(SECOND);
    second.crashAll();
    CompletableFuture<Boolean> leaving =
        steps.cluster().cluster().run().fork("controller", () -> steps.leave(FIRST_GROUP));
    check(
        !isDoneWithin(leaving, 2),
        "Leave finished, although group %d was down and could not install the shards",
        SECOND);
    second.startAll();
    check(isDoneWithin(leaving, CHANGE_SECONDS), "Leave didn't complete");
    check(leaving.get(), "TestJoinLeave5B: Leave failed false");
    steps.checkAll();
    end(steps);
  }

  @Test
  void TestRecoverCtrler5B() throws Exception {
    recover(5, Net.RELIABLE, Return.NEVER, "Test (5B): recover controller ...");
  }

  /** Does the next controller finish the change that another one started? */
  private void recover(int count, Net net, Return returns, String title) throws Exception {
    ShardSteps steps = withKeys(net, title);
    ControllerRounds rounds = new ControllerRounds(steps);
    for (int i = 0; i < count; i++) {
      rounds.run(returns, true);
    }
    end(steps);
  }

  // ---- 5C: concurrent controllers

  @Test
  void TestConcurrentReliable5C() throws Exception {
    compete(Net.RELIABLE);
  }

  @Test
  void TestAcquireLockConcurrentUnreliable5C() throws Exception {
    compete(Net.UNRELIABLE);
  }

  /** When several controllers compete, does only one of them start the next change? */
  private void compete(Net net) throws Exception {
    ShardSteps steps = withKeys(net, "Test (5C): Concurrent ctrlers ...");
    new ControllerRounds(steps).compete();
    end(steps);
  }

  // Does a controller that reconnects notice that it has been superseded?
  @Test
  void TestPartitionControllerJoin5C() throws Exception {
    ShardSteps steps = withKeys(Net.RELIABLE, "Test (5C): partition controller in join...");
    ShardCluster cluster = steps.cluster();
    ShardCluster.TestController first = cluster.makeController();
    first.controller().initController();
    cluster.startGroup(SECOND);
    cluster.cluster().group(SECOND).crashAll();
    CompletableFuture<Boolean> joining =
        cluster
            .cluster()
            .run()
            .fork("controller A", () -> ShardSteps.joinStarted(first.controller(), SECOND));
    Thread.sleep(Duration.ofSeconds(1));
    first.connections().disconnect();
    Thread.sleep(Duration.ofSeconds(1));
    cluster.cluster().group(SECOND).startAll();

    ShardController second = cluster.makeController().controller();
    second.initController();
    check(ShardSteps.query(second).isMember(SECOND), "Didn't recover gid %d", SECOND);
    first.connections().connect();
    joining.get();
    Thread.sleep(Duration.ofSeconds(1));
    steps.checkAll();
    end(steps);
  }

  @Test
  void TestPartitionRecoveryReliableNoClerk5C() throws Exception {
    recover(5, Net.RELIABLE, Return.LATE, "Test (5C): controllers with leased leadership ...");
  }

  @Test
  void TestPartitionRecoveryUnreliableNoClerk5C() throws Exception {
    recover(3, Net.UNRELIABLE, Return.LATE, "Test (5C): controllers with leased leadership ...");
  }

  @Test
  void TestPartitionRecoveryReliableClerks5C() throws Exception {
    recoverWithClerks(5, Net.RELIABLE);
  }

  @Test
  void TestPartitionRecoveryUnreliableClerks5C() throws Exception {
    recoverWithClerks(3, Net.UNRELIABLE);
  }

  /** Is the service linearizable, even for keys in a shard that a controller left half moved? */
  private void recoverWithClerks(int count, Net net) throws Exception {
    ShardSteps steps = setUp(net, "Test (5C): controllers with leased leadership ...");
    CompletableFuture<PutCounts> running = runClients(steps, 5, LONG_CLIENTS_RUN, MOVING_KEYS);
    ControllerRounds rounds = new ControllerRounds(steps);
    for (int i = 0; i < count; i++) {
      rounds.run(Return.LATE, false);
    }
    running.get();
    steps.cluster().checkHistory();
    end(steps);
  }
}
