package labkit.engine;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides how many workers may run. With too many, the system would kill correct solutions.
 *
 * <p>For other people's code, it reserves every worker's whole heap. That is about five times what
 * a correct solution needs, so for the user's own code it goes by what the workers report. It then
 * allows fewer threads if a worker grows or the system kills one. The heap limit stays the same, so
 * no verdict changes. Thread-safe.
 */
public final class MemoryBudget {

  /** What a JVM may use besides its heap, and what it usually does. */
  private static final int MAX_NON_HEAP_MB = 256;

  private static final int USUAL_NON_HEAP_MB = 128;

  /** What a worker is assumed to use, until one reports more. */
  private static final int USUAL_WORKER_MB = 256;

  /** With a smaller heap, even the reference solution fails some tests. */
  public static final int MIN_USEFUL_HEAP_MB = 128;

  /** For the user's own code, one of this many workers is left for determinism checks. */
  private static final int WORKERS_PER_CHECK = 5;

  private final long totalMb;
  private final int wantedHeapMb;
  private final boolean isOwnCode;
  private final Set<Runner> runners = ConcurrentHashMap.newKeySet();
  private final AtomicLong maxWorkers = new AtomicLong();

  private MemoryBudget(long totalMb, int wantedHeapMb, boolean isOwnCode) {
    this.totalMb = totalMb;
    this.wantedHeapMb = wantedHeapMb;
    this.isOwnCode = isOwnCode;
    maxWorkers.set(workersThatFit(USUAL_WORKER_MB));
  }

  /** For code that may lie, and for runs that cannot be repeated with fewer threads. */
  public static MemoryBudget reservingHeaps(long totalMb, int heapMb) {
    return new MemoryBudget(totalMb, heapMb, /* isOwnCode= */ false);
  }

  public static MemoryBudget forOwnCode(long totalMb, int heapMb) {
    return new MemoryBudget(totalMb, heapMb, /* isOwnCode= */ true);
  }

  public long totalMb() {
    return totalMb;
  }

  /**
   * The wanted heap, reduced if necessary so that one worker fits. A run that needs more then ends
   * with an OutOfMemoryError instead of being killed without explanation.
   */
  public int heapMb() {
    return Math.min(wantedHeapMb, Math.max(MIN_USEFUL_HEAP_MB, heapShareMb(1)));
  }

  /** The largest heap that each of this many workers could fill. */
  public int heapShareMb(int workers) {
    return Math.clamp(reservableMb() / workers - MAX_NON_HEAP_MB, 0, Integer.MAX_VALUE);
  }

  public int maxWorkers() {
    return Math.clamp(maxWorkers.get(), 1, Integer.MAX_VALUE);
  }

  /** A thread has one worker, and another while it checks determinism. */
  public int maxThreads() {
    int workers = maxWorkers();
    return Math.max(
        1, isOwnCode ? workers - Math.ceilDiv(workers, WORKERS_PER_CHECK) : workers / 2);
  }

  /** How many more threads fit beside those of all pools; negative if there are too many. */
  public int spareThreads() {
    return maxThreads() - runners.size();
  }

  /** The rest is for the command itself and the system. */
  private long reservableMb() {
    return totalMb * 3 / 4;
  }

  /** A laptop also runs an editor and a browser. */
  private long usableMb() {
    return totalMb / 2;
  }

  private long workersThatFit(long workerMb) {
    long withWholeHeaps = reservableMb() / (wantedHeapMb + MAX_NON_HEAP_MB);
    return isOwnCode ? Math.max(withWholeHeaps, usableMb() / workerMb) : withWholeHeaps;
  }

  boolean isOwnCode() {
    return isOwnCode;
  }

  boolean fitsOnlyOneWorker() {
    return maxWorkers() < 2;
  }

  boolean fitsTwoWorkersPerThread() {
    return maxWorkers() >= 2 * runners.size();
  }

  /** Why a full heap may not be the solution's fault. */
  Optional<String> describeReducedHeap() {
    return heapMb() == wantedHeapMb
        ? Optional.empty()
        : Optional.of(
            "it ran out of memory on a machine that has room for only %d of the usual %d MB"
                .formatted(heapMb(), wantedHeapMb));
  }

  void add(Runner runner) {
    runners.add(runner);
  }

  void remove(Runner runner) {
    runners.remove(runner);
  }

  /** Any other worker may grow as large. */
  void onHeapSize(long heapMb) {
    maxWorkers.accumulateAndGet(workersThatFit(heapMb + USUAL_NON_HEAP_MB), Math::min);
  }

  /** The system has ended a worker, so other programs need more than was left for them. */
  void onKilled() {
    if (isOwnCode) {
      maxWorkers.accumulateAndGet(runners.size() / 2 + 1, Math::min);
    }
  }

  /** Whether the workers use too much right now. */
  boolean isExceeded() {
    long usedMb =
        runners.stream()
            .flatMap(Runner::workers)
            .mapToLong(worker -> worker.heapMb() + USUAL_NON_HEAP_MB)
            .sum();
    return isOwnCode && usedMb > usableMb();
  }
}
