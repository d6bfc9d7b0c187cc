package labkit.grader;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.grader.sandbox.InvalidatesStoredRunsIfChanged;

/**
 * For each of a submission's labs, the order of static initializers in a fresh JVM, such as the one
 * in which a student replays a seed. A warm worker needs it to switch labs. A JVM can supply only
 * the order of its first lab, so each new one should start on a different lab. Thread-safe.
 */
@InvalidatesStoredRunsIfChanged
final class InitializerOrders {

  /** What a worker loads. */
  record Program(String classPath, String testClass) {}

  private final List<Program> expected;

  // Guarded by this.
  private final Map<Program, List<String>> orders = new HashMap<>();
  private final Set<Program> claimed = new HashSet<>();
  private final Map<Program, Object> locks = new HashMap<>();
  private int sharesLeft;

  /**
   * Takes the programs that will probably run, earliest first, and how many threads will probably
   * share them.
   */
  InitializerOrders(List<Program> expected, int threads) {
    this.expected = expected.stream().distinct().toList();
    sharesLeft = threads;
  }

  /** Records that some worker is about to load this program. */
  synchronized void claim(Program program) {
    claimed.add(program);
  }

  /**
   * Claims one thread's share of the programs on this class path that no worker has loaded. Other
   * threads have to start a JVM anyway, so some programs are left for them.
   */
  synchronized List<Program> claimShare(String classPath) {
    List<Program> unclaimed =
        expected.stream()
            .filter(it -> it.classPath.equals(classPath) && !claimed.contains(it))
            .toList();
    List<Program> share =
        unclaimed.subList(0, Math.ceilDiv(unclaimed.size(), Math.max(1, sharesLeft)));
    sharesLeft--;
    claimed.addAll(share);
    return share;
  }

  /** A thread holds this while a JVM finds the order, so that other threads start none for it. */
  synchronized Object lockOf(Program program) {
    return locks.computeIfAbsent(program, _ -> new Object());
  }

  synchronized boolean contains(Program program) {
    return orders.containsKey(program);
  }

  /** Empty if the order is not known yet, or could not be determined. */
  synchronized List<String> get(Program program) {
    return orders.getOrDefault(program, List.of());
  }

  synchronized void put(Program program, List<String> order) {
    orders.put(program, order);
  }
}
