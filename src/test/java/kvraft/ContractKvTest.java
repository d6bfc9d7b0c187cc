package kvraft;

import static labkit.cluster.Expect.expect;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import kvraft.rpc.Err;
import labkit.cluster.ClientConnections;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.clients.Await;
import labkit.cluster.clients.RecordedStore;
import labkit.cluster.clients.Rounds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Not the course's, but run with its tests: what {@link KvClerk} and {@link KvService} promise and
 * no other test asks for. Each test names its promise.
 */
@LabTest
class ContractKvTest {

  private static final int SERVERS = 3;
  private static final int MOST_REQUESTS = 900;
  private static final Duration WITHOUT_LEADER = Duration.ofSeconds(2);

  /** What is tested. */
  KvService.Factory server() {
    return KvServer::new;
  }

  /** What is tested. */
  KvClerk.Factory clerk() {
    return Clerk::new;
  }

  private KvCluster open(String title) {
    KvCluster kv = new KvCluster(server(), clerk(), SERVERS, Net.RELIABLE, -1);
    kv.cluster().begin("Test contract, not the course's (4B): " + title);
    return kv;
  }

  // Promise (put() of KvClerk): OK, ErrNoKey and ErrVersion are sure; ErrMaybe takes the place of
  // the last two only if the Put was sent more than once. (leader() of KvClerk): the server that
  // answered last.
  @Tag("quick")
  @Test
  void TestContractMaybe4B() {
    KvCluster kv = open("what a clerk knows");
    RelayedTestClerk clerk = RelayedTestClerk.make(kv);
    clerk.trials().checkPuts(clerk::checkLeader);
    kv.cluster().end();
  }

  // Promise (get() of KvClerk): it tries again until a server has executed it, and returns that
  // answer.
  @Tag("quick")
  @Test
  void TestContractGet4B() {
    KvCluster kv = open("a clerk's Gets");
    RelayedTestClerk.make(kv).trials().checkGets();
    kv.cluster().end();
  }

  // Promise (KvClerk): a Put tries again until a server has executed it, however long that takes. A
  // clerk that does not pause between its rounds keeps the promise: that is worth a warning.
  @Test
  void TestContractPause4B() throws Exception {
    KvCluster kv = open("a clerk's pauses");
    kv.servers().all().forEach(kv.servers()::disconnect); // so nobody can be elected
    RelayedTestClerk clerk = RelayedTestClerk.make(kv);
    CompletableFuture<Err> put =
        kv.cluster().run().fork("writer", () -> clerk.recorded().put("key", "value", 0));
    Thread.sleep(WITHOUT_LEADER);
    int requests = clerk.losses().requests();
    expect(
        !put.isDone(),
        "a clerk gave up within %d s, though no server had executed its Put: it said %s",
        WITHOUT_LEADER.toSeconds(),
        put.getNow(null));
    if (requests > MOST_REQUESTS) {
      kv.cluster()
          .run()
          .warn(
              "in %d s without a leader a clerk sent %d requests to %d servers (> %d): it should pause when all have answered ErrWrongLeader"
                  .formatted(WITHOUT_LEADER.toSeconds(), requests, SERVERS, MOST_REQUESTS));
    }
    kv.servers().connectAll();
    expect(
        Await.until(KvCluster.OPERATION_LIMIT, put::isDone),
        "a clerk did not return within %d s after all servers were connected",
        KvCluster.OPERATION_LIMIT.toSeconds());
    kv.checkHistory();
    kv.cluster().end();
  }

  // Promise (put() and get() of KvService): a Put changes its key if the version fits, and nothing
  // else.
  @Test
  void TestContractVersions4B() throws InterruptedException {
    OneLeaderTestScenarios.checkVersions(
        server(), clerk(), -1, "Test contract, not the course's (4B): keys and versions");
  }

  // Promise (StateMachine): a snapshot has the whole state, so keys keep their values and versions.
  @Test
  void TestContractVersions4C() throws InterruptedException {
    OneLeaderTestScenarios.checkVersionsAfterSnapshots(
        server(), clerk(), 1000, "Test contract, not the course's (4C): versions in snapshots");
  }

  // The same for a store that has no key yet, and for one with a huge value: after a restart, and
  // on a server that gets the snapshot from its leader.
  @Test
  void TestContractExtremes4C() throws InterruptedException {
    OneLeaderTestScenarios.checkExtremes(
        server(),
        clerk(),
        1000,
        "Test contract, not the course's (4C): an empty store, a huge value");
  }

  // Promise (put() of KvClerk): it tells the truth even if the Put's reply was lost, and before the
  // retry a snapshot has replaced the log and all servers have restarted.
  @Test
  void TestContractLostReply4C() throws Exception {
    KvCluster kv = new KvCluster(server(), clerk(), SERVERS, Net.RELIABLE, 1000);
    kv.cluster().begin("Test contract, not the course's (4C): a lost reply before a snapshot");
    ClientConnections connections = kv.makeConnections();
    RecordedStore clerk = kv.recorded(connections.client(), kv.makeClerk(connections));
    RecordedClerk other = kv.makeClerk();
    boolean wasReplyLost = false;
    for (int round : Rounds.upTo(3)) {
      String key = "k" + round;
      clerk.get(key); // finds the leader, and opens a session if the clerk needs one
      loseReplies(kv, connections, true);
      CompletableFuture<Err> put =
          kv.cluster().run().fork("writer", () -> clerk.put(key, "mine", 0));
      wasReplyLost |= awaitKey(other, key);
      connections.disconnect();
      snapshotAndRestart(kv, other);
      loseReplies(kv, connections, false);
      connections.connect();
      put.get();
      other.get(key);
    }
    kv.checkHistory();
    if (!wasReplyLost) {
      kv.cluster().run().events().doesNotApply("this clerk sends no Put while it gets no replies");
    }
    kv.cluster().end();
  }

  private static void loseReplies(KvCluster kv, ClientConnections client, boolean areLost) {
    kv.servers().all().forEach(i -> client.lose(kv.servers().serverName(i), false, areLost));
  }

  /** Whether another client's Put creates the key in time. */
  private static boolean awaitKey(RecordedClerk reader, String key) throws InterruptedException {
    long deadline = System.nanoTime() + KvCluster.OPERATION_LIMIT.toNanos();
    while (reader.get(key).err() != Err.OK) {
      if (System.nanoTime() - deadline >= 0) {
        return false;
      }
      Thread.sleep(50);
    }
    return true;
  }

  private static void snapshotAndRestart(KvCluster kv, RecordedClerk client) {
    for (int i = 0; i < 40; i++) {
      client.get("filler");
    }
    kv.servers().crashAll();
    kv.servers().startAll();
  }
}
