package shardkv;

import static shardkv.ShardTestSteps.FIRST_GROUP;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvraft.rpc.Err;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.ProcessMode;
import labkit.cluster.ServerGroup;
import labkit.cluster.TestRun;
import labkit.cluster.clients.RecordedStore;
import labkit.cluster.clients.Rounds;
import org.junit.jupiter.api.Test;

/**
 * Not the course's, but run with its tests: clerks and controllers whose groups are silent for
 * long, leave, and come back as others. Each test names its promise.
 */
@LabTest
class ContractGroupsTest extends ShardTestSolution {

  private static final int THIRD = 3;
  private static final Duration SILENCE = Duration.ofSeconds(3);

  /** In a simulation it costs little to wait. */
  private static final Duration LONG_SILENCE = Duration.ofSeconds(30);

  // Promise (VersionedStore, changeConfigTo): clerks and controllers wait for a group that is
  // silent, however long that takes. First all its servers are down; then they run, but have no
  // majority.
  @Test
  void TestContractSilence5A() throws Exception {
    ShardTestSteps steps =
        withKeys(Net.RELIABLE, "Test contract, not the course's (5A): a group is silent for long");
    ShardTestCluster cluster = steps.cluster();
    check(steps.join(SECOND), "group 2 has not joined");
    ServerGroup second = cluster.cluster().group(SECOND);
    second.crashAll();
    changeInSilence(steps, SECOND, second::startAll);
    ServerGroup first = cluster.cluster().group(FIRST_GROUP);
    first.all().forEach(first::disconnect);
    changeInSilence(steps, FIRST_GROUP, first::connectAll);
    cluster.checkHistory();
    end(steps);
  }

  /** A controller moves shards away from a silent group, and clients use them. */
  private static void changeInSilence(ShardTestSteps steps, int silent, Runnable heal)
      throws Exception {
    ShardTestCluster cluster = steps.cluster();
    TestRun run = cluster.cluster().run();
    ShardConfig before = steps.query();
    String key = MovingTestKeys.ONE_OF_EACH_SHARD.get(before.shards().indexOf(silent));
    RecordedStore writer = cluster.makeClerk();
    RecordedStore reader = cluster.makeClerk();
    CompletableFuture<Err> put = run.fork("writer", () -> writer.put(key, "new", 1));
    CompletableFuture<Err> get = run.fork("reader", () -> reader.get(key).err());
    CompletableFuture<Boolean> change =
        run.fork("controller", () -> ShardTestSteps.joinOrLeave(steps.controller(), SECOND));
    Duration silence = cluster.cluster().isSimulated() ? LONG_SILENCE : SILENCE;
    Thread.sleep(silence);
    check(!put.isDone(), "a Put returned %s, though group %d was silent", put.getNow(null), silent);
    check(!get.isDone(), "a Get returned %s, though group %d was silent", get.getNow(null), silent);
    check(!change.isDone(), "changeConfigTo returned, though group %d was silent", silent);
    heal.run();
    check(isDoneWithin(put, PATIENCE_SECONDS), unanswered("a Put", silent, silence));
    check(isDoneWithin(get, PATIENCE_SECONDS), unanswered("a Get", silent, silence));
    check(isDoneWithin(change, PATIENCE_SECONDS), unanswered("changeConfigTo", silent, silence));
    check(
        steps.query().num() == before.num() + 1,
        "changeConfigTo returned without having made configuration %d; group %d had been silent for"
            + " %d s",
        before.num() + 1,
        silent,
        silence.toSeconds());
  }

  private static String unanswered(String call, int group, Duration silence) {
    return "%s has not returned %d s after group %d was back, which had been silent for %d s"
        .formatted(call, PATIENCE_SECONDS, group, silence.toSeconds());
  }

  /**
   * A group that joins.
   *
   * @param number of the group
   * @param servers the number in the names of its servers
   */
  private record Guest(int number, int servers) {}

  // Promise (ShardConfig): a group that has left may join again, with new disks; its number may go
  // to other servers, and its servers may become another group. Clerks that know an old
  // configuration find the right group.
  @Test
  void TestContractNames5A() throws Exception {
    ShardTestCluster cluster =
        open(
            Net.RELIABLE,
            NO_SNAPSHOTS,
            "Test contract, not the course's (5A): numbers and names that come back");
    ShardTestSteps steps = new ShardTestSteps(cluster);
    MovingTestKeys keys = new MovingTestKeys(steps);
    keys.writeAndRead();
    // A server that is a process is told the number in its name.
    boolean haveOtherNames =
        cluster.cluster().run().settings().processes().which() == ProcessMode.Which.NONE;
    List<Guest> guests =
        haveOtherNames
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
      check(steps.query().isMember(guest.number), "group %d has not joined", guest.number);
      keys.writeAndRead(); // by clerks that know the group before
      keys.learn();
      steps.controller().changeConfigTo(steps.query().leave(guest.number));
      check(!steps.query().isMember(guest.number), "group %d has not left", guest.number);
      cluster.cluster().removeGroup(guest.servers);
    }
    keys.writeAndRead();
    cluster.checkHistory();
    end(steps);
  }
}
