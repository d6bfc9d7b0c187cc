package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import labkit.simulator.Simulation.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import simulated.LockInInitializer;
import simulated.PrintSamples;

/** A monitor that the JVM hands on when it likes does not change a run. */
@Tag("simulated")
class LibraryLocksTest {

  private static final int LINES = 60;
  private static final long HELD_NANOS = 20_000;

  static {
    Simulation.prepare("simulated.PrintSamples");
  }

  private static long run(long seed, Consumer<Object> to) {
    return Samples.runTwice(seed, () -> PrintSamples.print(to));
  }

  private static void assertHasAllLines(String printed) {
    List<String> lines =
        IntStream.range(0, 2 * LINES).mapToObj(line -> "line " + (line % LINES + 1)).toList();
    assertThat(printed.lines()).containsExactlyInAnyOrderElementsOf(lines);
  }

  @SuppressWarnings("JdkObsolete") // one whose monitor is not rewritten
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3, 4, 5, 6, 7})
  void anotherSimulatedThreadOwnsIt(long seed) {
    StringBuffer buffer = new StringBuffer();

    run(seed, buffer::append);

    assertHasAllLines(buffer.toString());
  }

  // As a thread that passes on what tests print does: one run in some hundreds was another one.
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void aRealThreadOwnsIt(long seed) throws InterruptedException {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(printed, false, StandardCharsets.UTF_8);
    long alone = run(seed, line -> stream.printf("%s", line));
    printed.reset();
    Thread real = Thread.ofPlatform().daemon().start(() -> takeAgainAndAgain(stream));
    try {
      assertThat(run(seed, line -> stream.printf("%s", line))).isEqualTo(alone);
      assertHasAllLines(printed.toString(StandardCharsets.UTF_8));
    } finally {
      real.interrupt();
      real.join();
    }
  }

  // Where the JVM links a call, or loads a class, the JDK takes locks that other threads take, too.
  @Test
  void aRealThreadHasALockThatAStaticInitializerWants() throws InterruptedException {
    ReentrantLock lock = new ReentrantLock();
    CountDownLatch taken = new CountDownLatch(1);
    Thread real =
        Thread.ofPlatform()
            .start(() -> {
              lock.lock();
              try {
                taken.countDown();
                for (int look = 0; look < 1_000 && !lock.hasQueuedThreads(); look++) {
                  LockSupport.parkNanos(1_000_000);
                }
              } finally {
                lock.unlock();
              }
            });
    taken.await();

    Outcome outcome = Samples.outcome(1, () -> LockInInitializer.use(() -> lock));

    assertThat(outcome.failure()).isNull();
    real.join();
  }

  private static void takeAgainAndAgain(Object monitor) {
    while (!Thread.currentThread().isInterrupted()) {
      synchronized (monitor) {
        LockSupport.parkNanos(HELD_NANOS);
      }
    }
  }
}
