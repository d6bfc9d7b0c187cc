package labkit.runner.execution;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import labkit.CodeOrigin;
import labkit.cluster.environment.AllThreads;
import labkit.simulator.Simulation;

/**
 * Shows on one screen what the threads of this process do, virtual ones included: only those that
 * run the user's code, with equal ones in one group.
 */
public final class ThreadDump {

  private static final int MAX_LINES = 36;
  private static final int MAX_FRAMES = 4;

  private ThreadDump() {}

  /**
   * What a thread does: where it waits in the JDK, if it does, and its frames of user code.
   *
   * @param waitsFor the name of the thread that holds the lock it waits for; empty if it waits for
   *     none, or nobody knows
   */
  private record Activity(Thread.State state, String waitsFor, List<StackTraceElement> frames) {

    static Activity of(Thread thread) {
      StackTraceElement[] stack = thread.getStackTrace();
      return new Activity(
          thread.getState(),
          AllThreads.holderOfLockFor(thread).map(Thread::getName).orElse(""),
          Stream.concat(
                  Stream.of(stack).limit(1).filter(frame -> !isUsers(frame)),
                  Stream.of(stack).filter(Activity::isUsers).limit(MAX_FRAMES))
              .toList());
    }

    private static boolean isUsers(StackTraceElement frame) {
      return CodeOrigin.of(frame.getClassName()) == CodeOrigin.USER;
    }
  }

  /** The lines to print. */
  public static List<String> take() {
    try {
      List<String> lines = ofRealThreads();
      return lines.isEmpty() && Simulation.isAvailable() ? ofSimulatedThreads() : lines;
    } catch (RuntimeException e) {
      return List.of("could not list the threads: " + e);
    }
  }

  /** The JDK does not list them. */
  private static List<String> ofSimulatedThreads() {
    List<Thread> threads =
        Simulation.threads().filter(thread -> !AllThreads.placeOf(thread).isEmpty()).toList();
    return threads.isEmpty() ? List.of() : List.of(AllThreads.summary(threads));
  }

  /** Sorted by name: the test comes first, since it begins with a capital. */
  private static List<String> ofRealThreads() {
    Map<Activity, List<String>> names = new LinkedHashMap<>();
    AllThreads.stream()
        .sorted(
            Comparator.comparing((Thread thread) -> thread.getName().isEmpty())
                .thenComparing(Thread::getName))
        .forEach(thread ->
            names
                .computeIfAbsent(Activity.of(thread), _ -> new ArrayList<>())
                .add(thread.getName()));
    List<String> lines = new ArrayList<>();
    names.forEach((activity, group) -> {
      if (activity.frames.stream().anyMatch(Activity::isUsers)
          && activity.state != Thread.State.TERMINATED) {
        String name = group.getFirst().isEmpty() ? "(unnamed)" : group.getFirst();
        String others = group.size() == 1 ? "" : " and " + (group.size() - 1) + " similar";
        String lock = activity.waitsFor.isEmpty() ? "" : " for a lock held by " + activity.waitsFor;
        lines.add("thread " + name + others + " [" + activity.state + "]" + lock);
        activity.frames.forEach(frame -> lines.add("    " + frame));
      }
    });
    return lines.size() <= MAX_LINES
        ? lines
        : Stream.concat(lines.stream().limit(MAX_LINES), Stream.of("... and more")).toList();
  }
}
