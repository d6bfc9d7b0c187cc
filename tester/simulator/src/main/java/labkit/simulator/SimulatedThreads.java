package labkit.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.simulator.hooks.JdkInternals;
import org.jspecify.annotations.Nullable;

/** A simulation's threads, in start order. */
final class SimulatedThreads {

  private static final int FIRST_PRUNE_SIZE = 1000;

  /** More live threads than this is a leak. Waiting for it to fill the heap would take minutes. */
  private static final int MAX_THREADS = 50_000;

  /** May include threads that have ended, until the next {@link #removeEnded}. */
  private final List<SimulatedThread> all = new ArrayList<>();

  /** Maps a platform thread's ID to its <em>twin</em>, the virtual thread that runs instead. */
  private final Map<Long, SimulatedThread> twins = new HashMap<>();

  private final long carrierId = Thread.currentThread().threadId();
  private int pruneAtSize = FIRST_PRUNE_SIZE;
  private int startedCount;

  int startedCount() {
    return startedCount;
  }

  /** If too many threads are alive, throws the error that a real JVM would throw. */
  void checkThreadLimit() {
    if (all.size() >= pruneAtSize) {
      removeEnded();
      if (all.size() >= MAX_THREADS) {
        throw new OutOfMemoryError("too many threads: %,d are still alive".formatted(MAX_THREADS));
      }
      pruneAtSize = Math.min(MAX_THREADS, FIRST_PRUNE_SIZE + 2 * all.size());
    }
  }

  /** Removes the threads that have ended or crashed, so that scans of all threads stay fast. */
  void removeEnded() {
    all.removeIf(thread -> !thread.isAlive());
  }

  void add(SimulatedThread thread) {
    startedCount++;
    all.add(thread);
  }

  void markLatestAsTwinOf(Thread platform) {
    twins.put(platform.threadId(), all.getLast());
  }

  @Nullable SimulatedThread twinOf(Thread platform) {
    // The JDK asks about the carrier thread at every context switch.
    return platform.threadId() == carrierId ? null : twins.get(platform.threadId());
  }

  /** The threads that have neither ended nor crashed with their simulated machine. */
  Stream<SimulatedThread> alive() {
    return all.stream().filter(SimulatedThread::isAlive);
  }

  /** Looks up a thread by the object that the code under test sees. */
  Optional<SimulatedThread> find(Thread thread) {
    Object found = thread.isVirtual() ? JdkInternals.schedulerOf(thread) : twinOf(thread);
    return found instanceof SimulatedThread simulated ? Optional.of(simulated) : Optional.empty();
  }
}
