package labkit.cluster.internal;

import static labkit.cluster.Clusters.start;
import static labkit.cluster.Clusters.startOne;
import static org.assertj.core.api.Assertions.assertThat;

import fixtures.StandingStill;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import labkit.cluster.Cluster;
import labkit.cluster.Outcome;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import labkit.cluster.environment.RealTimeDeadlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In real time, deadlocked threads are named and end the test. */
class DeadlockWatchTest {

  private static final Duration SETTLE_TIME = Duration.ofMillis(300);
  private static final Duration SHORT_PERIOD = Duration.ofMillis(50);

  @Test
  void detectsALockCycleOfVirtualThreads() {
    RealTimeDeadlock found =
        find(() -> StandingStill.deadlockOnLocks(Thread.ofVirtual())).orElseThrow();
    assertThat(found.kind()).isEqualTo(RealTimeDeadlock.Kind.CYCLE);
    assertThat(found.summary()).startsWith("deadlock: ").contains(" in StandingStill.");
    assertThat(found.details())
        .hasSize(2)
        .anyMatch(line ->
            line.startsWith("one of server-0-0 in StandingStill.")
                && line.matches(".*lock.*other of server-0-0.*"));
  }

  @Test
  void detectsAMonitorCycleOfPlatformThreads() {
    RealTimeDeadlock found =
        find(() -> StandingStill.deadlockOnMonitors(Thread.ofPlatform().daemon())).orElseThrow();
    assertThat(found.kind()).isEqualTo(RealTimeDeadlock.Kind.CYCLE);
    assertThat(found.details()).allMatch(line -> line.contains("monitor"));
  }

  @Tag("long")
  @Test
  void admitsThatVirtualThreadMonitorHoldersAreUnknown() {
    RealTimeDeadlock found =
        find(() -> StandingStill.deadlockOnMonitors(Thread.ofVirtual())).orElseThrow();
    assertThat(found.summary()).contains("monitor");
    assertThat(found.details())
        .singleElement()
        .asString()
        .contains("JVM")
        .contains("one of server-0-0 in StandingStill.")
        .contains("other of server-0-0 in StandingStill.");
  }

  @Test
  void namesAHolderThatWaitsWithoutATimeout() {
    RealTimeDeadlock found = find(StandingStill::blockBehindWaitingHolder).orElseThrow();
    assertThat(found.kind()).isEqualTo(RealTimeDeadlock.Kind.CHAIN);
    assertThat(found.summary())
        .startsWith("holder of server-0-0 in StandingStill.")
        .containsSubsequence("signal", " 1 ", ": waiter of server-0-0");
  }

  @Test
  void ignoresThreadsThatCanStillProceed() {
    assertThat(find(StandingStill::blockBehindSleepingHolder)).isEmpty();
    assertThat(find(StandingStill::waitWithoutLocks)).isEmpty();
  }

  @Tag("long")
  @Test
  void aDeadlockEndsTheTestLongBeforeItsLimit() {
    long start = System.nanoTime();
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = startOne(() -> StandingStill.deadlockOnLocks(Thread.ofVirtual()));
          while (true) { // a deadlocked server can still produce events
            cluster.operations().call("Get").done("");
            Thread.sleep(100);
          }
        });
    assertThat(outcome.message()).startsWith("deadlock: ");
    assertThat(outcome.failure()).containsInstanceOf(DeadlockError.class);
    assertThat(outcome.output())
        .contains("note: deadlock: ")
        .contains("one of server-0-0 in StandingStill.")
        .containsPattern("lock.*other of server-0-0");
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(60));
  }

  @Test
  void aTestThatOnlyWaitsIsNotEnded() {
    Outcome.passes(() -> {
      startOne(StandingStill::waitWithoutLocks);
      try (DeadlockWatch _ = new DeadlockWatch(TestRun.current().parts(), SHORT_PERIOD)) {
        Thread.sleep(SHORT_PERIOD.multipliedBy(10));
      }
    });
  }

  @Test
  void aChainEndsATestThatMakesNoProgress() {
    Outcome outcome =
        Outcome.of(() -> {
          startOne(StandingStill::blockBehindWaitingHolder);
          try (DeadlockWatch _ = new DeadlockWatch(TestRun.current().parts(), SHORT_PERIOD)) {
            Thread.sleep(RunSettings.LIMIT);
          }
        });
    assertThat(outcome.message()).startsWith("no progress for ").contains("holder of server-0-0");
  }

  private static Optional<RealTimeDeadlock> find(Runnable server) {
    CompletableFuture<Optional<RealTimeDeadlock>> found = new CompletableFuture<>();
    Outcome outcome =
        Outcome.of(() -> {
          startOne(server);
          Thread.sleep(SETTLE_TIME);
          found.complete(DeadlockWatch.find(TestRun.current().parts()).stream().findFirst());
        });
    assertThat(found).as("the detector's result, in a run with %s", outcome).isCompleted();
    return found.resultNow();
  }
}
