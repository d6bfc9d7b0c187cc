package rsm;

import java.time.Duration;
import java.util.List;
import labkit.cluster.LabTest;
import labkit.cluster.clients.Rounds;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.cluster.raft.HighTerms;
import org.junit.jupiter.api.Test;
import raft.TortureTest;

/**
 * Not the course's: leaders are cut off, overtaken, brought back and crashed while submits wait.
 * Meant to be simulated with many seeds.
 */
@LabTest(with = TortureTest.class, faultProfile = LabTest.FaultProfile.TORTURE)
public class TortureRsmTest {

  private static final int NO_SNAPSHOTS = -1;
  private static final int SHORT_LOG = 600;
  private static final int ROUNDS = 20;
  private static final Duration LONG_WAIT = Duration.ofSeconds(12);
  private static final Duration HEARTBEAT = Duration.ofMillis(150);

  /** What is tested. */
  RsmPeer.Factory rsm() {
    return Rsm::new;
  }

  // Does each submit return, and is Done always true, whoever leads meanwhile?
  @Test
  void TestTortureSubmits4A() throws InterruptedException {
    torment(NO_SNAPSHOTS, "Test torture (4A): leaders change while submits wait");
  }

  // The same where snapshots stand in for operations for which submits wait.
  @Test
  void TestTortureSubmits4C() throws InterruptedException {
    torment(SHORT_LOG, "Test torture (4C): leaders change while submits wait, and snapshots");
  }

  // Does it all go on in terms beyond 127, where Integers must not be compared with ==?
  @Test
  void TestTortureTerms4A() throws InterruptedException {
    LedgerTestCluster ledgers =
        new LedgerTestCluster(rsm(), NO_SNAPSHOTS, "Test torture (4A): terms beyond 127");
    boolean areTermsHigh = HighTerms.reach(ledgers.servers(), ledgers::newestTerm);
    ledgers.agree();
    ledgers.checkPatience(LONG_WAIT);
    if (areTermsHigh) {
      // Whoever gets this far has quick elections, so these rounds fit into the time that is left.
      for (int round = 0; round < ROUNDS / 4; round++) {
        tormentOnce(ledgers);
      }
    } else {
      ledgers
          .cluster()
          .run()
          .events()
          .doesNotApply("the terms stayed below 128, as they do with long timeouts or pre-vote");
    }
    ledgers.endInAgreement();
  }

  private void torment(int maxRaftState, String title) throws InterruptedException {
    LedgerTestCluster ledgers = new LedgerTestCluster(rsm(), maxRaftState, title);
    for (int _ : Rounds.upTo(ROUNDS)) {
      tormentOnce(ledgers);
    }
    ledgers.endInAgreement();
  }

  private static void tormentOnce(LedgerTestCluster ledgers) throws InterruptedException {
    int leader = ledgers.awaitLeader();
    switch (ledgers.random().nextInt(4)) {
      case 0 -> overtake(ledgers, leader);
      case 1 -> overtakeAndBringBack(ledgers, leader);
      case 2 -> crashAtAMoment(ledgers, leader);
      default -> restartAll(ledgers, leader);
    }
    ledgers.servers().all().stream()
        .filter(server -> !ledgers.servers().isRunning(server))
        .forEach(ledgers.servers()::start);
    ledgers.servers().connectAll();
    ledgers.checkAllReturn();
  }

  private static void submitSome(LedgerTestCluster ledgers, int server)
      throws InterruptedException {
    for (int left = 1 + ledgers.random().nextInt(5); left > 0; left--) {
      ledgers.submit(server);
      if (ledgers.random().nextInt(3) == 0) {
        Thread.sleep(1);
      }
    }
  }

  /** The others go on without the leader, for which some submits wait, or do nothing. */
  private static void overtake(LedgerTestCluster ledgers, int leader) throws InterruptedException {
    submitSome(ledgers, leader);
    ledgers.servers().disconnect(leader);
    submitSome(ledgers, leader);
    int next = ledgers.awaitLeader();
    for (int times = ledgers.random().nextInt(4); times > 0; times--) {
      submitSome(ledgers, next);
      Thread.sleep(10);
    }
  }

  /** And then it leads again, with submits of two terms that wait. */
  private static void overtakeAndBringBack(LedgerTestCluster ledgers, int leader)
      throws InterruptedException {
    List<Integer> others = ledgers.allBut(leader);
    ledgers.servers().disconnect(leader);
    submitSome(ledgers, leader);
    int next = ledgers.awaitLeader();
    if (ledgers.random().nextInt(2) == 0) {
      submitSome(ledgers, next);
      Thread.sleep(20);
    }
    ledgers.servers().connectAll();
    Thread.sleep(ledgers.random().nextInt(60));
    if (ledgers.makeLeader(leader)) {
      submitSome(ledgers, leader);
      submitSome(ledgers, others.getFirst());
      Thread.sleep(20);
    }
  }

  private static void crashAtAMoment(LedgerTestCluster ledgers, int leader)
      throws InterruptedException {
    Moment moment = List.of(Moment.values()).get(ledgers.random().nextInt(3));
    int nth = 1 + ledgers.random().nextInt(6);
    boolean allCrash = ledgers.random().nextBoolean();
    Watch watch = ledgers.cluster().run().crashPoints().watch(ledgers.servers().all(), moment, nth);
    submitSome(ledgers, leader);
    watch.await(
        HEARTBEAT,
        server -> {
          if (allCrash) {
            ledgers.servers().crashAll();
          } else {
            ledgers.servers().crash(server);
          }
        });
  }

  private static void restartAll(LedgerTestCluster ledgers, int leader)
      throws InterruptedException {
    submitSome(ledgers, leader);
    Thread.sleep(ledgers.random().nextInt(20));
    ledgers.servers().crashAll();
    ledgers.servers().startAll();
  }
}
