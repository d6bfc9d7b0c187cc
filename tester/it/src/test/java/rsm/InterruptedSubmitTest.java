package rsm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.FutureTask;
import labkit.cluster.LabTest;
import labkit.labs.rsm.Counter.Dec;
import labkit.labs.rsm.CounterCluster;
import org.junit.jupiter.api.Test;

/** The reference follows lab4.md's rule for interrupts, which no graded test checks. */
@LabTest
class InterruptedSubmitTest {

  private record Outcome(SubmitResult result, boolean isInterrupted) {}

  @Test
  void returnsWrongLeaderAndKeepsTheInterruptStatus() throws Exception {
    RsmPeer[] replicas = new RsmPeer[CounterCluster.SERVERS];
    CounterCluster counters =
        new CounterCluster(
            (peers, me, disk, limit, machine) ->
                replicas[me] = new Rsm(peers, me, disk, limit, machine),
            /* maxRaftState= */ -1);
    counters.cluster().begin("An interrupted submit");
    int leader = counters.leader();
    counters.cluster().servers().disconnect(leader); // so that nothing commits
    // An interrupt that arrives earlier ends the wait in the same way, and needs no timing.
    FutureTask<Outcome> submit =
        new FutureTask<>(() -> {
          Thread.currentThread().interrupt();
          return new Outcome(replicas[leader].submit(new Dec()), Thread.interrupted());
        });
    Thread.ofVirtual().start(submit);
    await().until(submit::isDone);
    assertThat(submit.get()).isEqualTo(new Outcome(new SubmitResult.WrongLeader(), true));
    counters.cluster().end();
  }
}
