package labkit.cluster.internal;

import static labkit.cluster.Clusters.startOne;
import static org.assertj.core.api.Assertions.assertThat;

import fixtures.StandingStill;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import labkit.cluster.Cluster;
import labkit.cluster.Outcome;
import labkit.events.TestOutput;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A real-time test says what it is waiting for, but only if it is stuck. */
class ProgressWatchTest {
  private static final Duration PERIOD = Duration.ofMillis(10);
  private static final Duration LONG_PAUSE = PERIOD.multipliedBy(30);

  private final List<String> printed = new CopyOnWriteArrayList<>();
  private final CountDownLatch threeLines = new CountDownLatch(3);

  @BeforeEach
  void capture() {
    TestOutput.setStreams(
        new PrintStream(OutputStream.nullOutputStream()) {
          @Override
          public void println(@Nullable String line) {
            printed.add(String.valueOf(line));
            threeLines.countDown();
          }
        },
        null);
  }

  @AfterEach
  void release() {
    TestOutput.setStreams(null, null);
  }

  @Test
  void namesThePendingCallAndTheLockHolder() {
    Outcome.passes(() -> {
      Cluster cluster = startOne(StandingStill::blockBehindWaitingHolder);
      while (DeadlockWatch.find(cluster.run().parts()).isEmpty()) {
        Thread.sleep(PERIOD);
      }
      watchPendingCall(cluster, threeLines::await);
    });

    assertThat(printed.getFirst()).startsWith("note: no progress for ");
    assertThat(printed.get(1)).contains("Get");
    assertThat(printed.get(2)).contains("holder of server-0-0 in StandingStill.");
  }

  @Test
  void saysNothingWhileTheTestBlocksACallOnPurpose() {
    Outcome.passes(() -> {
      Cluster cluster = startOne(() -> {});
      watchPendingCall(cluster, () -> Thread.sleep(LONG_PAUSE));
      watchPendingCall(cluster, () -> cluster.run().fork("healer", ProgressWatchTest::pause).get());
    });

    assertThat(printed).isEmpty();
  }

  private static boolean pause() throws InterruptedException {
    Thread.sleep(LONG_PAUSE);
    return true;
  }

  private static void watchPendingCall(Cluster cluster, Executable wait) throws Throwable {
    cluster.operations().call("Get");
    try (ProgressWatch _ =
        new ProgressWatch(cluster.run().parts(), Thread.currentThread(), PERIOD)) {
      wait.execute();
    }
  }
}
