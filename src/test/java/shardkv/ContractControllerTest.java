package shardkv;

import static labkit.cluster.Expect.expect;
import static labkit.labs.shardkv.ShardSteps.FIRST_GROUP;
import static labkit.labs.shardkv.ShardSteps.PATIENCE_SECONDS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import labkit.Requirement;
import labkit.cluster.ClientConnections;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.clients.Await;
import labkit.cluster.clients.RequestRelay;
import labkit.cluster.clients.Rounds;
import labkit.events.Harm;
import labkit.labs.shardkv.ShardCluster;
import labkit.labs.shardkv.ShardSteps;
import labkit.labs.shardkv.StepLog;
import labkit.labs.shardkv.StoppingServers;
import labkit.labs.shardkv.StoreInterlude;
import labkit.labs.shardkv.StoreInterlude.Fate;
import org.junit.jupiter.api.Test;

/**
 * Contract tests, which the kit adds to the course's tests. They check guarantees of {@link
 * ShardController} that no other test covers. Each test's comment names its guarantee.
 */
@LabTest
class ContractControllerTest extends AbstractShardTest {

  private static final int THIRD = 3;
  private static final int FOURTH = 4;

  /** The number of different requests at which a controller is stopped, if time allows. */
  private static final int MAX_STOPS = 30;

  /** Enough requests to store the next configuration and freeze some shards. */
  private static final int SOME_REQUESTS = 6;

  /**
   * Slightly more than the number of store requests a new controller makes before moving shards.
   */
  private static final int READS = 4;

  // Contract (initController): no matter at which request a controller stops, another one finishes
  // its change. Afterward all keys are present, no group keeps a stale copy, and the next change
  // can start. That controller may have been running since an earlier configuration.
  @Test
  void TestContractEachRequest5B() throws Exception {
    ShardSteps steps =
        withKeys(Net.RELIABLE, "Contract test (5B): a controller stops at any request");
    ShardCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    cluster.startGroup(THIRD);
    List<Integer> stops = drawStops(steps);
    StepLog log = new StepLog();
    ShardController successor = loggedController(cluster, log).controller();
    for (int round : Rounds.upTo(stops.size())) {
      int requests = stops.get(round);
      ShardConfig before = steps.query();
      changePartway(cluster, before, SECOND, requests, log);
      successor.initController();
      ShardConfig after = steps.query();
      steps.checkShards();
      checkDeleted(steps, log, after);
      log = new StepLog();
      successor = loggedController(cluster, log).controller();
      if (round % 2 == 0) {
        ShardSteps.query(successor);
      }
      joinOrLeave(steps.controller(), after, THIRD);
      expect(
          steps.query().num() == after.num() + 1,
          "no change succeeded after configuration %d, once a controller had stopped"
              + " at its request number %d",
          after.num(),
          requests + 1);
    }
    end(steps);
  }

  /**
   * Picks the request counts at which to stop a controller, in random order. They span one whole
   * change as this solution performs it, so given enough seeds, even a solution that sends many
   * requests is stopped at every point.
   */
  private static List<Integer> drawStops(ShardSteps steps) {
    ShardCluster cluster = steps.cluster();
    ClientConnections connections = cluster.makeConnections();
    AtomicInteger requests = new AtomicInteger();
    RequestRelay counting =
        request -> {
          requests.incrementAndGet();
          return request.sendBy(connections);
        };
    // The first change also waits for group 2 to elect a leader, so only the second one is counted.
    joinOrLeave(steps.controller(), steps.query(), SECOND);
    joinOrLeave(
        cluster.makeController(connections, counting.over(connections)).controller(),
        steps.query(),
        SECOND);
    // Only a few requests go to the store, at the start and the end, but each of them matters.
    int count = Math.max(requests.get(), 1);
    List<Integer> stops = new ArrayList<>(IntStream.range(0, count).boxed().toList());
    Random random = cluster.cluster().run().random();
    while (stops.size() > MAX_STOPS) {
      stops.remove(/* index */ random.nextInt(READS, stops.size() - READS));
    }
    Collections.shuffle(stops, random);
    return stops;
  }

  /**
   * Has a new controller finish an incomplete change, sending its requests through the given relay.
   */
  private static void recover(
      ShardCluster cluster, ClientConnections connections, RequestRelay way) {
    cluster.makeController(connections, way.over(connections)).controller().initController();
  }

  /**
   * Has a controller add or remove a group, and disconnects it after the given number of requests.
   */
  private static void changePartway(
      ShardCluster cluster, ShardConfig before, int group, int requests, StepLog log)
      throws InterruptedException {
    ClientConnections connections = cluster.makeConnections();
    StoppingServers stopping = new StoppingServers(connections, requests);
    ShardController failing =
        cluster.makeController(connections, log.around(stopping).over(connections)).controller();
    CompletableFuture<Boolean> change =
        cluster.cluster().run().fork("controller A", () -> joinOrLeave(failing, before, group));
    while (!change.isDone() && !stopping.isCutOff()) {
      Thread.sleep(1);
    }
  }

  private static boolean joinOrLeave(ShardController controller, ShardConfig before, int group) {
    controller.changeConfigTo(
        before.isMember(group)
            ? before.leave(group)
            : before.join(group, ShardCluster.serversOf(group)));
    return true;
  }

  /** Checks that a group which handed over a shard returns no data when it is asked again. */
  private static void checkDeleted(ShardSteps steps, StepLog log, ShardConfig now)
      throws InterruptedException {
    ClientConnections connections = steps.cluster().cluster().makeConnections();
    for (StepLog.Step step : log.all()) {
      Optional<String> key = steps.keyIn(step.reply());
      if (key.isEmpty()) {
        continue; // it returned no shard
      }
      for (String reply : StepLog.sendAgain(step, connections)) {
        expect(
            Harm.SPACE,
            steps.keyIn(reply).isEmpty(),
            "%s has not deleted shard %d, although group %d has served it since"
                + " configuration %d and initController() has returned",
            step.request().server(),
            ShardConfig.shardOf(key.get()),
            now.groupOf(ShardConfig.shardOf(key.get())),
            now.num());
      }
    }
  }

  // Contract (initController): between any two requests of a new controller, other controllers may
  // finish one change and start the next.
  @Test
  void TestContractOthersGoOn5C() throws Exception {
    ShardSteps steps =
        withKeys(Net.RELIABLE, "Contract test (5C): other controllers act between two requests");
    ShardCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    cluster.startGroup(THIRD);
    for (int round : Rounds.upTo(READS)) {
      changePartway(cluster, steps.query(), SECOND, SOME_REQUESTS, new StepLog());
      ClientConnections connections = cluster.makeConnections();
      StoreInterlude way =
          new StoreInterlude(
              connections,
              round + 1,
              Fate.DELAYED_REPLY,
              () -> finishAndStartNextChange(cluster, THIRD));
      recover(cluster, connections, way);
      way.end();
      cluster.makeController().controller().initController();
      steps.checkShards();
    }
    end(steps);
  }

  // Contract (changeConfigTo): the same may happen to the controller that began the change. Here
  // the next change reverses it, so a controller that compares the first configuration with the
  // third sees no shards to move.
  @Test
  void TestContractStalledChange5C() throws Exception {
    ShardSteps steps =
        withKeys(Net.RELIABLE, "Contract test (5C): a controller stalls while others move on");
    ShardCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    for (int round : Rounds.upTo(READS)) {
      ClientConnections connections = cluster.makeConnections();
      StoreInterlude way =
          new StoreInterlude(
              connections,
              round + 1,
              Fate.DELAYED_REPLY,
              () -> finishAndStartNextChange(cluster, SECOND));
      joinOrLeave(
          cluster.makeController(connections, way.over(connections)).controller(),
          steps.query(),
          SECOND);
      way.end();
      cluster.makeController().controller().initController();
      steps.checkShards();
    }
    end(steps);
  }

  /** One controller finishes a change, and another starts to add or remove the group. */
  private static void finishAndStartNextChange(ShardCluster cluster, int group)
      throws InterruptedException {
    ShardController other = cluster.makeController().controller();
    other.initController();
    changePartway(cluster, ShardSteps.query(other), group, SOME_REQUESTS, new StepLog());
  }

  // Contract (changeConfigTo): it changes nothing if another controller got there first, even if
  // the request to store its own configuration was lost.
  @Test
  void TestContractLostRequest5C() throws Exception {
    ShardSteps steps =
        withKeys(
            Net.RELIABLE, "Contract test (5C): another controller wins while a request is lost");
    ShardCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    cluster.startGroup(THIRD);
    for (int round : Rounds.upTo(READS)) {
      if (!steps.query().isMember(SECOND)) {
        check(ShardSteps.joinStarted(steps.controller(), SECOND), "group 2 did not join");
      }
      ShardConfig before = steps.query();
      ClientConnections connections = cluster.makeConnections();
      StoreInterlude way =
          new StoreInterlude(
              connections,
              round + 1,
              Fate.LOST_REQUEST,
              () -> joinOrLeave(cluster.makeController().controller(), before, THIRD));
      joinOrLeave(
          cluster.makeController(connections, way.over(connections)).controller(), before, SECOND);
      way.end();
      cluster.makeController().controller().initController();
      steps.checkShards();
    }
    loseToSameShards(steps);
    end(steps);
  }

  /** The two proposals assign the same shards, and differ only in the new group's servers. */
  private static void loseToSameShards(ShardSteps steps) throws Exception {
    ShardCluster cluster = steps.cluster();
    if (!cluster.canRenameServers()) {
      return;
    }
    List<String> otherServers = cluster.startGroup(THIRD, FOURTH);
    for (int round : Rounds.upTo(READS)) {
      if (steps.query().isMember(THIRD)) {
        joinOrLeave(steps.controller(), steps.query(), THIRD);
      }
      ShardConfig before = steps.query();
      AtomicBoolean hasRivalWon = new AtomicBoolean();
      ClientConnections connections = cluster.makeConnections();
      StoreInterlude way =
          new StoreInterlude(
              connections,
              round + 1,
              Fate.LOST_REQUEST,
              () -> hasRivalWon.set(joinUntilInstall(cluster, before, THIRD)));
      cluster
          .makeController(connections, way.over(connections))
          .controller()
          .changeConfigTo(before.join(THIRD, otherServers));
      way.end();
      cluster.makeController().controller().initController();
      expect(
          !hasRivalWon.get() || !steps.query().serversOf(THIRD).equals(otherServers),
          "two controllers both went ahead with configuration %d, in which they gave group %d"
              + " different servers; after ErrMaybe, compare the whole stored configuration",
          before.num() + 1,
          THIRD);
      steps.checkShards();
    }
  }

  /** Disconnects the controller as it first turns to the new group. Returns whether it did. */
  private static boolean joinUntilInstall(ShardCluster cluster, ShardConfig before, int group)
      throws InterruptedException {
    ClientConnections connections = cluster.makeConnections();
    AtomicBoolean isCutOff = new AtomicBoolean();
    RequestRelay way =
        request -> {
          if (ShardCluster.serversOf(group).contains(request.server())
              && !isCutOff.getAndSet(true)) {
            connections.disconnect();
          }
          return request.sendBy(connections);
        };
    ShardController failing =
        cluster.makeController(connections, way.over(connections)).controller();
    CompletableFuture<Boolean> change =
        cluster.cluster().run().fork("controller A", () -> joinOrLeave(failing, before, group));
    while (!change.isDone() && !isCutOff.get()) {
      Thread.sleep(1);
    }
    return isCutOff.get();
  }

  // Contract (changeConfigTo): it returns if another controller got there first, even if that
  // controller has failed permanently without finishing anything.
  @Test
  void TestContractGoneForGood5C() throws Exception {
    ShardSteps steps =
        withKeys(Net.RELIABLE, "Contract test (5C): a controller that never comes back");
    ShardCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    cluster.startGroup(THIRD);
    for (int round : Rounds.upTo(MAX_STOPS / SOME_REQUESTS)) {
      int requests = 1 + round * SOME_REQUESTS;
      ShardConfig before = steps.query();
      changePartway(cluster, before, SECOND, requests, new StepLog());
      ShardController second = cluster.makeController().controller();
      CompletableFuture<Boolean> change =
          cluster.cluster().run().fork("controller B", () -> joinOrLeave(second, before, THIRD));
      check(
          isDoneWithin(change, PATIENCE_SECONDS),
          "a controller's changeConfigTo() has been blocked for %d s; another"
              + " controller started configuration %d and failed permanently after %d"
              + " requests, so do not wait for it",
          PATIENCE_SECONDS,
          before.num() + 1,
          requests);
      cluster.makeController().controller().initController();
      check(
          steps.query().num() > before.num(),
          "initController() did not finish the change to configuration %d",
          before.num() + 1);
      steps.checkShards();
    }
    end(steps);
  }

  // Contract (changeConfigTo): it returns once other controllers have finished the change, even if
  // one of the groups involved has left permanently.
  @Test
  void TestContractOvertaken5C() throws Exception {
    ShardSteps steps =
        withKeys(Net.RELIABLE, "Contract test (5C): a controller that was superseded");
    ShardCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    CutOffChange change = cutOffDuringChange(steps, SECOND);
    steps.controller().initController();
    check(steps.query().isMember(SECOND), "group 2 did not join after it restarted");
    check(steps.leave(SECOND), "group 2 did not leave");
    change.connections().connect();
    check(
        isDoneWithin(change.result(), PATIENCE_SECONDS),
        "a controller kept sending to group 2 for %d s, although that group has left"
            + " permanently",
        PATIENCE_SECONDS);
    check(!steps.query().isMember(SECOND), "group 2 is a member again, although it had left");
    check(steps.query().isMember(FIRST_GROUP), "group 1 is not a member");
    steps.checkShards();

    // Likewise if it is the group that hands over the shards that is down, in a join and a leave.
    cluster.startGroup(SECOND);
    for (int down : List.of(FIRST_GROUP, SECOND)) {
      int next = steps.query().num() + 1;
      CutOffChange _ = cutOffDuringChange(steps, down);
      steps.controller().initController();
      check(
          steps.query().num() == next,
          "initController() did not finish the change to configuration %d; did changeConfigTo()"
              + " store it, although group %d was down?",
          next,
          down);
    }
    steps.checkShards();
    end(steps);
  }

  // Contract (ShardService): a group rejects old steps even while a shard is frozen, when it has
  // the only copy.
  // Contract (changeConfigTo): it returns once another controller has finished its change, even if
  // no further change follows.
  @Test
  void TestContractInterruptedLeave5C() throws Exception {
    ShardSteps steps =
        withKeys(Net.RELIABLE, "Contract test (5C): a controller is cut off while a group leaves");
    ShardCluster cluster = steps.cluster();
    check(steps.join(SECOND), "group 2 did not join");
    StepLog firstLeave = new StepLog();
    joinOrLeave(loggedController(cluster, firstLeave).controller(), steps.query(), SECOND);
    check(ShardSteps.joinStarted(steps.controller(), SECOND), "group 2 did not rejoin");

    // Group 2 starts to leave again, but its frozen shards have nowhere to go.
    CutOffChange change = cutOffDuringChange(steps, FIRST_GROUP);
    firstLeave.sendAgain(cluster.cluster().makeConnections());

    steps.controller().initController();
    check(!steps.query().isMember(SECOND), "initController() did not finish removing group 2");
    cluster.cluster().removeGroup(SECOND);
    steps.checkShards();
    change.connections().connect();
    check(
        isDoneWithin(change.result(), PATIENCE_SECONDS),
        "changeConfigTo() has been blocked for %d s, although another controller has"
            + " finished its change and group 2 has left permanently",
        PATIENCE_SECONDS);
    end(steps);
  }

  /** A changeConfigTo() call whose controller has been disconnected. */
  private record CutOffChange(ClientConnections connections, CompletableFuture<Boolean> result) {}

  /**
   * Starts adding or removing group 2 while a group that the change needs is down. Once the
   * controller is stuck there, disconnects it and restarts that group.
   */
  private static CutOffChange cutOffDuringChange(ShardSteps steps, int down)
      throws InterruptedException {
    ShardCluster cluster = steps.cluster();
    cluster.cluster().group(down).crashAll();
    StepLog log = new StepLog();
    ShardCluster.TestController slow = loggedController(cluster, log);
    ShardConfig before = steps.query();
    CompletableFuture<Boolean> change =
        cluster
            .cluster()
            .run()
            .fork("controller A", () -> joinOrLeave(slow.controller(), before, SECOND));
    Thread.sleep(Requirement.NEXT_IS_STORED.limit()); // 1 s
    Await.until(Duration.ofSeconds(PATIENCE_SECONDS), () -> change.isDone() || log.hasStepAt(down));
    slow.connections().disconnect();
    cluster.cluster().group(down).startAll();
    return new CutOffChange(slow.connections(), change);
  }

  private static ShardCluster.TestController loggedController(ShardCluster cluster, StepLog log) {
    ClientConnections connections = cluster.makeConnections();
    return cluster.makeController(
        connections, log.around(it -> it.sendBy(connections)).over(connections));
  }
}
