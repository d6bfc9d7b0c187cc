package labkit.serve;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a replica's heap close to the size of its live data. Every snapshot leaves large arrays in
 * the old generation, and the serial collector grows that generation to its maximum before it
 * collects them. A low maximum would instead crash a replica that really needs the memory.
 */
final class HeapTrimmer {

  /** With these, a full collection shrinks the heap at once. */
  static final List<String> JVM_OPTIONS =
      List.of(
          // The replicas share one machine, so parallel collectors would only compete.
          "-XX:+UseSerialGC",
          "-Xmn40m",
          "-Xms192m",
          "-Xmx1g",
          "-XX:MinHeapFreeRatio=10",
          "-XX:MaxHeapFreeRatio=15",
          "-XX:-ShrinkHeapInSteps");

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private HeapTrimmer() {}

  /** Runs a full collection whenever the heap has grown, until the process exits. */
  static void start() {
    Thread.ofPlatform().daemon().name("heap-trimmer").start(HeapTrimmer::run);
  }

  private static void run() {
    Runtime runtime = Runtime.getRuntime();
    long trimmedBytes = runtime.totalMemory();
    while (true) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      if (runtime.totalMemory() > trimmedBytes) {
        runtime.gc();
        trimmedBytes = runtime.totalMemory();
      }
    }
  }
}
