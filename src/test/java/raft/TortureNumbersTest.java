package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;
import static labkit.cluster.Expect.expect;

import java.time.Duration;
import java.util.Optional;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.LabTest;
import labkit.cluster.environment.CalmPeriod;
import labkit.cluster.raft.HighTerms;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Started;
import labkit.labs.raft.CommandStream;
import labkit.labs.raft.TortureSteps;
import org.junit.jupiter.api.Test;

/**
 * Torture tests, which the kit adds to the course's. They reach the high terms, long logs and
 * steady load that a Raft normally meets only in real use.
 */
@LabTest(faultProfile = LabTest.FaultProfile.TORTURE)
class TortureNumbersTest {

  private static final int SERVERS = 5;
  private static final int INTERVAL = 12;
  private static final int MANY_ENTRIES = 3000;
  private static final Duration TORTURE = Duration.ofSeconds(10);
  private static final Duration LONGEST_COMMIT = Requirement.COMMIT.limit(); // 2 s
  private static final Duration LONGEST_CATCH_UP = Duration.ofSeconds(80);
  private static final Duration LONGEST_STALL = Requirement.FOLLOWER_PROGRESS.limit(); // 10 s
  private static final Duration LONGER_THAN_TIMEOUTS = Duration.ofMillis(2500);
  private static final Duration POLL = Duration.ofMillis(100);

  /** The shortest time between two commands that the lab announces. */
  private static final Duration RAPID = Duration.ofMillis(1);

  /** Entries can arrive faster than this, so a follower's applier falls far behind its log. */
  private static final Duration EXECUTION_TIME = RAPID.dividedBy(10);

  /** The Raft under test. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  // Does Raft still work in terms above 127, where comparing Integers with == fails?
  @Test
  void TestTortureTerms3C() throws InterruptedException {
    tormentInHighTerms(new RaftCluster(SERVERS, RELIABLE, raft()), "Torture test: terms above 127");
  }

  // The same with snapshots.
  @Test
  void TestTortureTerms3D() throws InterruptedException {
    tormentInHighTerms(
        RaftCluster.withStaggeredSnapshots(SERVERS, RELIABLE, raft(), INTERVAL),
        "Torture test: terms above 127, with snapshots");
  }

  private static void tormentInHighTerms(RaftCluster cluster, String title)
      throws InterruptedException {
    cluster.begin(title);
    TortureSteps first = new TortureSteps(cluster, TORTURE);
    if (first.reachHighTerms()) {
      try (CalmPeriod _ = CalmPeriod.begin()) {
        commitSomething(cluster, new TortureSteps(cluster, TORTURE));
      }
    } else {
      cluster.markNotApplicable(HighTerms.NOT_REACHED);
    }
    TortureMixTest.torment(cluster, new TortureSteps(cluster, TORTURE));
  }

  private static void commitSomething(RaftCluster cluster, TortureSteps torture)
      throws InterruptedException {
    while (torture.isTimeLeft()) {
      int leader = torture.awaitLeader();
      if (torture.startAndAwait(leader, 1, cluster.size(), LONGEST_COMMIT)) {
        return;
      }
    }
    CheckFailedError.fatal(
        "nothing was committed in term %d, although all servers are connected; does"
            + " your code compare Integers with ==? Above 127, two Integers with the same"
            + " value are different objects",
        torture.highestTerm());
  }

  // Do the servers make progress while commands keep arriving? Code that waits for a quiet moment,
  // for example to collect a batch, never gets one.
  @Test
  void TestTortureStream3B() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(3, RELIABLE, raft());
    cluster.begin("Torture test: a steady stream of commands");
    try (CalmPeriod _ = CalmPeriod.begin()) {
      new CommandStream(cluster, RAPID).checkProgress(Duration.ZERO);
      CommandStream stream = new CommandStream(cluster, Duration.ofMillis(8));
      stream.checkProgress(LONGER_THAN_TIMEOUTS);
      stream.checkCatchUp();
      stream.checkRepair();
      cluster.endInAgreement();
    }
  }

  // Does a follower that is missing thousands of entries catch up? It is down from the start, so it
  // has nothing to persist and does not disturb the leader when it comes up. A new leader would
  // have to backtrack over the whole log, and fast backtracking is not required until Part 3C.
  @Test
  void TestTortureLag3B() throws InterruptedException {
    RaftCluster cluster = RaftCluster.withBusyServices(3, RELIABLE, raft(), EXECUTION_TIME);
    int late = cluster.random().nextInt(3);
    cluster.crash(late);
    cluster.begin("Torture test: a follower is missing thousands of entries");
    cluster.markPersistenceOptional();
    try (CalmPeriod _ = CalmPeriod.begin()) {
      TortureSteps torture = new TortureSteps(cluster, LONGEST_CATCH_UP);
      torture.awaitLeader();
      int term = torture.highestTerm();
      // In a stream, a leader that stops replicating under load fails, rather than being deposed
      // and skipping the run.
      Started last = new CommandStream(cluster, RAPID).fillLog(MANY_ENTRIES);
      int leader = last.server();
      Optional<String> obstacle = awaitApplied(cluster, torture, leader, last.index(), last.term());
      if (obstacle.isEmpty()) {
        cluster.restart(late);
        obstacle = awaitApplied(cluster, torture, late, last.index(), term);
      }
      if (obstacle.isEmpty()) {
        torture.endInAgreement();
      } else {
        if (cluster.appliedBy(leader).isEmpty()) {
          cluster.oneWithRetry(
              cluster.randomCommand(), 1); // making no progress at all is still a failure
        }
        cluster.markNotApplicable(obstacle.get());
        cluster.end();
      }
    }
  }

  /**
   * Waits until a server has applied an index. The server may be slow, but it must not stall.
   *
   * @return the reason why the run cannot continue, if there is one
   */
  private static Optional<String> awaitApplied(
      RaftCluster cluster, TortureSteps torture, int server, int index, int term)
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
        return Optional.of(
            "a new term began before all servers had the old leader's entries, and a new leader need not commit those or backtrack quickly");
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
        return Optional.of("server %d was still catching up when time ran out".formatted(server));
      }
    }
    return Optional.empty();
  }
}
