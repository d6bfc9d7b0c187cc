package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;
import static labkit.cluster.Cluster.Net.UNRELIABLE;

import java.time.Duration;
import java.util.List;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.cluster.raft.RaftCluster;
import labkit.labs.raft.TortureSteps;
import org.junit.jupiter.api.Test;

/**
 * Torture tests, which the kit adds to the course's. Servers crash right after they persist, reply
 * or apply, and the ones that restart are not the ones that saw it happen. The cluster is small and
 * the logs are short, so one unpersisted entry is enough to fail.
 */
@LabTest(faultProfile = LabTest.FaultProfile.TORTURE)
class TorturePersistenceTest {

  private static final int SERVERS = 3;
  private static final int ROUNDS = 30;
  private static final Duration TORTURE = Duration.ofSeconds(60);
  private static final Duration HEARTBEAT = Duration.ofMillis(150);

  /** The Raft under test. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  // Is an entry persisted on a majority before any server learns that it is committed (Figure 2)?
  @Test
  void TestTorturePersistence3C() throws InterruptedException {
    torment(RELIABLE, "Torture test: servers crash between persisting, replying and applying");
  }

  // The same with lost messages, which make entries arrive in messages where you may not expect
  // them.
  @Test
  void TestTorturePersistenceUnreliable3C() throws InterruptedException {
    torment(UNRELIABLE, "Torture test: crashes and lost messages");
  }

  private void torment(Net net, String title) throws InterruptedException {
    RaftCluster cluster = new RaftCluster(SERVERS, net, raft());
    cluster.begin(title);
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < ROUNDS && torture.isTimeLeft(); round++) {
      int leader = torture.awaitLeader();
      if (torture.onceIn(3)) {
        crashAllAsSoonAsItIsApplied(cluster, torture, leader);
      } else {
        crashSomeAtAMoment(cluster, torture, leader);
      }
      torture.restartSome();
    }
    crashAllWithUnusualText(cluster, torture);
    torture.endInAgreement();
  }

  /** Whatever format the log is saved in, a command must come back exactly as it was. */
  private static void crashAllWithUnusualText(RaftCluster cluster, TortureSteps torture)
      throws InterruptedException {
    String command = "any text: \"quotes\", \\ and\nlines;\u0085\u00e4 \ud83d\ude00";
    int leader = torture.awaitLeader();
    var _ = cluster.inBackground("starter", () -> cluster.start(leader, command));
    Thread.sleep(HEARTBEAT);
    cluster.crashAll();
  }

  /**
   * The server that applied the entry may be the last to restart, so the others must have it on
   * disk.
   */
  private static void crashAllAsSoonAsItIsApplied(
      RaftCluster cluster, TortureSteps torture, int leader) throws InterruptedException {
    torture.restartAllCrashed();
    Watch watch = cluster.watchFor(cluster.allServers(), Moment.APPLIED, 1);
    torture.startInBackground(leader, torture.between(1, 2));
    watch.await(
        HEARTBEAT,
        first -> {
          cluster.crashAll();
          List<Integer> others = torture.allBut(first);
          others.forEach(cluster::restart);
        });
    int next = torture.awaitLeader();
    torture.startSome(next, 1);
    Thread.sleep(torture.between(1, 20));
  }

  private static void crashSomeAtAMoment(RaftCluster cluster, TortureSteps torture, int leader)
      throws InterruptedException {
    Moment moment = torture.oneOf(List.of(Moment.values()));
    List<Integer> watched = torture.onceIn(3) ? List.of(leader) : torture.allBut(leader);
    Watch watch = cluster.watchFor(watched, moment, torture.between(1, 3));
    torture.startInBackground(leader, torture.between(1, 3));
    boolean allCrash = torture.onceIn(2);
    boolean leaderCrashes = torture.onceIn(2);
    watch.await(
        HEARTBEAT,
        server -> {
          if (allCrash) {
            cluster.crashAll();
          } else {
            cluster.crash(server);
          }
          if (leaderCrashes) {
            cluster.crash(leader);
          }
        });
  }
}
