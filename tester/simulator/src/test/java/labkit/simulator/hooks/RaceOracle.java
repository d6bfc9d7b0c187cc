package labkit.simulator.hooks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the racy variables of a synthetic run by brute force: it compares each access with every
 * earlier one, using full vector clocks.
 */
final class RaceOracle {

  private record PastAccess(int thread, int time, boolean isWrite) {}

  private final Map<Integer, Map<Integer, Integer>> clocks = new HashMap<>();
  private final Map<Integer, Map<Integer, Integer>> syncs = new HashMap<>();
  private final Map<Integer, List<PastAccess>> accesses = new HashMap<>();
  private final Set<Integer> racy = new HashSet<>();
  private int time;

  private Map<Integer, Integer> clockOf(int thread) {
    return clocks.computeIfAbsent(thread, _ -> new HashMap<>());
  }

  private static void join(Map<Integer, Integer> to, Map<Integer, Integer> from) {
    from.forEach((thread, until) -> to.merge(thread, until, Math::max));
  }

  void access(int thread, int variable, boolean isWrite) {
    time++;
    List<PastAccess> before = accesses.computeIfAbsent(variable, _ -> new ArrayList<>());
    for (PastAccess earlier : before) {
      boolean isOrdered =
          earlier.thread == thread
              || clockOf(thread).getOrDefault(earlier.thread, 0) >= earlier.time;
      if (!isOrdered && (isWrite || earlier.isWrite)) {
        racy.add(variable);
      }
    }
    before.add(new PastAccess(thread, time, isWrite));
    clockOf(thread).put(thread, time);
  }

  void acquire(int thread, int sync) {
    join(clockOf(thread), syncs.getOrDefault(sync, Map.of()));
  }

  void release(int thread, int sync) {
    join(syncs.computeIfAbsent(sync, _ -> new HashMap<>()), clockOf(thread));
  }

  void fork(int parent, int child) {
    join(clockOf(child), clockOf(parent));
  }

  void joined(int thread, int ended) {
    join(clockOf(thread), clockOf(ended));
  }

  Set<Integer> racy() {
    return racy;
  }
}
