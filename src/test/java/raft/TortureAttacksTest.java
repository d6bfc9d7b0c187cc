package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;

import java.time.Duration;
import labkit.cluster.LabTest;
import labkit.cluster.raft.AttackRounds;
import labkit.cluster.raft.RaftCluster;
import org.junit.jupiter.api.Test;

/**
 * Torture tests, which the kit adds to the course's. In each round, safety depends on a promise
 * made by one server, and that server crashes right after making it.
 */
@LabTest(faultProfile = LabTest.FaultProfile.TORTURE)
class TortureAttacksTest {

  private static final int SERVERS = 5;
  private static final int INTERVAL = 4;
  private static final int ROUNDS = 16;
  private static final Duration TORTURE = Duration.ofSeconds(80);

  /** The Raft under test. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  // Is there at most one leader per term and one command per index, whichever server's promise is
  // decisive (§5.2, §5.4)?
  @Test
  void TestTortureAttacks3C() throws InterruptedException {
    attack(
        new RaftCluster(SERVERS, RELIABLE, raft()),
        "Torture test: safety depends on one server's promise");
  }

  // The same with snapshots (§7).
  @Test
  void TestTortureAttacks3D() throws InterruptedException {
    attack(
        RaftCluster.withStaggeredSnapshots(SERVERS, RELIABLE, raft(), INTERVAL),
        "Torture test: safety depends on one server's promise, with snapshots");
  }

  private static void attack(RaftCluster cluster, String title) throws InterruptedException {
    cluster.begin(title);
    cluster.keepOldRequests();
    AttackRounds rounds = new AttackRounds(cluster, TORTURE);
    for (int round = 0; round < ROUNDS && rounds.isTimeLeft(); round++) {
      rounds.any();
    }
    rounds.endInAgreement();
  }
}
