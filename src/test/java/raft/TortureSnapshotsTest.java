package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;

import java.time.Duration;
import java.util.List;
import labkit.cluster.LabTest;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.cluster.raft.RaftCluster;
import labkit.labs.raft.OldRequestRounds;
import labkit.labs.raft.TortureSteps;
import org.junit.jupiter.api.Test;

/**
 * Torture tests, which the kit adds to the course's. Snapshots are taken every few commands, so
 * every server that was away needs one, and servers crash while installing them. As with real
 * services, each server takes its snapshots at different indexes.
 */
@LabTest(faultProfile = LabTest.FaultProfile.TORTURE)
class TortureSnapshotsTest {

  private static final int SERVERS = 3;
  private static final int INTERVAL = 4;
  private static final int SLOW = 0;
  private static final Duration COMMAND_DELAY = Duration.ofMillis(40);
  private static final Duration TORTURE = Duration.ofSeconds(80);
  private static final Duration HEARTBEAT = Duration.ofMillis(150);
  private static final Duration LONGEST_AGREEMENT = Duration.ofMillis(400);

  /** The Raft under test. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  private RaftCluster open(String title) {
    RaftCluster cluster = RaftCluster.withStaggeredSnapshots(SERVERS, RELIABLE, raft(), INTERVAL);
    cluster.begin(title);
    return cluster;
  }

  // Are the Raft state and the snapshot on each disk consistent at every moment (§7)?
  @Test
  void TestTortureSnapshots3D() throws InterruptedException {
    RaftCluster cluster = open("Torture test: servers crash while taking and installing snapshots");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < 25 && torture.isTimeLeft(); round++) {
      int leader = torture.awaitLeader();
      List<Integer> others = torture.allBut(leader);
      fallBehind(cluster, torture, leader, others.getFirst());
      crashAtAMoment(cluster, torture, leader);
      torture.restartSome();
      torture.pauseUpTo(100);
    }
    torture.endInAgreement();
  }

  /** Makes a server miss so much that it needs a snapshot. It may also have conflicting entries. */
  private static void fallBehind(RaftCluster cluster, TortureSteps torture, int leader, int lagging)
      throws InterruptedException {
    torture.restartAllCrashed();
    if (torture.onceIn(3)) {
      // The leader itself falls behind, holding entries that it could not replicate.
      cluster.disconnect(leader);
      torture.startSome(leader, torture.between(1, 9));
      agree(torture, torture.awaitLeader(), 2);
      cluster.connect(leader);
    } else {
      cluster.disconnect(lagging);
      agree(torture, leader, 2);
      cluster.connect(lagging);
    }
  }

  private static void agree(TortureSteps torture, int leader, int servers)
      throws InterruptedException {
    torture.startAndAwait(leader, torture.between(4, 8), servers, LONGEST_AGREEMENT);
  }

  private static void crashAtAMoment(RaftCluster cluster, TortureSteps torture, int leader)
      throws InterruptedException {
    Moment moment = torture.onceIn(3) ? Moment.APPLIED : Moment.SAVED;
    Watch watch = cluster.watchFor(cluster.allServers(), moment, torture.between(1, 12));
    torture.startInBackground(leader, torture.between(2, 5));
    boolean allCrash = torture.onceIn(2);
    watch.await(
        HEARTBEAT,
        server -> {
          if (allCrash) {
            cluster.crashAll();
          } else {
            cluster.crash(server);
          }
        });
  }

  // A stale request, including a stale InstallSnapshot, must not undo anything (§7).
  @Test
  void TestTortureOldRequests3D() throws InterruptedException {
    OldRequestRounds.run(open("Torture test: old requests and snapshots are delivered again"));
  }

  // When a follower installs a snapshot, does it keep the later entries that it acknowledged (§7)?
  @Test
  void TestTortureInstall3D() throws InterruptedException {
    RaftCluster cluster = open("Torture test: a snapshot arrives after the entries that follow it");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < 12 && torture.isTimeLeft(); round++) {
      int leader = torture.awaitLeader();
      if (cluster.connectedServers().size() == SERVERS) {
        snapshotAfterEntries(cluster, torture, leader);
      }
      torture.restartAllCrashed();
      cluster.connectAll();
      torture.pauseUpTo(400);
    }
    torture.endInAgreement();
  }

  // Is a snapshot delivered to the service only after the entries already on their way to it (3D)?
  @Test
  void TestTortureSlowService3D() throws InterruptedException {
    RaftCluster cluster =
        RaftCluster.withSlowService(SERVERS, RELIABLE, raft(), INTERVAL, SLOW, COMMAND_DELAY);
    cluster.begin("Torture test: a snapshot arrives while a slow service is applying entries");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < 12 && torture.isTimeLeft(); round++) {
      cluster.disconnect(SLOW); // so that it ends up as a follower
      int leader = torture.awaitLeaderAmong(torture.allBut(SLOW));
      cluster.connect(SLOW);
      torture.startSome(leader, torture.between(4, 9));
      Thread.sleep(torture.between(100, 200)); // by then it knows what is committed
      cluster.disconnect(SLOW);
      agree(torture, leader, 2);
      cluster.connect(SLOW);
      torture.pauseUpTo(400);
    }
    torture.endInAgreement();
  }

  /**
   * A follower acknowledges entries, but its reply is delayed. By the time it arrives, the leader
   * has committed some of those entries with the other follower's help, taken a snapshot, and sent
   * it to the first follower.
   */
  private static void snapshotAfterEntries(RaftCluster cluster, TortureSteps torture, int leader)
      throws InterruptedException {
    List<Integer> others = torture.allBut(leader);
    int follower = others.getFirst();
    int helper = others.getLast();
    cluster.holdReplies(leader, follower, Duration.ofMillis(torture.between(250, 500)));
    cluster.holdReplies(leader, helper, Duration.ofMillis(torture.between(100, 160)));
    torture.startSome(leader, torture.between(3, 5));
    Thread.sleep(torture.between(1, 5));
    cluster.disconnect(helper);
    torture.startAndAwait(leader, torture.between(1, 3), 1, Duration.ofMillis(700));
    cluster.crash(leader);
    cluster.connect(helper);
    int next = torture.awaitLeader();
    torture.startSome(next, torture.between(1, 2));
    Thread.sleep(torture.between(5, 50));
  }
}
