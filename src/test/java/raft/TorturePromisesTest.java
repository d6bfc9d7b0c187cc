package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;

import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;
import labkit.cluster.LabTest;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.cluster.raft.RaftCluster;
import labkit.labs.raft.TortureSteps;
import org.junit.jupiter.api.Test;

/**
 * Torture tests, which the kit adds to the course's. A server makes a promise in a reply and
 * crashes immediately, but the reply still arrives. Safety depends on the server keeping that
 * promise after it restarts.
 */
@LabTest(faultProfile = LabTest.FaultProfile.TORTURE)
class TorturePromisesTest {

  private static final int SERVERS = 3;
  private static final int INTERVAL = 4;
  private static final int ROUNDS = 15;
  private static final Duration TORTURE = Duration.ofSeconds(60);
  private static final Duration HEARTBEAT = Duration.ofMillis(150);
  private static final Duration ELECTION = Duration.ofMillis(1500);
  private static final Duration LONGEST_ELECTION = Duration.ofSeconds(5);
  private static final Duration LONGEST_AGREEMENT = Duration.ofMillis(400);

  /** The Raft under test. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  // If a server crashes right after acknowledging entries, does it still have them (§5.3)?
  @Test
  void TestTortureAcknowledged3C() throws InterruptedException {
    acknowledgeAndCrash(
        new RaftCluster(SERVERS, RELIABLE, raft()),
        "Torture test: servers crash right after acknowledging entries");
  }

  // The same, with snapshots being acknowledged as well (§7).
  @Test
  void TestTortureAcknowledged3D() throws InterruptedException {
    acknowledgeAndCrash(
        RaftCluster.withStaggeredSnapshots(SERVERS, RELIABLE, raft(), INTERVAL),
        "Torture test: servers crash right after acknowledging snapshots");
  }

  private static void acknowledgeAndCrash(RaftCluster cluster, String title)
      throws InterruptedException {
    cluster.begin(title);
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < ROUNDS && torture.isTimeLeft(); round++) {
      int leader = torture.awaitLeader();
      List<Integer> others = torture.allBut(leader);
      int follower = others.getFirst();
      int third = others.getLast();
      if (torture.onceIn(2)) {
        cluster.disconnect(follower);
        agree(torture, leader, torture.between(1, 2 * INTERVAL));
        cluster.connect(follower);
      }
      cluster.disconnect(third);
      crashAfterAnswer(cluster, torture, leader, follower);
      // Now only the follower that acknowledged the entries can pass them to the third server.
      cluster.crash(leader);
      cluster.restart(follower);
      cluster.connect(third);
      agree(torture, torture.awaitLeader(), torture.between(1, 2));
      cluster.restart(leader);
      torture.pauseUpTo(200);
    }
    torture.endInAgreement();
  }

  /** The follower crashes, but the leader receives its reply, commits and applies. */
  private static void crashAfterAnswer(
      RaftCluster cluster, TortureSteps torture, int leader, int follower)
      throws InterruptedException {
    cluster.holdReplies(leader, follower, Duration.ofMillis(torture.between(1, 3)));
    Watch watch = cluster.watchFor(List.of(follower), Moment.ANSWERED, torture.between(1, 3));
    torture.startInBackground(leader, torture.between(1, 3));
    if (!watch.await(HEARTBEAT, cluster::crash)) {
      cluster.crash(follower);
    }
    torture.pauseUpTo(40);
  }

  private static void agree(TortureSteps torture, int leader, int commands)
      throws InterruptedException {
    torture.startAndAwait(leader, commands, 2, LONGEST_AGREEMENT);
  }

  // A server that crashes right after voting, or after being elected, must not vote for another
  // candidate in that term (§5.2).
  @Test
  void TestTortureBallots3C() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(SERVERS, RELIABLE, raft());
    cluster.begin("Torture test: servers crash right after voting");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < ROUNDS && torture.isTimeLeft(); round++) {
      int voter = torture.awaitLeader();
      List<Integer> candidates = torture.allBut(voter);
      // Now there is no leader, and the candidates cannot reach each other.
      torture.restart(voter);
      cluster.star(voter, candidates);
      for (int candidate : candidates) {
        cluster.holdReplies(candidate, voter, Duration.ofMillis(1));
      }
      if (torture.onceIn(2)) {
        restartVoterAfterItVotes(cluster, torture, voter, candidates);
      } else {
        restartWinnerAfterElection(cluster, torture);
      }
      for (int candidate : candidates) {
        cluster.holdReplies(candidate, voter, Duration.ZERO);
      }
      cluster.connectAll();
    }
    torture.endInAgreement();
  }

  /** The other candidate may still be about to start an election in the same term. */
  private static void restartVoterAfterItVotes(
      RaftCluster cluster, TortureSteps torture, int voter, List<Integer> candidates)
      throws InterruptedException {
    if (crashAfterVote(cluster, voter, candidates)) {
      cluster.restart(voter);
      cluster.star(voter, candidates);
      torture.checkLeadersFor(ELECTION);
    }
  }

  /**
   * Waits as long as an election may take, and lets replies to pre-votes pass, which raise no term.
   * Returns false if nobody asks for a vote, as happens if the voter itself is elected.
   */
  private static boolean crashAfterVote(RaftCluster cluster, int voter, List<Integer> candidates)
      throws InterruptedException {
    IntSupplier highestTerm = () -> candidates.stream().mapToInt(cluster::term).max().orElseThrow();
    int before = highestTerm.getAsInt();
    long deadline = System.nanoTime() + LONGEST_ELECTION.toNanos();
    while (cluster.isRunning(voter) && System.nanoTime() < deadline) {
      watchReply(cluster, voter)
          .await(
              Duration.ofNanos(deadline - System.nanoTime()),
              _ -> {
                if (highestTerm.getAsInt() > before) {
                  cluster.crash(voter);
                }
              });
    }
    return !cluster.isRunning(voter);
  }

  private static Watch watchReply(RaftCluster cluster, int server) {
    return cluster.watchFor(List.of(server), Moment.ANSWERED, 1);
  }

  private static void restartWinnerAfterElection(RaftCluster cluster, TortureSteps torture)
      throws InterruptedException {
    int elected = torture.awaitLeader();
    if (torture.onceIn(2)) {
      torture.restart(elected);
    }
    cluster.star(elected, torture.allBut(elected));
    torture.checkLeadersFor(ELECTION);
  }
}
