package labkit.simulator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Delayed;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import labkit.UserCode;
import labkit.events.Event;
import labkit.simulator.hooks.JdkInternals;

/**
 * Executors whose threads all wait in a task while other tasks wait for them: such as an event loop
 * that makes an RPC, or that waits for what only it can do.
 *
 * <p>Finds only the JDK's pools with platform threads.
 */
final class BusyExecutors {

  /** Shorter waits are usual. */
  private static final long LONG_NANOS = 300_000_000;

  private static final int MAX_SHOWN = 3;
  private static final int MAX_PLACES = 3;

  private BusyExecutors() {}

  static List<Event.Warned> in(Scheduler scheduler) {
    Map<ThreadPoolExecutor, List<SimulatedThread>> waiting = new LinkedHashMap<>();
    for (SimulatedThread thread : scheduler.threads.alive().toList()) {
      if (thread.host != null && isWaiting(thread, scheduler.timers.nowNanos())) {
        JdkInternals.executorOf(thread.known())
            .ifPresent(pool -> waiting.computeIfAbsent(pool, _ -> new ArrayList<>()).add(thread));
      }
    }
    return waiting.entrySet().stream()
        .filter(found -> found.getValue().size() == found.getKey().getPoolSize())
        .flatMap(found -> finding(found.getValue(), dueTasks(found.getKey())))
        .limit(MAX_SHOWN)
        .toList();
  }

  private static boolean isWaiting(SimulatedThread thread, long nowNanos) {
    return !thread.known().isVirtual()
        && thread.isWaitingForResult()
        && nowNanos - thread.stoppedNanos() > LONG_NANOS
        && UserCode.innermostIn(thread.stackTrace()).isPresent();
  }

  private static long dueTasks(ThreadPoolExecutor executor) {
    return executor.getQueue().stream()
        .filter(
            task -> !(task instanceof Delayed later) || later.getDelay(TimeUnit.NANOSECONDS) < 0)
        .count();
  }

  private static Stream<Event.Warned> finding(List<SimulatedThread> threads, long tasks) {
    SimulatedThread first = threads.getFirst();
    if (tasks == 0) {
      return Stream.empty();
    }
    List<String> places = UserCode.innermostIn(first.stackTrace(), MAX_PLACES);
    String callers = String.join(", ", places.subList(1, places.size()));
    String at = places.getFirst() + (callers.isEmpty() ? "" : ", called at " + callers);
    String others = tasks == 1 ? "1 task is" : tasks + " tasks are";
    String text = " is blocked at %s, while %s queued on its executor".formatted(at, others);
    return Stream.of(
        FindingCollector.finding(Event.Warning.EXECUTOR_IN_DEMAND, first.inSentence(), text));
  }
}
