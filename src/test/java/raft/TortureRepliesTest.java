package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.cluster.LabTest;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.cluster.raft.RaftCluster;
import labkit.labs.raft.TortureSteps;
import org.junit.jupiter.api.Test;

/**
 * Torture tests, which the kit adds to the course's. A follower receives everything that the leader
 * sends, but its replies are lost. It has therefore applied more than the leader realizes, and may
 * even have taken a snapshot of it.
 */
@LabTest(faultProfile = LabTest.FaultProfile.TORTURE)
class TortureRepliesTest {

  private static final int SERVERS = 3;
  private static final int INTERVAL = 4;
  private static final int ROUNDS = 8;
  private static final int SLOW = 0;
  private static final Duration COMMAND_DELAY = Duration.ofMillis(25);
  private static final Duration TORTURE = Duration.ofSeconds(60);
  private static final Duration HEARTBEATS = Duration.ofMillis(300);

  /** The Raft under test. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  // Does a follower catch up when the leader sends entries that its own snapshot covers (§7)?
  @Test
  void TestTortureOwnSnapshot3D() throws InterruptedException {
    AtomicInteger follower = new AtomicInteger(-1);
    RaftCluster cluster =
        RaftCluster.withServices(
            SERVERS,
            RELIABLE,
            raft(),
            INTERVAL,
            server -> server == follower.get(),
            _ -> Duration.ZERO);
    cluster.begin("Torture test: a follower has a snapshot that the leader does not know about");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < ROUNDS && torture.isTimeLeft(); round++) {
      int leader = torture.awaitLeader();
      follower.set(torture.allBut(leader).getFirst());
      for (int left = torture.between(3, 8); left > 0; left--) {
        loseReply(cluster, torture, leader, follower.get());
      }
      cluster.oneWithRetry(cluster.randomCommand(), SERVERS);
    }
    torture.endInAgreement();
  }

  // Does a follower keep its state when the leader sends it an older snapshot (Figure 13)?
  @Test
  void TestTortureOldSnapshot3D() throws InterruptedException {
    RaftCluster cluster =
        RaftCluster.withServices(
            SERVERS,
            RELIABLE,
            raft(),
            INTERVAL,
            server -> server == SLOW,
            server -> server == SLOW ? COMMAND_DELAY : Duration.ZERO);
    cluster.begin(
        "Torture test: a leader sends a snapshot that is older than the follower's state");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < ROUNDS && torture.isTimeLeft(); round++) {
      List<Integer> others = torture.allBut(SLOW);
      if (torture.makeLeader(SLOW, others)) {
        cluster.connectAll();
        torture.startSome(SLOW, torture.between(INTERVAL, 3 * INTERVAL));
        for (int left = torture.between(2, 5); left > 0; left--) {
          loseReply(cluster, torture, SLOW, others.getFirst());
        }
      }
      cluster.connectAll();
      cluster.oneWithRetry(cluster.randomCommand(), SERVERS - 1); // the slow server is still behind
    }
    torture.endInAgreement();
  }

  /** Disconnects the follower as soon as it replies, for long enough that the reply is lost. */
  private static void loseReply(RaftCluster cluster, TortureSteps torture, int leader, int follower)
      throws InterruptedException {
    Watch watch = cluster.watchFor(List.of(follower), Moment.ANSWERED, 1);
    torture.startInBackground(leader, torture.between(1, 3));
    watch.await(HEARTBEATS, cluster::disconnect);
    Thread.sleep(torture.between(5, 15));
    cluster.connect(follower);
  }
}
