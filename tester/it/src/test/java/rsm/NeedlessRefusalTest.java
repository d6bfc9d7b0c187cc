package rsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import labkit.cluster.Outcome;
import labkit.labs.rsm.LedgerCluster;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import rsm.SubmitResult.Done;
import rsm.SubmitResult.WrongLeader;

/** A leader's needless WrongLeader gets a note, unless it loses a result or retries do not help. */
@Tag("simulated")
@Tag("long")
class NeedlessRefusalTest {

  @BeforeAll
  static void prepare() {
    Outcome.prepare(NeedlessRefusalTest.class);
  }

  @Test
  void notesATimeoutWithItsDuration() {
    assertThat(Outcome.passes(() -> checkPatience(timingOutAfter(300))))
        .containsPattern("note: .* after 0\\.3\\d+ s.* can keep waiting");
  }

  @Test
  void notesATimeoutInAScript() {
    String output =
        Outcome.passes(() -> {
          LedgerCluster ledgers = open(timingOutAfter(2000));
          ledgers.checkRefusals();
          int leader = ledgers.awaitLeader();
          ledgers.allBut(leader).forEach(ledgers.servers()::disconnect);
          ledgers.submit(leader);
          Thread.sleep(3000);
          ledgers.endInAgreement();
        });

    assertThat(output).containsPattern("note: .* after 2\\.0\\d+ s.* can keep waiting");
  }

  @Test
  void failsASubmitThatNeverWaitsLong() {
    assertThat(Outcome.of(() -> checkPatience(timingOutAfter(50))).message())
        .contains("3 submit() calls in a row");
  }

  @Test
  void failsALostResultThatOnlyATimeoutRescues() {
    assertThat(Outcome.of(() -> submitOnce(droppingFirstResult(300))).message())
        .contains("lost its result");
  }

  @Test
  void notesARefusalAtTheMomentOfExecutionIfTheRetrySucceeds() {
    assertThat(Outcome.passes(() -> submitOnce(droppingFirstResult(0))))
        .contains("note: submit(LedgerAdd[number=1]) to S", "lost its result")
        .doesNotContain("timeout", "only costs");
  }

  @Test
  void failsARefusalOfAnExecutedOperationThatRecursOnAQuietCluster() {
    AtomicBoolean isDropping = new AtomicBoolean();
    RsmPeer.Factory droppingEveryOther =
        BrokenRsmTest.withSubmit((rsm, req) -> {
          SubmitResult result = rsm.submit(req);
          return isDropping.getAndSet(!isDropping.get()) ? result : new WrongLeader();
        });

    assertThat(Outcome.of(() -> submitOnce(droppingEveryOther)).message())
        .contains("lost its result");
  }

  @Test
  void failsOnlyATimeoutThatTheCoursesTestRejects() {
    assertThat(Outcome.of(() -> partitionLeader(timingOutAfter(1000))).message())
        .containsPattern("returned after 10\\d\\d ms");
    assertThat(Outcome.of(() -> partitionLeader(timingOutAfter(1500))).failure()).isEmpty();
  }

  @SuppressWarnings("JUnitMethodInvoked") // the lab's test is what is being tested
  private static void partitionLeader(RsmPeer.Factory solution) throws Exception {
    new RsmTest() {
      @Override
      RsmPeer.Factory rsm() {
        return solution;
      }
    }.TestLeaderPartition4A();
  }

  private static LedgerCluster open(RsmPeer.Factory solution) {
    return new LedgerCluster(solution, -1, "refusals");
  }

  private static void checkPatience(RsmPeer.Factory solution) throws InterruptedException {
    LedgerCluster ledgers = open(solution);
    ledgers.checkPatience(Duration.ofSeconds(1));
    ledgers.endInAgreement();
  }

  /** Makes the checks of an exploration on a single operation. */
  private static void submitOnce(RsmPeer.Factory solution) throws InterruptedException {
    LedgerCluster ledgers = open(solution);
    ledgers.checkRefusals();
    ledgers.submit(ledgers.awaitLeader());
    ledgers.checkAllReturn();
    ledgers.checkForLostResults();
    ledgers.endInAgreement();
  }

  private static RsmPeer.Factory timingOutAfter(long timeoutMs) {
    return BrokenRsmTest.withSubmit((rsm, req) ->
        CompletableFuture.supplyAsync(() -> rsm.submit(req), Thread::startVirtualThread)
            .completeOnTimeout(new WrongLeader(), timeoutMs, TimeUnit.MILLISECONDS)
            .join());
  }

  /** Gets the first result, waits this long, and returns WrongLeader instead. */
  private static RsmPeer.Factory droppingFirstResult(long waitMs) {
    AtomicBoolean hasDropped = new AtomicBoolean();
    return BrokenRsmTest.withSubmit((rsm, req) -> {
      SubmitResult result = rsm.submit(req);
      if (result instanceof Done && !hasDropped.getAndSet(true)) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(waitMs));
        return new WrongLeader();
      }
      return result;
    });
  }
}
