package shardkv;

import static labkit.labs.shardkv.ShardSteps.FIRST_GROUP;
import static labkit.labs.shardkv.ShardSteps.groups;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.PutCounts;
import labkit.cluster.clients.RecordedStore;
import labkit.events.Harm;
import labkit.labs.shardkv.ShardCluster;
import labkit.labs.shardkv.ShardSteps;
import org.junit.jupiter.api.Test;

/** The course's tests for Lab 5A. The tests for 5B and 5C, and the kit's own, run after them. */
@LabTest(
    with = {
      ShardControllerTest.class,
      ScriptTest.class,
      ContractShardTest.class,
      ContractControllerTest.class,
      ContractGroupsTest.class
    })
class ShardKvTest extends AbstractShardTest {

  private static final int LAST = 9;
  private static final Duration CLIENTS_RUN = Duration.ofSeconds(20);

  /** This key's shard moves when group 7 or 9 joins or leaves. */
  private static final List<String> ONE_KEY = List.of("k0");

  // ---- 5A: one controller, which does not fail

  // Does query() return the configuration that was stored?
  @Test
  void TestInitQuery5A() {
    ShardCluster cluster = open(Net.RELIABLE, NO_SNAPSHOTS, "Test (5A): Init and Query ...");
    ShardController controller = cluster.makeController().controller();
    ShardConfig first = ShardConfig.EMPTY.join(FIRST_GROUP, List.of("xxx"));
    controller.initConfig(first);
    ShardConfig found = ShardSteps.query(controller);
    check(found.equals(first), "Static wrong %s", found);
    cluster.cluster().end();
  }

  // Does a single group serve all shards, even after its leader crashes?
  @Test
  void TestStaticOneShardGroup5A() throws InterruptedException {
    ShardSteps steps = withKeys(Net.RELIABLE, "Test (5A): one shard group ...");
    steps.cluster().crashLeader(FIRST_GROUP);
    steps.checkAll();
    end(steps);
  }

  // Can each of two groups serve its own shards while the other is down?
  @Test
  void TestJoinBasic5A() throws InterruptedException {
    ShardSteps steps = withKeys(Net.RELIABLE, "Test (5A): a group joins...");
    int before = steps.query().num();
    steps.mustJoin(SECOND, "TestJoinBasic5A: joinGroups failed");
    ShardConfig now = steps.query();
    check(
        now.num() == before + 1,
        "TestJoinBasic5A: wrong num %d expected %d ",
        now.num(),
        before + 1);
    check(now.isMember(SECOND), "TestJoinBasic5A: %d isn't a member of %s", SECOND, now);
    for (int group : List.of(FIRST_GROUP, SECOND)) {
      steps.shutDownWhileReading(group);
      steps.checkAll();
    }
    end(steps);
  }

  // Does the old group delete the shards that it has handed over?
  @Test
  void TestDeleteBasic5A() throws InterruptedException {
    int maxRaftState = 10_000;
    ShardSteps steps = new ShardSteps(open(Net.RELIABLE, maxRaftState, "Test (5A): delete ..."));
    steps.putAll(1_000);
    ServerGroup first = steps.cluster().cluster().group(FIRST_GROUP);
    int before = first.snapshotSize();
    steps.mustJoin(SECOND, "TestDeleteBasic5A: joinGroups failed");
    for (int i = 0; i < 5; i++) {
      steps.checkAll();
    }
    int ofFirst = first.snapshotSize();
    int ofSecond = steps.cluster().cluster().group(SECOND).snapshotSize();
    if (ofFirst + ofSecond > before + maxRaftState) {
      CheckFailedError.tooMuch(
          Harm.SPACE,
          "TestDeleteBasic5A: gid1 %d + gid2 %d = %d use too much space %d",
          ofFirst,
          ofSecond,
          ofFirst + ofSecond,
          before);
    }
    end(steps);
  }

  // Can a group leave, and then rejoin with its old disks?
  @Test
  void TestJoinLeaveBasic5A() throws InterruptedException {
    ShardSteps steps = withKeys(Net.RELIABLE, "Test (5A): basic groups join/leave ...");
    steps.expectJoin(SECOND);
    steps.shutDownWhileReading(FIRST_GROUP);
    steps.checkAll();
    check(
        ShardSteps.leaveOnly(steps.controller(), FIRST_GROUP),
        "%d is a member after leave",
        FIRST_GROUP);
    ServerGroup first = steps.cluster().cluster().group(FIRST_GROUP);
    first.crashAll();
    steps.checkAll();
    first.startAll();
    steps.expectChange(
        ShardSteps.joinStarted(steps.controller(), FIRST_GROUP),
        "group 1 is not in the configuration");
    steps.checkAll();
    steps.shutDownWhileReading(SECOND);
    end(steps);
  }

  @Test
  void TestManyJoinLeaveReliable5A() throws InterruptedException {
    manyJoinLeave(Net.RELIABLE);
  }

  @Test
  void TestManyJoinLeaveUnreliable5A() throws InterruptedException {
    manyJoinLeave(Net.UNRELIABLE);
  }

  /** Do all keys survive, however often their shards move? */
  private void manyJoinLeave(Net net) throws InterruptedException {
    ShardSteps steps = withKeys(net, "Test (5A): many groups join/leave ...");
    for (int group : groups(SECOND, LAST)) {
      steps.expectJoin(group);
    }
    steps.shutDownWhileReading(SECOND);
    steps.checkAll();
    for (int group : groups(SECOND, LAST)) {
      steps.expectLeave(group);
    }
    steps.checkAll();
    end(steps);
  }

  // Does each group remember its shards after a restart?
  @Test
  void TestShutdown5A() throws InterruptedException {
    ShardSteps steps = withKeys(Net.RELIABLE, "Test (5A): shutdown ...");
    steps.expectJoin(SECOND);
    steps.expectJoin(SECOND + 1);
    steps.shutDownWhileReading(SECOND);
    steps.checkAll();
    List<ServerGroup> all =
        groups(FIRST_GROUP, SECOND + 1).stream()
            .map(group -> steps.cluster().cluster().group(group))
            .toList();
    all.forEach(ServerGroup::crashAll);
    all.forEach(ServerGroup::startAll);
    steps.checkAll();
    end(steps);
  }

  // Do groups keep serving requests while other groups are down?
  @Test
  void TestProgressShutdown5A() throws Exception {
    ShardSteps steps = withFiveGroups();
    steps.cluster().cluster().group(2).crashAll();
    steps.cluster().cluster().group(3).crashAll();
    List<String> keys = steps.keysOf(steps.query(), List.of(4, 5));
    RecordedStore clerk = steps.cluster().makeClerk();
    CompletableFuture<Integer> reading =
        steps.cluster().cluster().run().fork("reader", () -> readAll(steps, clerk, keys));
    check(
        isDoneWithin(reading, (int) Requirement.NEW_CLERK_READS.limit().toSeconds()), // 2 s
        "Gets didn't finish");
    end(steps);
  }

  private ShardSteps withFiveGroups() throws InterruptedException {
    ShardSteps steps = withKeys(Net.RELIABLE, "Test (5A): progress ...");
    for (int group : groups(SECOND, 5)) {
      steps.expectJoin(group);
    }
    return steps;
  }

  private static int readAll(ShardSteps steps, RecordedStore clerk, List<String> keys) {
    keys.forEach(key -> steps.check(clerk, key));
    return keys.size();
  }

  // While some shards move, do groups keep serving the ones that stay?
  @Test
  void TestProgressJoin5A() throws Exception {
    int guest = 7;
    ShardSteps steps = withFiveGroups();
    ShardConfig before = steps.query();
    ShardConfig after = before.join(guest, ShardCluster.serversOf(guest));
    List<String> keys =
        steps.keysOf(before, before.shards()).stream()
            .filter(key -> staysInSourceGroup(before, after, ShardConfig.shardOf(key)))
            .toList();
    AtomicBoolean stop = new AtomicBoolean();
    CompletableFuture<Boolean> moving =
        steps
            .cluster()
            .cluster()
            .run()
            .fork(
                "mover",
                () -> {
                  while (!stop.get()) {
                    check(steps.join(guest), "TestProgressJoin: join failed");
                    check(steps.leave(guest), "TestProgressJoin: leave failed");
                  }
                  return true;
                });
    RecordedStore clerk = steps.cluster().makeClerk();
    AtomicInteger gets = new AtomicInteger();
    CompletableFuture<Integer> reading =
        steps
            .cluster()
            .cluster()
            .run()
            .fork(
                "reader",
                () -> {
                  for (long end = System.nanoTime() + 4_000_000_000L; System.nanoTime() < end; ) {
                    gets.addAndGet(readAll(steps, clerk, keys));
                  }
                  return gets.get();
                });
    check(isDoneWithin(reading, 8), "Gets didn't finish");
    check(gets.get() >= 100, "Two few gets finished %d; expected more than 100", gets.get());
    stop.set(true);
    moving.get();
    end(steps);
  }

  /** Whether a shard stays put in a group that hands over some other shard. */
  private static boolean staysInSourceGroup(ShardConfig before, ShardConfig after, int shard) {
    int group = before.groupOf(shard);
    return after.groupOf(shard) == group
        && IntStream.range(0, ShardConfig.SHARDS)
            .anyMatch(other -> before.groupOf(other) == group && after.groupOf(other) != group);
  }

  @Test
  void TestOneConcurrentClerkReliable5A() throws Exception {
    concurrentClerks(1, Net.RELIABLE, "Test (5A): one concurrent clerk reliable...");
  }

  @Test
  void TestManyConcurrentClerkReliable5A() throws Exception {
    concurrentClerks(10, Net.RELIABLE, "Test (5A): many concurrent clerks reliable...");
  }

  @Test
  void TestOneConcurrentClerkUnreliable5A() throws Exception {
    concurrentClerks(1, Net.UNRELIABLE, "Test (5A): one concurrent clerk unreliable ...");
  }

  @Test
  void TestManyConcurrentClerkUnreliable5A() throws Exception {
    concurrentClerks(10, Net.UNRELIABLE, "Test (5A): many concurrent clerks unreliable...");
  }

  /** Is the service linearizable while shards move? */
  private void concurrentClerks(int clients, Net net, String title) throws Exception {
    ShardSteps steps = setUp(net, title);
    CompletableFuture<PutCounts> running = runClients(steps, clients, CLIENTS_RUN, ONE_KEY);
    for (int group : groups(SECOND, LAST)) {
      steps.mustJoin(group, "concurrentClerk: joinGroups failed");
    }
    for (int group : groups(SECOND, LAST)) {
      steps.mustLeave(group, "concurrentClerk: leaveGroups failed");
    }
    running.get();
    steps.cluster().checkHistory();
    end(steps);
  }
}
