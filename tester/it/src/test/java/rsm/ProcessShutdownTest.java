package rsm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import labkit.Requirement;
import labkit.cluster.ProcessMode;
import labkit.cluster.ProcessMode.Which;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import labkit.cluster.clients.Await;
import labkit.events.TraceLevel;
import labkit.labs.rsm.LedgerCluster;
import labkit.processes.NodePool;
import org.apache.commons.lang3.ThreadUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.RaftPeer;

/** A server in its own process has the same time to shut down as one in the test's JVM. */
@Tag("long")
class ProcessShutdownTest {

  /** Stands in for a test class, from which a process gets its factory. */
  abstract static class Solution {

    abstract void afterKill(Runnable release);

    RsmPeer.Factory rsm() {
      return (peers, me, disk, maxRaftState, service) ->
          new Holder(
              new Rsm(peers, me, disk, maxRaftState, service), this, new CompletableFuture<>());
    }
  }

  static final class JustInTime extends Solution {
    @Override
    void afterKill(Runnable release) {
      try {
        Thread.sleep(Requirement.KILLED_SUBMIT.limit().minusSeconds(1));
        release.run();
      } catch (InterruptedException _) {
        // An early interrupt leaves the call blocked.
      }
    }
  }

  static final class OnceInterrupted extends Solution {
    @Override
    void afterKill(Runnable release) {
      ThreadUtils.sleepQuietly(Duration.ofDays(1));
      release.run();
    }
  }

  /** Blocks every submit() until its solution releases it. */
  private record Holder(RsmPeer rsm, Solution solution, CompletableFuture<SubmitResult> released)
      implements RsmPeer {
    @Override
    public SubmitResult submit(Object req) {
      SubmitResult _ = rsm.submit(req);
      return released.join();
    }

    @Override
    public RaftPeer raft() {
      return rsm.raft();
    }

    @Override
    public void kill() {
      rsm.kill();
      Thread.startVirtualThread(
          () -> solution.afterKill(() -> released.complete(new SubmitResult.WrongLeader())));
    }
  }

  @Test
  void passesASubmitThatReturns() {
    assertThatCode(() -> killDuringASubmit(JustInTime.class)).doesNotThrowAnyException();
  }

  @Test
  void failsASubmitThatNeedsAnInterrupt() {
    assertThatThrownBy(() -> killDuringASubmit(OnceInterrupted.class))
        .hasMessageContaining("1 submit() call was still blocked 5 s after kill() of server-0-0");
  }

  private static void killDuringASubmit(Class<?> solution) throws Throwable {
    try {
      TestRun.execute(
          solution.getName(),
          "shutdown",
          new RunSettings(1, Set.of(), TraceLevel.FULL, ProcessMode.of(Which.SERVERS)),
          () -> {
            LedgerCluster ledgers = new LedgerCluster(Rsm::new, 1, -1, "shutdown");
            ledgers.submit(ledgers.awaitLeader());
            assertThat(Await.until(RunSettings.LIMIT, () -> !ledgers.executedBy(0).isEmpty()))
                .isTrue();
            ledgers.servers().killAll();
          });
    } finally {
      NodePool.resize(0);
    }
  }
}
