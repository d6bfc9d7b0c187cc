package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;
import static labkit.cluster.Cluster.Net.UNRELIABLE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.raft.RaftCluster;
import labkit.labs.raft.TortureSteps;
import org.junit.jupiter.api.Test;

/**
 * Torture tests, which the kit adds to the course's. Servers crash repeatedly at the worst moments,
 * which the course's tests rarely hit. Run these in simulation with many seeds. This class needs
 * Part 3C, and the classes that run with it also need Part 3D.
 */
@LabTest(
    with = {
      TorturePersistenceTest.class,
      TorturePromisesTest.class,
      TortureMessagesTest.class,
      TortureMixTest.class,
      TortureRepliesTest.class,
      TortureAttacksTest.class,
      TortureNumbersTest.class,
      TortureSnapshotsTest.class
    },
    faultProfile = LabTest.FaultProfile.TORTURE)
public class TortureTest {

  private static final int SERVERS = 5;
  private static final Duration TORTURE = Duration.ofSeconds(40);
  private static final Duration POLL = Duration.ofMillis(2);
  private static final int STEPS_DOWN = 12;
  private static final int STARTERS = 5;
  private static final int STARTS = 6;
  private static final int LONGEST_PAUSE_NANOS = 8_000_000;

  /** The Raft under test. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  private RaftCluster open(Net net, String title) {
    RaftCluster cluster = new RaftCluster(SERVERS, net, raft());
    cluster.begin(title);
    return cluster;
  }

  // Does each server vote at most once per term, even if it restarts right after voting (§5.2)?
  @Test
  void TestTortureVotes() throws InterruptedException {
    RaftCluster cluster = open(UNRELIABLE, "Torture test: servers restart during elections");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    int lastTerm = 0;
    while (torture.isTimeLeft()) {
      Thread.sleep(POLL);
      int term = torture.highestTerm();
      if (term > lastTerm) {
        lastTerm = term;
        restartSomeDuringElection(torture);
      }
      Optional<Integer> leader = torture.leaderOf(lastTerm);
      if (leader.isPresent() && torture.onceIn(30)) {
        torture.restart(leader.get());
      }
    }
    torture.endInAgreement();
  }

  private static void restartSomeDuringElection(TortureSteps torture) throws InterruptedException {
    for (int i = 0; i < SERVERS; i++) {
      torture.pauseUpTo(7);
      torture.leaderOf(torture.highestTerm());
      if (torture.onceIn(3)) {
        torture.restart(torture.between(0, SERVERS - 1));
      }
    }
  }

  // Do committed entries survive when leaders crash during replication (§5.4.2, Figure 8)?
  @Test
  void TestTortureCommits() throws InterruptedException {
    RaftCluster cluster = open(RELIABLE, "Torture test: leaders crash during replication");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    while (torture.isTimeLeft()) {
      Thread.sleep(POLL);
      Optional<Integer> leader = torture.leaderOf(torture.highestTerm());
      if (leader.isPresent()) {
        useAndCrash(cluster, torture, leader.get());
        restartSome(cluster, torture);
      }
    }
    torture.endInAgreement();
  }

  /**
   * Either gives the leader a command that reaches at most one follower, or just lets it replicate
   * what it already has. Then crashes it.
   */
  private static void useAndCrash(RaftCluster cluster, TortureSteps torture, int leader)
      throws InterruptedException {
    Random random = cluster.random();
    if (random.nextInt(3) > 0) {
      partitionWithSome(cluster, torture, leader, random.nextInt(SERVERS / 2));
      cluster.start(leader, cluster.randomCommand());
    }
    Thread.sleep(Duration.ofMillis(5 + random.nextInt(15)));
    cluster.crash(leader);
    cluster.connectAll();
  }

  private static void partitionWithSome(
      RaftCluster cluster, TortureSteps torture, int leader, int followers) {
    List<Integer> others = torture.allBut(leader);
    List<Integer> side = new ArrayList<>(others.subList(0, followers));
    side.add(leader);
    cluster.partition(side, others.subList(followers, others.size()));
  }

  /** Keeps a majority running. Other servers are restarted at random. */
  private static void restartSome(RaftCluster cluster, TortureSteps torture) {
    List<Integer> crashed = torture.crashed();
    if (crashed.size() > SERVERS / 2 || (!crashed.isEmpty() && torture.onceIn(4))) {
      cluster.restart(torture.oneOf(crashed));
    }
  }

  // Is a command rejected if it arrives just as the leader learns of a newer term (§5.1)? Code that
  // checks for leadership first and appends later will write into another leader's log.
  @Test
  void TestTortureStarts3B() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(3, RELIABLE, raft());
    cluster.begin("Torture test: commands arrive while a leader steps down");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < STEPS_DOWN && torture.isTimeLeft(); round++) {
      int old = torture.awaitLeader();
      cluster.disconnect(old);
      int next = torture.awaitLeader();
      List<CompletableFuture<Void>> starters = new ArrayList<>();
      for (int i = 0; i < STARTERS; i++) {
        starters.add(cluster.inBackground("starter-" + i, () -> startOnBoth(cluster, old, next)));
      }
      cluster.connect(old);
      starters.forEach(CompletableFuture::join);
      torture.pauseUpTo(100);
      // Otherwise the logs drift further apart with each round, and a Raft that backtracks one
      // entry at a time, as it may until Part 3C, falls too far behind.
      cluster.oneWithRetry(cluster.randomCommand(), cluster.size());
    }
    torture.endInAgreement();
  }

  private static Void startOnBoth(RaftCluster cluster, int old, int next)
      throws InterruptedException {
    for (int i = 0; i < STARTS; i++) {
      cluster.start(old, cluster.randomCommand());
      cluster.start(next, cluster.randomCommand());
      Thread.sleep(Duration.ofNanos(cluster.random().nextInt(LONGEST_PAUSE_NANOS)));
    }
    return null;
  }
}
