package labkit.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.simulator.hooks.JdkInternals;
import org.jspecify.annotations.Nullable;

/** The threads of a simulation, in the order of their starts. */
final class SimulatedThreads {

  private static final int FIRST_SWEEP = 1000;

  /** More are a leak. To find that by filling the heap would take minutes. */
  private static final int MAX_THREADS = 50_000;

  /** Those that have ended are removed now and then. */
  private final List<SimulatedThread> all = new ArrayList<>();

  /** Threads that run in place of platform threads, by the ids of the latter. */
  private final Map<Long, SimulatedThread> twins = new HashMap<>();

  private int sweepAt = FIRST_SWEEP;
  private int started;

  /** How many have been started until now. */
  int started() {
    return started;
  }

  /** Throws what a JVM throws that can have no more threads. */
  void makeRoom() {
    if (all.size() >= sweepAt) {
      forgetEnded();
      if (all.size() >= MAX_THREADS) {
        throw new OutOfMemoryError("too many threads: %,d are still alive".formatted(MAX_THREADS));
      }
      sweepAt = Math.min(MAX_THREADS, FIRST_SWEEP + 2 * all.size());
    }
  }

  /** Whoever looks at all threads again and again calls this before. */
  void forgetEnded() {
    all.removeIf(thread -> !thread.isAlive());
  }

  void add(SimulatedThread thread) {
    started++;
    all.add(thread);
  }

  /** The latest thread runs in place of the given platform thread. */
  void latestIsTwinOf(Thread platform) {
    twins.put(platform.threadId(), all.getLast());
  }

  @Nullable SimulatedThread twinOf(Thread platform) {
    return twins.get(platform.threadId());
  }

  /** The threads that have neither ended nor crashed with their host. */
  Stream<SimulatedThread> alive() {
    return all.stream().filter(SimulatedThread::isAlive);
  }

  /** The simulated thread that the code under test knows as the given one, if there is one. */
  Optional<SimulatedThread> find(Thread thread) {
    Object found = thread.isVirtual() ? JdkInternals.schedulerOf(thread) : twinOf(thread);
    return found instanceof SimulatedThread simulated ? Optional.of(simulated) : Optional.empty();
  }
}
