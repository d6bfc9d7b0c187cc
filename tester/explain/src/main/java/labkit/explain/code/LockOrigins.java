package labkit.explain.code;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import labkit.simulator.InspectedThread;
import labkit.simulator.Inspection;
import labkit.simulator.hooks.HeldLocks;
import labkit.usercode.CodeOrigin;
import labkit.usercode.UserCode;

/**
 * Remembers where each held lock or monitor was taken. The holder's stack does not say which of its
 * methods did, and that method may even have returned.
 */
@SuppressWarnings("ReferenceEquality") // locks go by identity
final class LockOrigins implements Inspection.LockListener {

  private static final int MAX_FRAMES_OF_HOLDER = 3;

  private record Origin(Object lock, InspectedThread thread, long nanos, Throwable stack) {}

  private final List<Origin> held = new ArrayList<>();

  @Override
  public void onAcquired(Object lock, InspectedThread thread) {
    if (HeldLocks.isUserLock(lock)) {
      held.add(new Origin(lock, thread, thread.nanosSinceRunStart(), new Throwable()));
    }
  }

  @Override
  public void onReleased(Object lock) {
    for (int i = held.size() - 1; i >= 0; i--) {
      if (held.get(i).lock == lock) {
        held.remove(i);
      }
    }
  }

  /** Describes the locks that have been held for some time, and that a thread is waiting for. */
  Stream<Lead> describeWanted(List<InspectedThread> threads, long nowNanos, Duration atLeast) {
    Set<List<StackTraceElement>> places = new HashSet<>();
    List<Origin> wanted =
        held.stream()
            .filter(it -> nowNanos - it.nanos >= atLeast.toNanos())
            .filter(it -> threads.stream().anyMatch(waiter -> waiter.blocker() == it.lock))
            .filter(it -> places.add(UserCode.solutionFrames(it.stack.getStackTrace())))
            .toList();
    int maxFrames =
        wanted.size() == 1 ? MAX_FRAMES_OF_HOLDER : 1; // both sides of a deadlock must fit
    return wanted.stream().flatMap(it -> describe(it, nowNanos, maxFrames));
  }

  /** Where it was taken and, if the holder is still in the solution, where that is now. */
  private static Stream<Lead> describe(Origin origin, long nowNanos, int maxFrames) {
    String taken =
        String.format(
            Locale.ROOT,
            "%s at %.3f s, which %s has held for %.1f s",
            isAfterWait(origin) ? "took a lock back" : "took a lock",
            origin.nanos / 1e9,
            origin.thread,
            (nowNanos - origin.nanos) / 1e9);
    List<StackTraceElement> now = editableFrames(origin.thread.stackTrace());
    return editableFrames(origin.stack.getStackTrace()).stream()
        .limit(1)
        .flatMap(place ->
            Stream.concat(
                Stream.of(new Lead(place, taken)),
                now.stream()
                    .limit(maxFrames)
                    .map(it ->
                        new Lead(
                            it,
                            it.equals(now.getFirst())
                                ? "is where that thread is now"
                                : "called that"))));
  }

  private static List<StackTraceElement> editableFrames(StackTraceElement[] stack) {
    return UserCode.solutionFrames(stack).stream()
        .filter(frame -> UserCode.jarOf(frame.getClassName()).isEmpty())
        .toList();
  }

  private static boolean isAfterWait(Origin origin) {
    return Stream.of(origin.stack.getStackTrace())
        .takeWhile(frame -> CodeOrigin.of(frame.getClassName()) != CodeOrigin.USER)
        .anyMatch(frame -> frame.getMethodName().startsWith("await"));
  }
}
