package labkit.processes.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import labkit.processes.NodeProcess;
import labrpc.NetworkClosedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.ApplyChannel;
import raft.Persister;
import raft.RaftPeer;

/** Nodes that send random frames: the test always ends, and blames the node. */
class NonsenseTest {

  private static final int MOST_KEPT = 300 << 20;
  private static final Duration POLL = Duration.ofMillis(1);

  @Test
  void whateverAMachineSaysIsItsFault() throws Throwable {
    hearOut(3_000);
  }

  @Tag("long")
  @Tag("soak")
  @Test
  void whateverAMachineSaysIsItsFaultForLong() throws Throwable {
    hearOut(100_000);
  }

  private void hearOut(int frames) throws Throwable {
    TestRun.execute(
        "nonsense",
        RunSettings.withSeed(1),
        () -> {
          int heard = 0;
          for (int seed = 0; heard < frames; seed++) {
            heard += hearOutOne(seed);
          }
        });
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    assertThat(runtime.totalMemory() - runtime.freeMemory()).isLessThan(MOST_KEPT);
  }

  /** Returns how many frames it has sent. */
  private static int hearOutOne(int seed) throws InterruptedException {
    Babbler babbler = new Babbler(new Random(seed));
    CountDownLatch isAsked = new CountDownLatch(1);
    List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
    ApplyChannel applied = new ApplyChannel();
    Thread service = Thread.ofVirtual().start(() -> receiveAll(applied));
    RemoteNode node =
        new RemoteNode(
            TestRun.current(),
            "nonsense",
            new NodeProcess(new FakeProcess(outputAfter(isAsked, babbler), signalling(isAsked))),
            failures::add);
    // The question exports a disk and a service. It is never answered.
    Thread asking =
        Thread.ofVirtual()
            .start(() -> {
              try {
                node.proxy(RaftPeer.Factory.class, 1).make(List.of(), 0, new Persister(), applied);
              } catch (NetworkClosedException _) {
                // The end.
              }
            });

    await("seed " + seed).pollInterval(POLL).until(() -> !failures.isEmpty());

    assertThat(failures).allSatisfy(NonsenseTest::saysWhoseFaultItIs);
    node.end();
    asking.join(10_000);
    service.join(10_000);
    assertThat(service.isAlive()).as("seed %d", seed).isFalse();
    return babbler.frames();
  }

  private static OutputStream signalling(CountDownLatch isWritten) {
    return new OutputStream() {
      @Override
      public void write(int written) {
        isWritten.countDown();
      }
    };
  }

  private static InputStream outputAfter(CountDownLatch isAsked, Babbler babbler) {
    return new FilterInputStream(babbler.output()) {
      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
          isAsked.await();
        } catch (InterruptedException e) {
          throw new IOException(e);
        }
        return super.read(bytes, offset, length);
      }
    };
  }

  /** What was thrown in a node may say anything; all other messages begin with its name. */
  private static void saysWhoseFaultItIs(Throwable failure) {
    assertThat(
            failure.getClass().getSimpleName().startsWith("There")
                || String.valueOf(failure.getMessage()).startsWith("nonsense "))
        .as(String.valueOf(failure))
        .isTrue();
  }

  private static void receiveAll(ApplyChannel applied) {
    try {
      while (applied.receive().isPresent()) {}
    } catch (InterruptedException _) {
      // The end.
    }
  }
}
