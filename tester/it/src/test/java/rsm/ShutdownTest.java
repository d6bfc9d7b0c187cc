package rsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import labkit.cluster.Outcome;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import raft.RaftPeer;
import rsm.SubmitResult.WrongLeader;

/** MIT's shutdown test needs no kill(). Ours neither hinders nor helps it with an interrupt. */
@Tag("simulated")
@Tag("long")
@SuppressWarnings("JUnitMethodInvoked") // the lab's tests are what is being tested
class ShutdownTest {

  /** What the thread that releases the waiting calls does after kill(). */
  enum Releaser {
    POLLS_UNLESS_INTERRUPTED,
    WAITS_FOR_AN_INTERRUPT
  }

  @BeforeAll
  static void prepare() {
    Outcome.prepare(ShutdownTest.class);
  }

  @ParameterizedTest
  @EnumSource
  void passesTheCoursesTest(Releaser releaser) {
    Outcome.passes(() ->
        new RsmTest() {
          @Override
          RsmPeer.Factory rsm() {
            return solution(releaser);
          }
        }.TestShutdown4A());
  }

  @Test
  void theContractTestLetsAThreadFinishTheShutdown() {
    Outcome.passes(() -> runContractTest(Releaser.POLLS_UNLESS_INTERRUPTED));
  }

  @Test
  void theContractTestFailsASubmitThatNeedsAnInterrupt() {
    assertThat(Outcome.of(() -> runContractTest(Releaser.WAITS_FOR_AN_INTERRUPT)).message())
        .contains("5 s after that server was killed");
  }

  private static void runContractTest(Releaser releaser) throws InterruptedException {
    new ContractRsmTest() {
      @Override
      RsmPeer.Factory rsm() {
        return solution(releaser);
      }
    }.TestContractKill4A();
  }

  private static RsmPeer.Factory solution(Releaser releaser) {
    return (peers, me, disk, maxRaftState, service) ->
        new SlowToRelease(new Rsm(peers, me, disk, maxRaftState, service), releaser);
  }

  /** Calls that kill() has ended return only when a thread of the server releases them. */
  private static final class SlowToRelease implements RsmPeer {

    private final RsmPeer rsm;
    private final CompletableFuture<SubmitResult> released = new CompletableFuture<>();
    private volatile boolean isKilled;

    SlowToRelease(RsmPeer rsm, Releaser releaser) {
      this.rsm = rsm;
      Thread.startVirtualThread(() -> release(releaser));
    }

    private void release(Releaser releaser) {
      try {
        while (!isKilled || releaser == Releaser.WAITS_FOR_AN_INTERRUPT) {
          Thread.sleep(100);
        }
        Thread.sleep(100);
        released.complete(new WrongLeader());
      } catch (InterruptedException _) {
        if (releaser == Releaser.WAITS_FOR_AN_INTERRUPT) {
          released.complete(new WrongLeader());
        }
      }
    }

    /** Every call takes a while, so that one is in progress at any shutdown. */
    @Override
    public SubmitResult submit(Object req) {
      SubmitResult result = rsm.submit(req);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(30));
      return isKilled ? released.join() : result;
    }

    @Override
    public RaftPeer raft() {
      return rsm.raft();
    }

    @Override
    public void kill() {
      isKilled = true;
      rsm.kill();
    }
  }
}
