package kvraft;

import static labkit.cluster.Expect.expect;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import kvraft.rpc.Err;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.clients.Await;
import labkit.cluster.clients.Rounds;
import labkit.labs.kvraft.KvCluster;
import labkit.labs.kvraft.LossyClerk;
import labkit.labs.kvraft.OneLeaderScenarios;
import labkit.labs.kvraft.OverlappingClients;
import labkit.labs.kvraft.RecordedClerk;
import labkit.labs.kvraft.RelayedClerk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Contract tests, which the kit adds to the course's tests. They check guarantees of {@link
 * KvClerk} and {@link KvService} that no other test covers. Each test's comment names its
 * guarantee.
 */
@LabTest
class ContractKvTest {

  private static final int SERVERS = 3;
  private static final int NO_SNAPSHOTS = -1;
  private static final int SHORT_LOG = 1000;

  /** Enough operations to exceed eight times SHORT_LOG, even with entries of 70 bytes. */
  private static final int LONG_RUN = 120;

  private static final int MAX_REQUESTS = 900;
  private static final Duration WITHOUT_LEADER = Duration.ofSeconds(2);

  /** The server under test. */
  KvService.Factory server() {
    return KvServer::new;
  }

  /** The clerk under test. */
  KvClerk.Factory clerk() {
    return Clerk::new;
  }

  private KvCluster open(String title) {
    KvCluster kv = new KvCluster(server(), clerk(), SERVERS, Net.RELIABLE, NO_SNAPSHOTS);
    kv.begin("Contract test (4B): " + title);
    return kv;
  }

  private KvCluster openWithSnapshots(String title) {
    KvCluster kv = new KvCluster(server(), clerk(), SERVERS, Net.RELIABLE, SHORT_LOG);
    kv.begin("Contract test (4C): " + title);
    return kv;
  }

  // Contract (KvClerk.put): OK, ErrNoKey and ErrVersion are definite. ErrMaybe replaces the last
  // two only if the Put was sent more than once.
  // Contract (KvClerk.leader): it returns the server that replied most recently.
  @Tag("quick")
  @Test
  void TestContractMaybe4B() {
    KvCluster kv = open("when a Put returns ErrMaybe");
    RelayedClerk clerk = RelayedClerk.make(kv);
    clerk.checkPutsWithLostMessages();
    kv.crash(clerk.leader());
    clerk.get("missing");
    clerk.checkLeader();
    kv.end();
  }

  // Contract (KvClerk.get): it retries until a server has executed the Get, and returns that reply.
  @Tag("quick")
  @Test
  void TestContractGet4B() {
    KvCluster kv = open("Gets with lost messages");
    RelayedClerk clerk = RelayedClerk.make(kv);
    clerk.checkGetsWithLostMessages();
    kv.end();
  }

  // Contract (KvClerk): a Put retries until a server has executed it, however long that takes. A
  // clerk that never pauses between rounds of retries meets the contract, but gets a warning.
  @Test
  void TestContractPause4B() throws Exception {
    KvCluster kv = open("a clerk pauses between retries");
    kv.disconnectAll(); // so that no leader can be elected
    RelayedClerk clerk = RelayedClerk.make(kv);
    CompletableFuture<Err> put = kv.inBackground("writer", () -> clerk.put("key", "value", 0));
    Thread.sleep(WITHOUT_LEADER);
    int requests = clerk.requestsSent();
    expect(
        !put.isDone(),
        "expected a clerk to keep retrying until a server has executed its Put, but it gave up"
            + " within %d s and returned %s",
        WITHOUT_LEADER.toSeconds(),
        put.getNow(null));
    if (requests > MAX_REQUESTS) {
      kv.warn(
          ("during %d s with no leader, a clerk sent %d requests to %d servers (>"
                  + " %d); pause once all the servers have replied ErrWrongLeader")
              .formatted(WITHOUT_LEADER.toSeconds(), requests, SERVERS, MAX_REQUESTS));
    }
    kv.connectAll();
    expect(
        Await.until(KvCluster.OPERATION_LIMIT, put::isDone),
        "expected a Put to return within %d s after all servers were reconnected, but its clerk"
            + " is still waiting",
        KvCluster.OPERATION_LIMIT.toSeconds());
    kv.checkHistory();
    kv.end();
  }

  // Contract (KvService.put and get): a Put updates its key if the version matches, and changes
  // nothing else. That holds for each of hundreds of clerks.
  @Test
  void TestContractVersions4B() throws InterruptedException {
    OneLeaderScenarios.checkVersions(
        server(), clerk(), NO_SNAPSHOTS, "Contract test (4B): keys and versions");
  }

  // Contract (StateMachine): a snapshot holds the entire state, so keys keep their values and
  // versions. That holds whatever maxRaftState a server restarts with.
  @Test
  void TestContractVersions4C() throws InterruptedException {
    OneLeaderScenarios.checkVersionsAfterSnapshots(
        server(), clerk(), SHORT_LOG, "Contract test (4C): versions in snapshots");
  }

  // The same contract, for an empty store and for a store with a huge value. Both are checked after
  // a restart, and on a server that receives the snapshot from its leader.
  @Test
  void TestContractExtremes4C() throws InterruptedException {
    OneLeaderScenarios.checkExtremes(
        server(), clerk(), SHORT_LOG, "Contract test (4C): an empty store and a huge value");
  }

  // Contract (KvService.Factory): maxRaftState limits the Raft state, whatever the operations are.
  // Those that change nothing still fill the log, and the servers may never get a quiet moment.
  @Test
  void TestContractSizeLimit4C() throws Exception {
    KvCluster kv = openWithSnapshots("a long run of each kind of operation");
    RecordedClerk clerk = kv.makeClerk();
    long first = clerk.putAtLeastOnce("k", "v", 0);
    checkLongRun(kv, "Gets", _ -> clerk.get("k"));
    checkLongRun(kv, "Gets of a missing key", _ -> clerk.get("missing"));
    checkLongRun(kv, "Puts with a wrong version", _ -> clerk.put("k", "w", 0));
    checkLongRun(kv, "Puts to a missing key", _ -> clerk.put("missing", "w", 1));
    checkLongRun(kv, "Puts that store the same value", i -> clerk.put("k", "v", first + i));
    kv.restartAll();
    new OverlappingClients(kv).checkLogsTrimmed(8 * SHORT_LOG);
    kv.checkHistory();
    kv.end();
  }

  private static void checkLongRun(KvCluster kv, String kind, IntConsumer operation)
      throws InterruptedException {
    String run = LONG_RUN + " " + kind + " in a row";
    kv.step(run);
    for (int i = 0; i < LONG_RUN; i++) {
      operation.accept(i);
    }
    kv.checkLogsTrimmed("after " + run + ", ");
  }

  // Contract (KvClerk.put): the result is accurate even if the Put's reply is lost, and before the
  // retry a snapshot replaces the log and all servers restart.
  @Test
  void TestContractLostReply4C() throws Exception {
    KvCluster kv = openWithSnapshots("a lost reply before a snapshot");
    LossyClerk clerk = kv.makeLossyClerk();
    RecordedClerk other = kv.makeClerk();
    boolean wasReplyLost = false;
    for (int round : Rounds.upTo(3)) {
      String key = "k" + round;
      clerk.get(key); // finds the leader, and opens a session if the clerk needs one
      clerk.loseReplies();
      CompletableFuture<Err> put = kv.inBackground("writer", () -> clerk.put(key, "mine", 0));
      wasReplyLost |= awaitKey(other, key);
      clerk.disconnect();
      snapshotAndRestart(kv, other);
      clerk.deliverReplies();
      clerk.connect();
      put.get();
      other.get(key);
    }
    kv.checkHistory();
    if (!wasReplyLost) {
      kv.markNotApplicable("no Put was executed while the clerk's replies were lost");
    }
    kv.end();
  }

  /** Waits for another client's Put to create the key. Returns false on timeout. */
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
    int getsToFillLog = 40;
    for (int i = 0; i < getsToFillLog; i++) {
      client.get("filler");
    }
    kv.restartAll();
  }
}
