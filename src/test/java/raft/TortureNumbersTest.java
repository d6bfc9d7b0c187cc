package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;
import static labkit.cluster.Expect.expect;

import java.time.Duration;
import java.util.Optional;
import labkit.cluster.CalmPeriod;
import labkit.cluster.CheckFailedError;
import labkit.cluster.LabTest;
import labkit.cluster.raft.HighTerms;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Started;
import org.junit.jupiter.api.Test;

/** Not the course's: numbers that a Raft reaches only when it has run for long. */
@LabTest(faultProfile = LabTest.FaultProfile.TORTURE)
class TortureNumbersTest {

  private static final int SERVERS = 5;
  private static final int INTERVAL = 12;
  private static final int MANY_ENTRIES = 3000;
  private static final Duration TORTURE = Duration.ofSeconds(10);
  private static final Duration LONGEST_COMMIT = Duration.ofSeconds(2);
  private static final Duration LONGEST_CATCH_UP = Duration.ofSeconds(80);
  private static final Duration LONGEST_STALL = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(100);

  /** The Raft that is tested. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  // Does all go on in terms beyond 127, where Integers must not be compared with ==?
  @Test
  void TestTortureTerms3C() throws InterruptedException {
    tormentInHighTerms(
        new RaftCluster(SERVERS, RELIABLE, raft()), "Test torture: terms beyond 127");
  }

  // The same with snapshots.
  @Test
  void TestTortureTerms3D() throws InterruptedException {
    tormentInHighTerms(
        RaftCluster.withStaggeredSnapshots(SERVERS, RELIABLE, raft(), INTERVAL),
        "Test torture: terms beyond 127, and snapshots");
  }

  private static void tormentInHighTerms(RaftCluster cluster, String title)
      throws InterruptedException {
    cluster.begin(title);
    TortureTestSteps first = new TortureTestSteps(cluster, TORTURE);
    if (HighTerms.reach(cluster.servers(), first::highestTerm)) {
      try (CalmPeriod _ = CalmPeriod.begin()) {
        commitSomething(cluster, new TortureTestSteps(cluster, TORTURE));
      }
    } else {
      cluster
          .run()
          .events()
          .doesNotApply("the terms stayed below 128, as they do with long timeouts or pre-vote");
    }
    TortureMixTest.torment(cluster, new TortureTestSteps(cluster, TORTURE));
  }

  private static void commitSomething(RaftCluster cluster, TortureTestSteps torture)
      throws InterruptedException {
    while (torture.isTimeLeft()) {
      Optional<Started> last = torture.startSome(torture.awaitLeader(), 1);
      if (last.isPresent()
          && torture.isApplied(last.get().index(), cluster.size(), LONGEST_COMMIT)) {
        return;
      }
    }
    CheckFailedError.fatal(
        "nothing is committed in term %d, though all servers are connected: does your code compare"
            + " Integers with ==? From 128 on, two Integers of the same value are different objects",
        torture.highestTerm());
  }

  // Does a follower catch up that lacks thousands of entries? It is down from the beginning, so it
  // has nothing to persist, and it does not disturb the leader when it starts. A new leader would
  // have to backtrack over the whole log, and fast backtracking belongs to Part 3C.
  @Test
  void TestTortureLag3B() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(3, RELIABLE, raft());
    int late = cluster.random().nextInt(3);
    cluster.crash(late);
    cluster.begin("Test torture: a follower lacks thousands of entries");
    cluster.run().events().needsNoDisk();
    try (CalmPeriod _ = CalmPeriod.begin()) {
      TortureTestSteps torture = new TortureTestSteps(cluster, LONGEST_CATCH_UP);
      int leader = torture.awaitLeader();
      int term = torture.highestTerm();
      int last = torture.startSome(leader, MANY_ENTRIES).map(Started::index).orElse(0);
      Optional<String> obstacle = awaitApplied(cluster, torture, leader, last, term);
      if (obstacle.isEmpty()) {
        cluster.restart(late);
        obstacle = awaitApplied(cluster, torture, late, last, term);
      }
      if (obstacle.isEmpty()) {
        torture.endInAgreement();
      } else {
        if (cluster.appliedBy(leader).isEmpty()) {
          cluster.oneWithRetry(cluster.randomCommand(), 1); // no progress at all still fails
        }
        cluster.run().events().doesNotApply(obstacle.get());
        cluster.end();
      }
    }
  }

  /**
   * Waits until a server has applied an index. It may be slow, but it fails if it stalls.
   *
   * @return why the run cannot go on, if it cannot
   */
  private static Optional<String> awaitApplied(
      RaftCluster cluster, TortureTestSteps torture, int server, int index, int term)
      throws InterruptedException {
    int applied = 0;
    long stallsAt = System.nanoTime() + LONGEST_STALL.toNanos();
    while (applied < index) {
      Thread.sleep(POLL);
      int now = cluster.appliedBy(server).size();
      if (now > applied) {
        applied = now;
        stallsAt = System.nanoTime() + LONGEST_STALL.toNanos();
      }
      if (System.nanoTime() >= stallsAt && torture.highestTerm() > term) {
        return Optional.of("the leader changed before all servers had its entries");
      }
      expect(
          System.nanoTime() < stallsAt,
          "server %d has applied %d of %d entries, and none in the last %d s, although it can reach"
              + " a majority and the leader has not changed",
          server,
          applied,
          index,
          LONGEST_STALL.toSeconds());
      if (applied < index && !torture.isTimeLeft()) {
        return Optional.of(
            "server %d was still catching up when the time was over".formatted(server));
      }
    }
    return Optional.empty();
  }
}
