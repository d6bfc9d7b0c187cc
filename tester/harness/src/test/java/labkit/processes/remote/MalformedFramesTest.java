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
import labkit.MoreOf;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import labkit.processes.NodeProcess;
import labkit.usercode.RemoteThrowable;
import labrpc.NetworkClosedException;
import org.junit.jupiter.api.Test;
import raft.ApplyChannel;
import raft.Persister;
import raft.RaftPeer;

/** Nodes that send random frames: the test always ends, and blames the node. */
class MalformedFramesTest {

  private static final int MAX_HEAP_BYTES = 300 << 20;
  private static final Duration POLL = Duration.ofMillis(1);

  @Test
  void blamesTheNodeForAnyGarbage() throws Throwable {
    fuzz(3_000);
  }

  @Test
  @MoreOf("blamesTheNodeForAnyGarbage")
  void blamesTheNodeForAnyGarbageInALongRun() throws Throwable {
    fuzz(100_000);
  }

  private void fuzz(int frames) throws Throwable {
    TestRun.execute(
        "nonsense",
        RunSettings.withSeed(1),
        () -> {
          int sent = 0;
          for (int seed = 0; sent < frames; seed++) {
            sent += fuzzOneNode(seed);
          }
        });
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    assertThat(runtime.totalMemory() - runtime.freeMemory()).isLessThan(MAX_HEAP_BYTES);
  }

  /** Returns the number of frames that the node sent. */
  private static int fuzzOneNode(int seed) throws InterruptedException {
    RandomFrames generator = new RandomFrames(new Random(seed));
    CountDownLatch isAsked = new CountDownLatch(1);
    List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
    ApplyChannel applied = new ApplyChannel();
    Thread service = Thread.ofVirtual().start(() -> receiveAll(applied));
    RemoteNode node =
        new RemoteNode(
            TestRun.current(),
            "nonsense",
            new NodeProcess(new FakeProcess(outputAfter(isAsked, generator), signaling(isAsked))),
            failures::add);
    // This call exports a disk and a service, and never gets a reply.
    Thread asking =
        Thread.ofVirtual()
            .start(() -> {
              try {
                node.proxy(RaftPeer.Factory.class, 1).make(List.of(), 0, new Persister(), applied);
              } catch (NetworkClosedException _) {
                // The node has been stopped.
              }
            });

    await("seed " + seed).pollInterval(POLL).until(() -> !failures.isEmpty());

    assertThat(failures).allSatisfy(MalformedFramesTest::assertBlamesTheNode);
    node.killProcess();
    asking.join(10_000);
    service.join(10_000);
    assertThat(service.isAlive()).as("seed %d", seed).isFalse();
    return generator.frames();
  }

  private static OutputStream signaling(CountDownLatch isWritten) {
    return new OutputStream() {
      @Override
      public void write(int written) {
        isWritten.countDown();
      }
    };
  }

  private static InputStream outputAfter(CountDownLatch isAsked, RandomFrames generator) {
    return new FilterInputStream(generator.output()) {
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

  /** A remote exception can have any message, but every other failure must name the node. */
  private static void assertBlamesTheNode(Throwable failure) {
    assertThat(
            failure.getClass().getNestHost() == RemoteThrowable.class
                || String.valueOf(failure.getMessage()).startsWith("nonsense "))
        .as(String.valueOf(failure))
        .isTrue();
  }

  private static void receiveAll(ApplyChannel applied) {
    try {
      while (applied.receive().isPresent()) {}
    } catch (InterruptedException _) {
      // The test is over.
    }
  }
}
