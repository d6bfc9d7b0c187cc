package labkit.simulator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Delayed;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import labkit.events.Event;
import labkit.simulator.hooks.JdkInternals;
import labkit.usercode.UserCode;

/**
 * Finds executors whose threads are all blocked while tasks are queued, such as an event loop that
 * makes an RPC or waits for one of its own tasks. Covers only JDK pools of platform threads.
 */
final class BlockedExecutors {

  /** A thread counts as blocked only after this long, because shorter waits are normal. */
  private static final long MIN_BLOCKED_NANOS = 300_000_000;

  private static final int MAX_WARNINGS = 3;

  private BlockedExecutors() {}

  static List<Event.Warned> find(Scheduler scheduler) {
    Map<ThreadPoolExecutor, List<SimulatedThread>> blocked = new LinkedHashMap<>();
    for (SimulatedThread thread : scheduler.threads.alive().toList()) {
      // The test's own threads have no host (simulated machine).
      if (thread.host != null && isBlockedInTask(thread)) {
        JdkInternals.executorOf(thread.visibleThread())
            .ifPresent(pool -> blocked.computeIfAbsent(pool, _ -> new ArrayList<>()).add(thread));
      }
    }
    Set<String> places = new HashSet<>(); // every server tends to have the same problem
    return blocked.entrySet().stream()
        .filter(entry -> entry.getValue().size() == entry.getKey().getPoolSize())
        .filter(entry -> haveMostWaitedLong(entry.getValue(), scheduler.timers.nowNanos()))
        .filter(entry -> countDueTasks(entry.getKey()) > 0)
        .filter(entry -> places.add(entry.getValue().getFirst().callsSuffix()))
        .map(entry -> describe(entry.getValue(), countDueTasks(entry.getKey())))
        .limit(MAX_WARNINGS)
        .toList();
  }

  /** A pool that is too small always has some threads that have only just taken a task. */
  private static boolean haveMostWaitedLong(List<SimulatedThread> threads, long nowNanos) {
    long count =
        threads.stream().filter(it -> nowNanos - it.lastRanNanos() > MIN_BLOCKED_NANOS).count();
    return 2 * count > threads.size();
  }

  private static boolean isBlockedInTask(SimulatedThread thread) {
    return !thread.visibleThread().isVirtual()
        && thread.isWaitingForResult()
        && UserCode.innermostLine(thread.stackTrace()).isPresent();
  }

  private static long countDueTasks(ThreadPoolExecutor executor) {
    return executor.getQueue().stream()
        .filter(task ->
            !(task instanceof Delayed delayed) || delayed.getDelay(TimeUnit.NANOSECONDS) < 0)
        .count();
  }

  private static Event.Warned describe(List<SimulatedThread> threads, long taskCount) {
    SimulatedThread first = threads.getFirst();
    String text =
        " is blocked%s; %s queued on its executor%s"
            .formatted(
                first.callsSuffix(),
                taskCount == 1 ? "1 task is" : taskCount + " tasks are",
                threads.size() == 1
                    ? ""
                    : ", all " + threads.size() + " of whose threads are blocked");
    return WarningCollector.warning(Event.Warning.EXECUTOR_IN_DEMAND, first.asServerThread(), text);
  }
}
