package shardkv;

import static labkit.labs.shardkv.ShardSteps.FIRST_GROUP;
import static labkit.labs.shardkv.ShardSteps.PATIENCE_SECONDS;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import kvraft.rpc.Err;
import labkit.cluster.ClientConnections;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.ServerGroup;
import labkit.cluster.TestRun;
import labkit.cluster.clients.ClerkTrials;
import labkit.cluster.clients.EdgeCases;
import labkit.cluster.clients.ManyClerks;
import labkit.cluster.clients.PlannedLosses;
import labkit.cluster.clients.RecordedStore;
import labkit.cluster.clients.RequestRelay;
import labkit.cluster.clients.Rounds;
import labkit.labs.shardkv.MovingKeys;
import labkit.labs.shardkv.ShardCluster;
import labkit.labs.shardkv.ShardSteps;
import labkit.labs.shardkv.StepLog;
import org.junit.jupiter.api.Test;

/**
 * Contract tests, which the kit adds to the course's tests. They check how clerks and controllers
 * cope with groups that are unresponsive for a long time, leave, or return under another identity.
 * Each test's comment names its guarantee.
 */
@LabTest
class ContractGroupsTest extends AbstractShardTest {

  private static final int THIRD = 3;
  private static final Duration SILENCE = Duration.ofSeconds(3);

  /** Waiting costs little in a simulation. */
  private static final Duration LONG_SILENCE = Duration.ofSeconds(30);

  // Contract (VersionedStore, changeConfigTo): clerks and controllers wait for an unresponsive
  // group, however long that takes. First all of a group's servers are down. Then a group's servers
  // are up but cannot form a majority.
  @Test
  void TestContractSilence5A() throws Exception {
    ShardSteps steps =
        withKeys(Net.RELIABLE, "Contract test (5A): a group is unresponsive for a long time");
    ShardCluster cluster = steps.cluster();
    check(steps.join(SECOND), "group 2 did not join");
    ServerGroup second = cluster.cluster().group(SECOND);
    second.crashAll();
    changeInSilence(steps, SECOND, second::startAll);
    ServerGroup first = cluster.cluster().group(FIRST_GROUP);
    first.all().forEach(first::disconnect);
    changeInSilence(steps, FIRST_GROUP, first::connectAll);
    cluster.checkHistory();
    end(steps);
  }

  /** A controller moves shards away from an unresponsive group while clients use those shards. */
  private static void changeInSilence(ShardSteps steps, int silent, Runnable heal)
      throws Exception {
    ShardCluster cluster = steps.cluster();
    TestRun run = cluster.cluster().run();
    ShardConfig before = steps.query();
    String key = MovingKeys.ONE_KEY_PER_SHARD.get(before.shards().indexOf(silent));
    RecordedStore writer = cluster.makeClerk();
    RecordedStore reader = cluster.makeClerk();
    CompletableFuture<Err> put = run.fork("writer", () -> writer.put(key, "new", 1));
    CompletableFuture<Err> get = run.fork("reader", () -> reader.get(key).err());
    CompletableFuture<Boolean> change =
        run.fork("controller", () -> ShardSteps.joinOrLeave(steps.controller(), SECOND));
    Duration silence = cluster.cluster().isSimulated() ? LONG_SILENCE : SILENCE;
    Thread.sleep(silence);
    check(
        !put.isDone(),
        "a Put returned %s while group %d was unresponsive; keep retrying",
        put.getNow(null),
        silent);
    check(
        !get.isDone(),
        "a Get returned %s while group %d was unresponsive; keep retrying",
        get.getNow(null),
        silent);
    check(
        !change.isDone(),
        "changeConfigTo returned while group %d was unresponsive; keep retrying",
        silent);
    heal.run();
    check(isDoneWithin(put, PATIENCE_SECONDS), unanswered("a Put", silent, silence));
    check(isDoneWithin(get, PATIENCE_SECONDS), unanswered("a Get", silent, silence));
    check(isDoneWithin(change, PATIENCE_SECONDS), unanswered("changeConfigTo", silent, silence));
    check(
        steps.query().num() == before.num() + 1,
        "changeConfigTo returned without making configuration %d current, after group"
            + " %d had been unresponsive for %d s",
        before.num() + 1,
        silent,
        silence.toSeconds());
  }

  private static String unanswered(String call, int group, Duration silence) {
    return "%s still has not returned %d s after group %d recovered from %d s of downtime"
        .formatted(call, PATIENCE_SECONDS, group, silence.toSeconds());
  }

  /**
   * A group that joins.
   *
   * @param number the group's number
   * @param servers the number in its servers' names
   */
  private record Guest(int number, int servers) {}

  // Contract (ShardConfig): a group that has left may rejoin with empty disks. Its number may be
  // reused for other servers, and its servers may form another group. Clerks with a stale
  // configuration must still find the right group, even if they were already waiting for one that
  // leaves.
  // Contract (changeConfigTo): the next configuration may move every shard, and its controller may
  // have missed earlier changes.
  @Test
  void TestContractNames5A() throws Exception {
    ShardCluster cluster =
        open(
            Net.RELIABLE,
            NO_SNAPSHOTS,
            "Contract test (5A): group numbers and server names are reused");
    ShardSteps steps = new ShardSteps(cluster);
    MovingKeys keys = new MovingKeys(steps);
    keys.writeAndRead();
    List<Guest> guests =
        cluster.canRenameServers()
            ? List.of(
                new Guest(SECOND, SECOND),
                new Guest(SECOND, SECOND),
                new Guest(SECOND, THIRD),
                new Guest(THIRD, SECOND),
                new Guest(THIRD, THIRD))
            : List.of(new Guest(SECOND, SECOND), new Guest(SECOND, SECOND));
    for (int round : Rounds.upTo(guests.size())) {
      Guest guest = guests.get(round);
      ShardConfig before = steps.query();
      List<String> servers = cluster.startGroup(guest.number, guest.servers);
      steps.controller().changeConfigTo(before.join(guest.number, servers));
      check(steps.query().isMember(guest.number), "group %d did not join", guest.number);
      keys.writeAndRead(); // using clerks that know the previous group
      keys.learn();
      steps.controller().changeConfigTo(steps.query().leave(guest.number));
      check(!steps.query().isMember(guest.number), "group %d did not leave", guest.number);
      cluster.cluster().removeGroup(guest.servers);
    }
    replaceAllGroups(steps);
    keys.writeAndRead();
    cluster.checkHistory();
    end(steps);
  }

  /** Adds group 2, and then has another controller replace both groups in a single change. */
  private static void replaceAllGroups(ShardSteps steps) throws Exception {
    ShardCluster cluster = steps.cluster();
    ShardController other = cluster.makeController().controller();
    ShardSteps.query(other);
    List<String> servers = cluster.startGroup(THIRD);
    check(steps.join(SECOND), "group 2 did not join");
    ShardConfig before = steps.query();

    ClientConnections connections = cluster.makeConnections();
    connections.markRelayed();
    before
        .serversOf(SECOND)
        .forEach(server ->
            connections.lose(server, /* areRequestsLost= */ true, /* areRepliesLost= */ false));
    RecordedStore clerk = cluster.makeClerk(connections);
    String key = MovingKeys.ONE_KEY_PER_SHARD.get(before.shards().indexOf(SECOND));
    CompletableFuture<Err> get = cluster.cluster().run().fork("reader", () -> clerk.get(key).err());
    Thread.sleep(SILENCE);

    other.changeConfigTo(
        new ShardConfig(
            before.num() + 1,
            Collections.nCopies(ShardConfig.SHARDS, THIRD),
            new TreeMap<>(Map.of(THIRD, servers))));
    check(steps.query().isMember(THIRD), "group 3 did not replace groups 1 and 2");
    cluster.cluster().removeGroup(FIRST_GROUP);
    cluster.cluster().removeGroup(SECOND);
    steps.awaitServed(key, () -> cluster.makeClerk().get(key));
    check(
        isDoneWithin(get, PATIENCE_SECONDS),
        "a Get that could not reach group 2 has not returned %d s after its shard moved to group 3;"
            + " keep rereading the configuration while a group does not respond",
        PATIENCE_SECONDS);
  }

  // Contract (ShardService.Factory): a new group other than group 1 serves no shards. Here a group
  // leaves and restarts with empty disks, while a clerk still believes that it has a key.
  @Test
  void TestContractEmptyGroup5A() throws Exception {
    ShardSteps steps = setUp(Net.RELIABLE, "Contract test (5A): a new group serves nothing");
    ShardCluster cluster = steps.cluster();
    check(steps.join(SECOND), "group 2 did not join");
    String key = MovingKeys.ONE_KEY_PER_SHARD.get(steps.query().shards().indexOf(SECOND));
    RecordedStore clerk = cluster.makeClerk();
    steps.awaitServed(key, () -> clerk.put(key, "value", 0));
    check(steps.leave(SECOND), "group 2 did not leave");
    cluster.startGroup(SECOND);
    cluster.awaitLeader(SECOND);
    steps.awaitServed(key, () -> clerk.get(key));
    cluster.checkHistory();
    end(steps);
  }

  // Contract (ShardService): Gets, Puts and snapshots work as in Lab 4, and keys keep their values
  // and versions when they move. Here every shard moves to a group that then keeps restarting.
  @Test
  void TestContractVersions5A() throws Exception {
    ShardSteps steps = setUp(Net.RELIABLE, "Contract test (5A): keys, versions and snapshots");
    ShardCluster cluster = steps.cluster();
    EdgeCases edgeCases = new EdgeCases(cluster.makeClerk());
    edgeCases.write();
    steps.expectJoin(SECOND);
    steps.expectLeave(FIRST_GROUP);
    edgeCases.check();
    edgeCases.checkRestarts(cluster.cluster().group(SECOND), cluster::changeMaxRaftState);
    cluster.checkHistory();
    end(steps);
  }

  // Contract (VersionedStore.put): a Put returns its true outcome. ErrMaybe is allowed only if a
  // retry may have hidden that outcome from the clerk. That holds for each of hundreds of clerks.
  @Test
  void TestContractMaybe5A() throws InterruptedException {
    ShardSteps steps = setUp(Net.RELIABLE, "Contract test (5A): when a Put returns ErrMaybe");
    ShardCluster cluster = steps.cluster();
    ClientConnections connections = cluster.makeConnections();
    PlannedLosses losses = new PlannedLosses(connections);
    RequestRelay relay =
        request -> StepLog.isToStore(request) ? request.sendBy(connections) : losses.relay(request);
    RecordedStore clerk = cluster.makeClerk(connections, relay.over(connections));
    new ClerkTrials(clerk, losses, cluster.makeClerk(), () -> cluster.term(FIRST_GROUP))
        .checkPuts(() -> {});
    if (cluster.cluster().isSimulated()) {
      ManyClerks.write(cluster::makeClerk);
      cluster.checkHistory();
    }
    end(steps);
  }
}
