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

/** The timing of real JVM monitors must not change a run. */
@Tag("simulated")
class JvmMonitorsTest {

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

  @SuppressWarnings("JdkObsolete") // needs a class whose monitor is not rewritten
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3, 4, 5, 6, 7})
  void repeatsWhenASimulatedThreadOwnsTheMonitor(long seed) {
    StringBuffer buffer = new StringBuffer();

    run(seed, buffer::append);

    assertHasAllLines(buffer.toString());
  }

  // A real thread that forwards test output contends for the stream in the same way.
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void repeatsWhenARealThreadOwnsTheMonitor(long seed) throws InterruptedException {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(printed, false, StandardCharsets.UTF_8);
    long undisturbed = run(seed, line -> stream.printf("%s", line));
    printed.reset();
    Thread real = Thread.ofPlatform().daemon().start(() -> lockRepeatedly(stream));
    try {
      assertThat(run(seed, line -> stream.printf("%s", line))).isEqualTo(undisturbed);
      assertHasAllLines(printed.toString(StandardCharsets.UTF_8));
    } finally {
      real.interrupt();
      real.join();
    }
  }

  // While linking a call or loading a class, the JDK takes locks that real threads also use.
  @Test
  void letsAStaticInitializerWaitForARealThread() throws InterruptedException {
    ReentrantLock lock = new ReentrantLock();
    CountDownLatch taken = new CountDownLatch(1);
    Thread real =
        Thread.ofPlatform()
            .start(() -> {
              lock.lock();
              try {
                taken.countDown();
                for (int i = 0; i < 1_000 && !lock.hasQueuedThreads(); i++) {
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

  // The JVM can do that while it links the hook's code.
  @Test
  void letsAHookReenterTheMonitorThatIsBeingEntered() {
    Inspection.LockListener reentering =
        new Inspection.LockListener() {
          @Override
          public void onAcquired(Object lock, InspectedThread thread) {
            if (lock instanceof PrintSamples) {
              assertThat(lock.toString()).startsWith("line ");
            }
          }

          @Override
          public void onReleased(Object lock) {}
        };
    StringBuilder printed = new StringBuilder();

    Outcome outcome =
        Samples.outcome(
            1,
            () -> {
              Inspection.setLockListener(reentering);
              PrintSamples.print(printed::append);
            });

    assertThat(outcome.failure()).isNull();
    assertThat(printed.toString().lines()).contains("line " + 2 * LINES);
  }

  private static void lockRepeatedly(Object monitor) {
    while (!Thread.currentThread().isInterrupted()) {
      synchronized (monitor) {
        LockSupport.parkNanos(HELD_NANOS);
      }
    }
  }
}
