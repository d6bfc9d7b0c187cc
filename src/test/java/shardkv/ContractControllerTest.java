package shardkv;

import static labkit.cluster.Expect.expect;
import static shardkv.ShardTestSteps.FIRST_GROUP;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import labkit.cluster.ClientConnections;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.clients.Await;
import labkit.cluster.clients.RequestRelay;
import labkit.cluster.clients.Rounds;
import labkit.events.Harm;
import org.junit.jupiter.api.Test;
import shardkv.StoreTestInterlude.Fate;

/**
 * Not the course's, but run with its tests: what {@link ShardController} promises and no other test
 * asks for. Each test names its promise.
 */
@LabTest
class ContractControllerTest extends ShardTestSolution {

  private static final int THIRD = 3;

  /** At how many of its requests a controller is stopped, if there is time for all. */
  private static final int MAX_STOPS = 30;

  /** Enough to store the next configuration and to freeze some shards. */
  private static final int SOME_REQUESTS = 6;

  /** How often a new controller asks the store before it moves shards, and some more. */
  private static final int READS = 4;

  /** A controller has stored the next configuration by then; lab5.md states it. */
  private static final Duration TIME_TO_STORE = Duration.ofSeconds(1);

  // Promise (initController): whatever request of a change was a controller's last, another one
  // completes the change: all keys are there, no group keeps a copy, and the next change can begin.
  @Test
  void TestContractEachRequest5B() throws Exception {
    ShardTestSteps steps =
        withKeys(
            Net.RELIABLE,
            "Test contract, not the course's (5B): a controller stops at any request");
    ShardTestCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    cluster.startGroup(THIRD);
    List<Integer> stops = drawStops(steps);
    for (int round : Rounds.upTo(stops.size())) {
      int requests = stops.get(round);
      StepTestLog log = new StepTestLog();
      ShardConfig before = steps.query();
      changeInPart(cluster, before, SECOND, requests, log);
      ClientConnections connections = cluster.makeConnections();
      recover(cluster, connections, log.around(it -> it.sendBy(connections)));
      ShardConfig after = steps.query();
      steps.checkShards();
      checkDeleted(steps, log, after);
      joinOrLeave(steps.controller(), after, THIRD);
      expect(
          steps.query().num() == after.num() + 1,
          "no configuration follows number %d, after a controller has stopped at its request %d",
          after.num(),
          requests + 1);
    }
    end(steps);
  }

  /**
   * The numbers of requests after which to stop a controller, in random order. They range over a
   * whole change of this solution, so a slow one is stopped everywhere, too, given enough seeds.
   */
  private static List<Integer> drawStops(ShardTestSteps steps) {
    ShardTestCluster cluster = steps.cluster();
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
    // Few requests go to the store, at the beginning and at the end, but each of them matters.
    int count = Math.max(requests.get(), 1);
    List<Integer> stops = new ArrayList<>(IntStream.range(0, count).boxed().toList());
    Random random = cluster.cluster().run().random();
    while (stops.size() > MAX_STOPS) {
      stops.remove(/* index */ random.nextInt(READS, stops.size() - READS));
    }
    Collections.shuffle(stops, random);
    return stops;
  }

  /** A new controller, whose requests take this way, completes what another one has begun. */
  private static void recover(
      ShardTestCluster cluster, ClientConnections connections, RequestRelay way) {
    cluster.makeController(connections, way.over(connections)).controller().initController();
  }

  /** A controller lets a group join or leave, and is cut off after this number of requests. */
  private static void changeInPart(
      ShardTestCluster cluster, ShardConfig before, int group, int requests, StepTestLog log)
      throws InterruptedException {
    ClientConnections connections = cluster.makeConnections();
    StoppingTestServers stopping = new StoppingTestServers(connections, requests);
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
            : before.join(group, ShardTestCluster.serversOf(group)));
    return true;
  }

  /** A group that has returned a shard, and is asked for it once more, has nothing to return. */
  private static void checkDeleted(ShardTestSteps steps, StepTestLog log, ShardConfig now)
      throws InterruptedException {
    ClientConnections connections = steps.cluster().cluster().makeConnections();
    for (StepTestLog.Step step : log.all()) {
      Optional<String> key = steps.keyIn(step.reply());
      if (key.isEmpty()) {
        continue; // it returned no shard
      }
      for (String reply : StepTestLog.sendAgain(step, connections)) {
        expect(
            Harm.SPACE,
            steps.keyIn(reply).isEmpty(),
            "%s has not deleted shard %d, which group %d serves since configuration %d, though"
                + " initController() has returned",
            step.request().server(),
            ShardConfig.shardOf(key.get()),
            now.groupOf(ShardConfig.shardOf(key.get())),
            now.num());
      }
    }
  }

  // Promise (initController): others may complete a change and begin the next one between any two
  // requests of a new controller.
  @Test
  void TestContractOthersGoOn5C() throws Exception {
    ShardTestSteps steps =
        withKeys(
            Net.RELIABLE,
            "Test contract, not the course's (5C): others go on between two requests");
    ShardTestCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    cluster.startGroup(THIRD);
    for (int round : Rounds.upTo(READS)) {
      changeInPart(cluster, steps.query(), SECOND, SOME_REQUESTS, new StepTestLog());
      ClientConnections connections = cluster.makeConnections();
      StoreTestInterlude way =
          new StoreTestInterlude(connections, round + 1, Fate.DELAYED_REPLY, () -> goOn(cluster));
      recover(cluster, connections, way);
      way.end();
      cluster.makeController().controller().initController();
      steps.checkShards();
    }
    end(steps);
  }

  /** One controller completes a change, and another one begins the next. */
  private static void goOn(ShardTestCluster cluster) throws InterruptedException {
    ShardController other = cluster.makeController().controller();
    other.initController();
    changeInPart(cluster, ShardTestSteps.query(other), THIRD, SOME_REQUESTS, new StepTestLog());
  }

  // Promise (changeConfigTo): it changes nothing if another controller was first, also if the
  // request that was to store its own configuration was lost.
  @Test
  void TestContractLostRequest5C() throws Exception {
    ShardTestSteps steps =
        withKeys(
            Net.RELIABLE,
            "Test contract, not the course's (5C): others are first, as a request is lost");
    ShardTestCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    cluster.startGroup(THIRD);
    for (int round : Rounds.upTo(READS)) {
      if (!steps.query().isMember(SECOND)) {
        check(ShardTestSteps.joinStarted(steps.controller(), SECOND), "group 2 does not join");
      }
      ShardConfig before = steps.query();
      ClientConnections connections = cluster.makeConnections();
      StoreTestInterlude way =
          new StoreTestInterlude(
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
    end(steps);
  }

  // Promise (changeConfigTo): it returns if another controller was first, also if that one is gone
  // for good and has completed nothing.
  @Test
  void TestContractGoneForGood5C() throws Exception {
    ShardTestSteps steps =
        withKeys(
            Net.RELIABLE,
            "Test contract, not the course's (5C): a controller that never comes back");
    ShardTestCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    cluster.startGroup(THIRD);
    for (int round : Rounds.upTo(MAX_STOPS / SOME_REQUESTS)) {
      int requests = 1 + round * SOME_REQUESTS;
      ShardConfig before = steps.query();
      changeInPart(cluster, before, SECOND, requests, new StepTestLog());
      ShardController second = cluster.makeController().controller();
      CompletableFuture<Boolean> change =
          cluster.cluster().run().fork("controller B", () -> joinOrLeave(second, before, THIRD));
      check(
          isDoneWithin(change, PATIENCE_SECONDS),
          "changeConfigTo of a controller has not returned for %d s; another one had begun"
              + " configuration %d, and is gone for good after %d requests",
          PATIENCE_SECONDS,
          before.num() + 1,
          requests);
      cluster.makeController().controller().initController();
      check(
          steps.query().num() > before.num(),
          "initController() has not completed configuration %d",
          before.num() + 1);
      steps.checkShards();
    }
    end(steps);
  }

  // Promise (changeConfigTo): it returns when others have completed the change, also if a group of
  // it is gone for good.
  @Test
  void TestContractOvertaken5C() throws Exception {
    ShardTestSteps steps =
        withKeys(
            Net.RELIABLE, "Test contract, not the course's (5C): a controller that was overtaken");
    ShardTestCluster cluster = steps.cluster();
    cluster.startGroup(SECOND);
    cluster.cluster().group(SECOND).crashAll();
    ClientConnections connections = cluster.makeConnections();
    StepTestLog log = new StepTestLog();
    ShardTestCluster.TestController slow =
        cluster.makeController(
            connections, log.around(it -> it.sendBy(connections)).over(connections));
    ShardConfig before = steps.query();
    CompletableFuture<Boolean> change =
        cluster
            .cluster()
            .run()
            .fork("controller A", () -> joinOrLeave(slow.controller(), before, SECOND));
    Thread.sleep(TIME_TO_STORE);
    Await.until(
        Duration.ofSeconds(PATIENCE_SECONDS), () -> change.isDone() || log.hasStepAt(SECOND));
    slow.connections().disconnect();
    cluster.cluster().group(SECOND).startAll();
    steps.controller().initController();
    check(steps.query().isMember(SECOND), "group 2 has not joined when it is back");
    check(steps.leave(SECOND), "group 2 does not leave");
    slow.connections().connect();
    check(
        isDoneWithin(change, PATIENCE_SECONDS),
        "a controller asks group 2 for %d s, which has left for good",
        PATIENCE_SECONDS);
    check(!steps.query().isMember(SECOND), "group 2 is a member again");
    check(steps.query().isMember(FIRST_GROUP), "group 1 is no member");
    steps.checkShards();
    end(steps);
  }
}
