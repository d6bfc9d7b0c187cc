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
import org.junit.jupiter.api.Test;

/**
 * Not the course's: servers crash at the worst moments, again and again, which the course's tests
 * hardly ever hit. Meant to be simulated with many seeds; needs what 3C does, and with the classes
 * that it brings along what 3D does.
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

  /** The Raft that is tested. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  private RaftCluster open(Net net, String title) {
    RaftCluster cluster = new RaftCluster(SERVERS, net, raft());
    cluster.begin(title);
    return cluster;
  }

  // Is a vote given once in a term, also by servers that restart right after it (§5.2)?
  @Test
  void TestTortureVotes() throws InterruptedException {
    RaftCluster cluster = open(UNRELIABLE, "Test torture: servers restart during elections");
    TortureTestSteps torture = new TortureTestSteps(cluster, TORTURE);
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

  private static void restartSomeDuringElection(TortureTestSteps torture)
      throws InterruptedException {
    for (int i = 0; i < SERVERS; i++) {
      torture.pauseUpTo(7);
      torture.leaderOf(torture.highestTerm());
      if (torture.onceIn(3)) {
        torture.restart(torture.between(0, SERVERS - 1));
      }
    }
  }

  // Does what is committed stay, when leaders crash in the middle of replicating (§5.4.2, Figure
  // 8)?
  @Test
  void TestTortureCommits() throws InterruptedException {
    RaftCluster cluster = open(RELIABLE, "Test torture: leaders crash while they replicate");
    TortureTestSteps torture = new TortureTestSteps(cluster, TORTURE);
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
   * Gives the leader a command of which one other hears or none, or just the time to replicate what
   * it has; then it crashes.
   */
  private static void useAndCrash(RaftCluster cluster, TortureTestSteps torture, int leader)
      throws InterruptedException {
    Random random = cluster.random();
    if (random.nextInt(3) > 0) {
      partitionWithSome(cluster, torture, leader, random.nextInt(SERVERS / 2));
      cluster.start(leader, cluster.randomCommand());
    }
    Thread.sleep(Duration.ofMillis(5 + random.nextInt(15)));
    cluster.crash(leader);
    cluster.servers().connectAll();
  }

  private static void partitionWithSome(
      RaftCluster cluster, TortureTestSteps torture, int leader, int followers) {
    List<Integer> others = torture.allBut(leader);
    List<Integer> side = new ArrayList<>(others.subList(0, followers));
    side.add(leader);
    cluster.servers().partition(side, others.subList(followers, others.size()));
  }

  /** A majority must run; whether more do is chance. */
  private static void restartSome(RaftCluster cluster, TortureTestSteps torture) {
    List<Integer> crashed = torture.crashed();
    if (crashed.size() > SERVERS / 2 || (!crashed.isEmpty() && torture.onceIn(4))) {
      cluster.restart(torture.oneOf(crashed));
    }
  }

  // Is a command refused that comes just when a leader hears of a newer one (§5.1)? Whoever looks
  // first and appends later writes into the log of another leader.
  @Test
  void TestTortureStarts3B() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(3, RELIABLE, raft());
    cluster.begin("Test torture: commands come while a leader steps down");
    TortureTestSteps torture = new TortureTestSteps(cluster, TORTURE);
    for (int round = 0; round < STEPS_DOWN && torture.isTimeLeft(); round++) {
      int old = torture.awaitLeader();
      cluster.disconnect(old);
      int next = torture.awaitLeader();
      List<CompletableFuture<Void>> starters = new ArrayList<>();
      for (int i = 0; i < STARTERS; i++) {
        starters.add(cluster.run().fork("starter-" + i, () -> startOnBoth(cluster, old, next)));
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
