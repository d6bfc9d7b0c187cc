package labkit.execution;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import labkit.cluster.environment.AllThreads;
import labkit.events.ThreadNames;
import labkit.simulator.Simulation;
import labkit.usercode.CodeOrigin;

/**
 * A one-screen thread dump. It includes virtual threads, omits threads that are not in user code,
 * and groups identical stacks.
 */
public final class ThreadDump {

  private static final int MAX_LINES = 36;
  private static final int MAX_FRAMES = 4;

  private ThreadDump() {}

  /**
   * A thread's state, its top frame and its frames of user code.
   *
   * @param lockHolder the thread that holds the lock that this thread is waiting for; empty if none
   *     or unknown
   */
  private record Activity(Thread.State state, String lockHolder, List<StackTraceElement> frames) {

    static Activity of(Thread thread) {
      StackTraceElement[] stack = thread.getStackTrace();
      return new Activity(
          thread.getState(),
          AllThreads.holderOfLockFor(thread).map(ThreadNames::of).orElse(""),
          Stream.concat(
                  Stream.of(stack).limit(1).filter(frame -> !isUserCode(frame)),
                  Stream.of(stack).filter(Activity::isUserCode).limit(MAX_FRAMES))
              .toList());
    }

    private static boolean isUserCode(StackTraceElement frame) {
      return CodeOrigin.of(frame.getClassName()) == CodeOrigin.USER;
    }
  }

  public static List<String> take() {
    try {
      List<String> lines = realThreadLines();
      return lines.isEmpty() && Simulation.isAvailable() ? simulatedThreadLines() : lines;
    } catch (RuntimeException e) {
      return List.of("could not list the threads: " + e);
    }
  }

  /** The simulated threads that are in user code. The JDK does not know about these threads. */
  private static List<String> simulatedThreadLines() {
    List<Thread> threads =
        Simulation.threads()
            .filter(thread -> !AllThreads.userCodeLocationOf(thread).isEmpty())
            .toList();
    return threads.isEmpty() ? List.of() : List.of(AllThreads.summary(threads));
  }

  /** Sorted by name, which puts the test's thread first because its name is capitalized. */
  private static List<String> realThreadLines() {
    Map<Activity, List<String>> threadNames = new LinkedHashMap<>();
    AllThreads.stream()
        .sorted(
            Comparator.comparing((Thread thread) -> thread.getName().isEmpty())
                .thenComparing(Thread::getName))
        .forEach(thread ->
            threadNames
                .computeIfAbsent(Activity.of(thread), _ -> new ArrayList<>())
                .add(ThreadNames.of(thread)));
    List<String> lines = new ArrayList<>();
    threadNames.forEach((activity, group) -> {
      if (activity.frames.stream().anyMatch(Activity::isUserCode)
          && activity.state != Thread.State.TERMINATED) {

        String others = group.size() == 1 ? "" : " and " + (group.size() - 1) + " similar";
        String lock =
            activity.lockHolder.isEmpty() ? "" : " for a lock held by " + activity.lockHolder;
        lines.add("thread " + group.getFirst() + others + " [" + activity.state + "]" + lock);
        activity.frames.forEach(frame -> lines.add("    " + frame));
      }
    });
    return lines.size() <= MAX_LINES
        ? lines
        : Stream.concat(lines.stream().limit(MAX_LINES), Stream.of("... and more")).toList();
  }
}
