package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;
import static labkit.cluster.Expect.expect;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.cluster.LabTest;
import labkit.cluster.clients.Await;
import labkit.cluster.environment.NetworkRecorder.Request;
import labkit.cluster.raft.ForgetfulService;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Started;
import labkit.labs.raft.OldRequests;
import org.junit.jupiter.api.Test;

/** Contract tests like those in {@link ContractRaftTest}, but for snapshots (3D). */
@LabTest
class ContractSnapshotsTest {

  private static final int SERVERS = 3;
  private static final int INTERVAL = 3;

  /** The Raft under test. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  // Contract (RaftPeer.Factory): after a restart, the first command applied is the one after the
  // snapshot.
  // Contract (RaftPeer.persistBytes): it returns the size of the Raft state, excluding the
  // snapshot.
  @Test
  void TestContractRestart3D() throws InterruptedException {
    RaftCluster cluster = RaftCluster.withSnapshots(SERVERS, RELIABLE, raft(), INTERVAL);
    cluster.begin("Contract test (3D): restart with a snapshot");
    for (int i = 0; i < 2 * INTERVAL; i++) {
      cluster.one(cluster.randomCommand(), SERVERS);
    }
    // No snapshot covers this command, so it must be restored from the log exactly as it was.
    cluster.one("any text: \"quotes\", \\ and\nlines;\u0085\u00e4 \ud83d\ude00", SERVERS);

    cluster.checkPersistBytes();

    // Restart one server alone first, so that no peer can send it a snapshot.
    cluster.crashAll();
    cluster.restart(1);
    cluster.checkPersistBytes();
    Thread.sleep(Duration.ofSeconds(1));
    cluster.restart(0, 2);
    cluster.oneWithRetry(cluster.randomCommand(), SERVERS);
    cluster.end();
  }

  // Contract (ApplyMsg.Snapshot): its term is the term of the last entry that the snapshot covers,
  // and the log continues from there. Here that term differs from the sender's current term, from
  // the term of the sender's last entry, and from every term in the receiver's log.
  @Test
  void TestContractSnapshotTerm3D() throws InterruptedException {
    int interval = RaftCluster.SNAPSHOT_INTERVAL;
    RaftCluster cluster = RaftCluster.withSnapshots(SERVERS, RELIABLE, raft(), interval);
    cluster.begin("Contract test (3D): a snapshot's term");
    int late = cluster.checkOneLeader();
    cluster.disconnect(late);
    cluster.startSome(late, interval + 2);
    int index = 0;
    while ((index + 2) % interval != 0) {
      index = cluster.oneWithRetry(cluster.randomCommand(), SERVERS - 1);
    }

    // The next entry triggers a snapshot, but commits only along with an entry from a later term.
    int leader = cluster.checkOneLeader();
    int[] majority = {cluster.after(late, 1), cluster.after(late, 2)};
    cluster.disconnect(leader);
    Optional<Started> last = cluster.start(leader, "last");
    Thread.sleep(300); // a leader may persist an entry only when it sends it
    cluster.crash(majority);
    cluster.restart(majority);
    int end = cluster.oneWithRetry(cluster.randomCommand(), SERVERS - 1);

    cluster.connect(late);
    Object covered = cluster.awaitCommit(index + 1, SERVERS);
    int term = cluster.termOfSnapshot(late);
    if (last.isEmpty() || !covered.equals("last") || end > index + interval) {
      cluster.markNotApplicable(
          "the entries were not committed at the indexes where the test needed a snapshot to end");
    } else if (term == 0) {
      cluster.markNotApplicable("the follower caught up without a snapshot");
    } else {
      expect(
          term == last.get().term(),
          "server %d's Raft delivered a snapshot up to index %d with term %d,"
              + " but that entry has term %d",
          late,
          index + 1,
          term,
          last.get().term());
    }
    // The next snapshot is too far off to rescue a follower that rejects the entries after this
    // one.
    cluster.oneWithRetry(cluster.randomCommand(), SERVERS);
    cluster.end();
  }

  // Contract (Part 3D): Raft keeps no references to entries that a snapshot covers, so the JVM can
  // reclaim their memory.
  @Test
  void TestContractMemory3D() throws InterruptedException {
    int commands = 100;
    int covered = 80;
    int most = covered; // out of three times as many
    ForgetfulService service = new ForgetfulService(raft(), "Contract test (3D): memory");
    for (int i = 0; service.applied() < SERVERS * commands && i < 20 * commands; i++) {
      service.start(i);
      Thread.sleep(20);
    }
    expect(
        service.applied() >= SERVERS * commands,
        "in 40 s, %d servers applied only %d commands in total; expected %d each",
        SERVERS,
        service.applied(),
        commands);
    int inMemory = service.inMemoryUpTo(covered);
    for (int i = 0; i < 20 && inMemory > most; i++) { // an RPC in flight may still hold some
      Thread.sleep(100);
      inMemory = service.inMemoryUpTo(covered);
    }
    expect(
        inMemory <= most,
        "%d commands that snapshots cover are still in memory (out of %d on %d"
            + " servers); does the log still refer to them? A subList() keeps its whole"
            + " backing list alive",
        inMemory,
        SERVERS * covered,
        SERVERS);
    service.end();
  }

  // Contract (Parts 3B and 3D): a server that installs a snapshot catches up, and its log is
  // trimmed. Here its log is longer than the snapshot and conflicts with it. The test does not care
  // what the server does with those entries until new ones arrive.
  @Test
  void TestContractInstall3D() throws InterruptedException {
    int most = 10_000;
    RaftCluster cluster = RaftCluster.withSnapshots(SERVERS, RELIABLE, raft(), INTERVAL);
    cluster.begin("Contract test (3D): a snapshot replaces a conflicting log");
    cluster.one(100, SERVERS);
    int leader = cluster.checkOneLeader();
    cluster.disconnect(leader);
    for (int i = 0; i < 40; i++) {
      cluster.start(leader, "only here, and never committed: %1000d".formatted(i));
    }

    // The others continue until they take a snapshot, and stop exactly there.
    int index = cluster.oneWithRetry(200, SERVERS - 1);
    while (index < 3 * INTERVAL || (index + 1) % INTERVAL != 0) {
      index = cluster.oneWithRetry(cluster.randomCommand(), SERVERS - 1);
    }
    cluster.connect(leader);
    cluster.awaitCommit(index, SERVERS);

    // The old leader rejoins, and takes its own snapshots.
    for (int i = 0; i < 2 * INTERVAL; i++) {
      cluster.oneWithRetry(cluster.randomCommand(), SERVERS);
    }
    int size = cluster.raftStateSize(leader);
    expect(
        size <= most,
        "server %d had 40 entries that were never committed; %d commands and a"
            + " snapshot later, its Raft state is still %d bytes (> %d)",
        leader,
        2 * INTERVAL,
        size,
        most);
    cluster.end();
  }

  // Contract (Part 3A, §5.1): a server adopts a newer term from any request. Here a deposed leader
  // can learn the term only from a snapshot, because everything that it sends is lost. Once that
  // snapshot's term is over, copies of it must not postpone an election either.
  @Test
  void TestContractNewerTerm3D() throws InterruptedException {
    RaftCluster cluster = RaftCluster.withSnapshots(SERVERS, RELIABLE, raft(), INTERVAL);
    OldRequests requests = new OldRequests(cluster);
    cluster.begin("Contract test (3D): a snapshot from a newer term");
    int old = cluster.checkOneLeader();
    cluster.disconnect(old);
    for (int i = 0; i < 2 * INTERVAL; i++) {
      cluster.oneWithRetry(cluster.randomCommand(), SERVERS - 1);
    }
    List<Integer> others = List.of(cluster.after(old, 1), cluster.after(old, 2));
    others.forEach(other -> cluster.cutOneWay(old, other));
    cluster.connect(old);

    // A leader may wait for an earlier call to fail, which takes up to 7 s.
    if (!Await.until(Duration.ofSeconds(10), () -> cluster.termOfSnapshot(old) > 0)) {
      cluster.markNotApplicable(
          "a follower whose replies were all lost got no snapshot within 10 s");
    }
    int term = cluster.termOfSnapshot(old);
    boolean isAdopted = Await.until(Duration.ofSeconds(1), () -> cluster.term(old) >= term);
    expect(
        isAdopted,
        "server %d installed a snapshot from term %d, but is still in term %d; does"
            + " InstallSnapshot adopt a newer term (§5.1)?",
        old,
        term,
        cluster.term(old));
    others.forEach(other -> cluster.healOneWay(old, other));
    cluster.oneWithRetry(cluster.randomCommand(), SERVERS);
    checkElectionDespiteOldSnapshot(cluster, requests, old);
    cluster.end();
  }

  /** Makes the snapshot's receiver the only server that can win, in a later term. */
  private static void checkElectionDespiteOldSnapshot(
      RaftCluster cluster, OldRequests requests, int receiver) throws InterruptedException {
    List<Request> stale = requests.soFar();
    int leader = cluster.checkOneLeader();
    // A Raft with a fixed favorite may always elect the receiver, so limit the attempts.
    for (int elections = 0; elections == 0 || (leader == receiver && elections < 5); elections++) {
      cluster.disconnect(leader);
      cluster.checkOneLeader();
      cluster.connect(leader);
      cluster.oneWithRetry(cluster.randomCommand(), SERVERS);
      leader = cluster.checkOneLeader();
    }
    int behind = cluster.after(leader, cluster.after(leader, 1) == receiver ? 2 : 1);
    cluster.disconnect(behind);
    cluster.oneWithRetry(cluster.randomCommand(), SERVERS - 1);
    leader = cluster.checkOneLeader();
    cluster.disconnect(leader); // before it can bring the other server up to date
    cluster.connect(behind);
    requests.checkElectionDespite(stale, "snapshots and other requests");
  }
}
