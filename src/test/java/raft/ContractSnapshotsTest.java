package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;
import static labkit.cluster.Expect.expect;

import java.time.Duration;
import labkit.cluster.LabTest;
import labkit.cluster.raft.ForgetfulService;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Leading;
import org.junit.jupiter.api.Test;

/** The same as {@link ContractRaftTest} for snapshots (3D). */
@LabTest
class ContractSnapshotsTest {

  private static final int SERVERS = 3;
  private static final int INTERVAL = 3;

  /** The Raft under test. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  // Promise (RaftPeer.Factory): after a restart the first command to be applied is the one after
  // the snapshot. (persistBytes() of RaftPeer): the size of the Raft state without the snapshot.
  @Test
  void TestContractRestart3D() throws InterruptedException {
    RaftCluster cluster = RaftCluster.withSnapshots(SERVERS, RELIABLE, raft(), INTERVAL);
    cluster.begin("Test contract, not the course's (3D): restart with a snapshot");
    for (int i = 0; i < 2 * INTERVAL; i++) {
      cluster.one(cluster.randomCommand(), SERVERS);
    }
    // No snapshot covers this one: the disk must give it back as it was.
    cluster.one("any text: \"quotes\", \\ and\nlines;\u0085\u00e4 \ud83d\ude00", SERVERS);

    checkPersistBytes(cluster);

    // Alone at first: nobody can send it a snapshot.
    cluster.servers().crashAll();
    cluster.restart(1);
    Thread.sleep(Duration.ofSeconds(1));
    cluster.restart(0, 2);
    cluster.oneWithRetry(cluster.randomCommand(), SERVERS);
    cluster.end();
  }

  /** Something may be saved between the two looks, but not each time. */
  private static void checkPersistBytes(RaftCluster cluster) throws InterruptedException {
    int tries = 10;
    for (int server : cluster.servers().all()) {
      int said = cluster.persistBytes(server).orElseThrow();
      int saved = cluster.servers().raftStateSize(server);
      for (int i = 1; i < tries && said != saved; i++) {
        Thread.sleep(50);
        said = cluster.persistBytes(server).orElseThrow();
        saved = cluster.servers().raftStateSize(server);
      }
      expect(
          said == saved,
          "persistBytes() of server %d is %d, but its Raft state has %d bytes (without the"
              + " snapshot)",
          server,
          said,
          saved);
    }
  }

  // Promise (ApplyMsg.Snapshot): its term is that of the last entry that the snapshot covers, not
  // the leader's.
  @Test
  void TestContractSnapshotTerm3D() throws InterruptedException {
    RaftCluster cluster = RaftCluster.withSnapshots(SERVERS, RELIABLE, raft(), INTERVAL);
    cluster.begin("Test contract, not the course's (3D): the term of a snapshot");
    Leading leading = cluster.awaitOneLeader();
    int late = cluster.after(leading.server(), 1);
    cluster.disconnect(late);
    int index = 0;
    while (index < 2 * INTERVAL || (index + 1) % INTERVAL != 0) {
      index = cluster.oneWithRetry(cluster.randomCommand(), SERVERS - 1);
    }
    boolean isOfOneTerm = cluster.awaitOneLeader().term() == leading.term();

    // The others elect a leader of a later term, who sends what was taken in the earlier one.
    int other = cluster.after(leading.server(), 2);
    cluster.crash(leading.server(), other);
    cluster.restart(leading.server(), other);
    cluster.checkOneLeader();
    cluster.connect(late);
    cluster.awaitCommit(index, SERVERS);
    int term = cluster.termOfSnapshot(late);
    expect(
        !isOfOneTerm || term == 0 || term == leading.term(),
        "the Raft of server %d sent its service a snapshot up to index %d with term %d, but that"
            + " entry is of term %d",
        late,
        index,
        term,
        leading.term());
    if (!isOfOneTerm) {
      cluster.run().events().doesNotApply("the leader changed before the snapshot was taken");
    } else if (term == 0) {
      cluster.run().events().doesNotApply("the follower caught up without a snapshot");
    }
    cluster.end();
  }

  // Promise (the lab, Part 3D): nothing refers to entries that a snapshot covers, so that the JVM
  // can use the memory again.
  @Test
  void TestContractMemory3D() throws InterruptedException {
    int commands = 100;
    int covered = 80;
    int most = covered; // of three times as many
    ForgetfulService service =
        new ForgetfulService(raft(), "Test contract, not the course's (3D): memory");
    for (int i = 0; service.applied() < SERVERS * commands && i < 20 * commands; i++) {
      service.start(i);
      Thread.sleep(20);
    }
    expect(
        service.applied() >= SERVERS * commands,
        "in 40 s %d servers applied %d commands, all together; wanted %d of each",
        SERVERS,
        service.applied(),
        commands);
    int inMemory = service.inMemoryUpTo(covered);
    for (int i = 0; i < 20 && inMemory > most; i++) { // an RPC may be under way that has some
      Thread.sleep(100);
      inMemory = service.inMemoryUpTo(covered);
    }
    expect(
        inMemory <= most,
        "%d commands that snapshots cover are still in memory, of %d on %d servers: does the log"
            + " refer to them, as a subList() does to its whole list?",
        inMemory,
        SERVERS * covered,
        SERVERS);
    service.end();
  }

  // Promise (the lab, Parts 3B and 3D): a server that installs a snapshot catches up, and its log
  // is trimmed. Here its log is longer than the snapshot and differs from it. What it does with
  // these entries before the next ones come is its own business.
  @Test
  void TestContractInstall3D() throws InterruptedException {
    int most = 10_000;
    RaftCluster cluster = RaftCluster.withSnapshots(SERVERS, RELIABLE, raft(), INTERVAL);
    cluster.begin("Test contract, not the course's (3D): a snapshot in place of another log");
    cluster.one(100, SERVERS);
    int leader = cluster.checkOneLeader();
    cluster.disconnect(leader);
    for (int i = 0; i < 40; i++) {
      cluster.start(leader, "only here, and never committed: %1000d".formatted(i));
    }

    // The others go on, up to a snapshot, and no entry more.
    int index = cluster.oneWithRetry(200, SERVERS - 1);
    while (index < 3 * INTERVAL || (index + 1) % INTERVAL != 0) {
      index = cluster.oneWithRetry(cluster.randomCommand(), SERVERS - 1);
    }
    cluster.connect(leader);
    cluster.awaitCommit(index, SERVERS);

    // It takes part again, and takes snapshots of its own.
    for (int i = 0; i < 2 * INTERVAL; i++) {
      cluster.oneWithRetry(cluster.randomCommand(), SERVERS);
    }
    int size = cluster.servers().raftStateSize(leader);
    expect(
        size <= most,
        "server %d had 40 entries that were never committed; %d commands and a snapshot later, its"
            + " Raft state still has %d bytes (> %d)",
        leader,
        2 * INTERVAL,
        size,
        most);
    cluster.end();
  }
}
