package rsm;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import labkit.cluster.LabTest;
import labkit.cluster.clients.Rounds;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.cluster.raft.HighTerms;
import labkit.labs.rsm.LedgerCluster;
import org.junit.jupiter.api.Test;
import raft.TortureTest;

/**
 * Torture tests, which the kit adds to the course's. Leaders are disconnected, deposed, reelected
 * and crashed while submit() calls are waiting. Run these in simulation with many seeds.
 */
@LabTest(with = TortureTest.class, faultProfile = LabTest.FaultProfile.TORTURE)
public class TortureRsmTest {

  private static final int NO_SNAPSHOTS = -1;
  private static final int SHORT_LOG = 600;
  private static final int ROUNDS = 20;
  private static final Duration LONG_WAIT = Duration.ofSeconds(12);
  private static final Duration HEARTBEAT = Duration.ofMillis(150);

  /** The Rsm under test. */
  RsmPeer.Factory rsm() {
    return Rsm::new;
  }

  // Does every submit() call return, and is every Done correct, however often the leader changes?
  @Test
  void TestTortureSubmits4A() throws InterruptedException {
    changeLeadersWhileCallsWait(
        NO_SNAPSHOTS, "Torture test (4A): leaders change while submit() calls wait");
  }

  // The same, with snapshots that cover operations for which calls are still waiting.
  @Test
  void TestTortureSubmits4C() throws InterruptedException {
    changeLeadersWhileCallsWait(
        SHORT_LOG, "Torture test (4C): leaders change while submit() calls wait, with snapshots");
  }

  // Does the service still work in terms above 127, where comparing Integers with == fails?
  @Test
  void TestTortureTerms4A() throws InterruptedException {
    LedgerCluster ledgers =
        new LedgerCluster(rsm(), NO_SNAPSHOTS, "Torture test (4A): terms above 127");
    boolean areTermsHigh = ledgers.reachHighTerms();
    ledgers.agree();
    ledgers.checkPatience(LONG_WAIT);
    if (areTermsHigh) {
      // Only a few rounds fit in the remaining time.
      for (int round = 0; round < ROUNDS / 4; round++) {
        injectRandomFault(ledgers);
      }
    } else {
      ledgers.markNotApplicable(HighTerms.NOT_REACHED);
    }
    ledgers.endInAgreement();
  }

  private void changeLeadersWhileCallsWait(int maxRaftState, String title)
      throws InterruptedException {
    LedgerCluster ledgers = new LedgerCluster(rsm(), maxRaftState, title);
    for (int _ : Rounds.upTo(ROUNDS)) {
      injectRandomFault(ledgers);
    }
    ledgers.endInAgreement();
  }

  private static void injectRandomFault(LedgerCluster ledgers) throws InterruptedException {
    Random random = ledgers.random();
    int leader = ledgers.awaitLeader();
    switch (random.nextInt(4)) {
      case 0 -> overtake(ledgers, leader);
      case 1 -> overtakeAndBringBack(ledgers, leader);
      case 2 -> crashAtAMoment(ledgers, leader);
      default -> restartAll(ledgers, leader);
    }
    ledgers.restartCrashed();
    ledgers.connectAll();
    ledgers.checkAllReturn();
  }

  private static void submitSome(LedgerCluster ledgers, int server) throws InterruptedException {
    Random random = ledgers.random();
    for (int left = 1 + random.nextInt(5); left > 0; left--) {
      ledgers.submit(server);
      if (random.nextInt(3) == 0) {
        Thread.sleep(1);
      }
    }
  }

  /**
   * Disconnects a leader with waiting calls. The others elect a new leader, which may stay idle.
   */
  private static void overtake(LedgerCluster ledgers, int leader) throws InterruptedException {
    Random random = ledgers.random();
    submitSome(ledgers, leader);
    ledgers.disconnect(leader);
    submitSome(ledgers, leader);
    int next = ledgers.awaitLeader();
    for (int times = random.nextInt(4); times > 0; times--) {
      submitSome(ledgers, next);
      Thread.sleep(10);
    }
  }

  /**
   * The same, but the old leader is then reelected, with waiting calls from two different terms.
   */
  private static void overtakeAndBringBack(LedgerCluster ledgers, int leader)
      throws InterruptedException {
    Random random = ledgers.random();
    List<Integer> others = ledgers.allBut(leader);
    ledgers.disconnect(leader);
    submitSome(ledgers, leader);
    int next = ledgers.awaitLeader();
    if (random.nextInt(2) == 0) {
      submitSome(ledgers, next);
      Thread.sleep(20);
    }
    ledgers.connectAll();
    Thread.sleep(random.nextInt(60));
    if (ledgers.makeLeader(leader)) {
      submitSome(ledgers, leader);
      submitSome(ledgers, others.getFirst());
      Thread.sleep(20);
    }
  }

  private static void crashAtAMoment(LedgerCluster ledgers, int leader)
      throws InterruptedException {
    Random random = ledgers.random();
    Moment moment = List.of(Moment.values()).get(random.nextInt(3));
    int nth = 1 + random.nextInt(6);
    boolean allCrash = random.nextBoolean();
    Watch watch = ledgers.watchFor(ledgers.allServers(), moment, nth);
    submitSome(ledgers, leader);
    watch.await(
        HEARTBEAT,
        server -> {
          if (allCrash) {
            ledgers.crashAll();
          } else {
            ledgers.crash(server);
          }
        });
  }

  private static void restartAll(LedgerCluster ledgers, int leader) throws InterruptedException {
    Random random = ledgers.random();
    submitSome(ledgers, leader);
    Thread.sleep(random.nextInt(20));
    ledgers.restartAll();
  }
}
