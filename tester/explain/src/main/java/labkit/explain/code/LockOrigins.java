package labkit.explain.code;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.simulator.InspectedThread;
import labkit.simulator.Inspection;
import labkit.simulator.hooks.HeldLocks;
import labkit.usercode.CodeOrigin;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;

/**
 * Remembers where each held lock or monitor was taken. The holder's stack does not say which of its
 * methods did, and that method may even have returned.
 */
@SuppressWarnings("ReferenceEquality") // locks go by identity
final class LockOrigins implements Inspection.LockListener {

  private static final int MAX_FRAMES_OF_HOLDER = 3;

  private record Origin(
      Object lock, InspectedThread thread, long nanos, Throwable stack, Optional<Step> position) {}

  /** Where a thread waits for a lock, where the holder took that lock, and where it is now. */
  record LockWait(Step step, String holder, @Nullable Step taken, @Nullable Step position) {}

  private final List<Origin> held = new ArrayList<>();

  @Override
  public void onAcquired(Object lock, InspectedThread thread) {
    if (HeldLocks.isUserLock(lock)) {
      held.add(
          new Origin(
              lock,
              thread,
              thread.nanosSinceRunStart(),
              new Throwable(),
              ThreadSteps.of(thread).position()));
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

  /** Whether a thread is waiting for a lock that has been held for some time. */
  boolean isAnyWanted(long nowNanos, Duration atLeast) {
    return !wanted(nowNanos, atLeast).isEmpty();
  }

  /** The threads that are waiting for a lock in the solution's code right now. */
  List<LockWait> waits() {
    List<LockWait> waits = new ArrayList<>();
    for (InspectedThread waiter : Inspection.liveThreads()) {
      Step step = ThreadSteps.of(waiter).position().orElse(null);
      for (Origin origin : held) {
        if (step != null && waiter.blocker() == origin.lock && !waiter.isWaitingForResult()) {
          waits.add(
              new LockWait(
                  step,
                  origin.thread.toString(),
                  origin.position.orElse(null),
                  ThreadSteps.of(origin.thread).position().orElse(null)));
        }
      }
    }
    return waits;
  }

  /** The lines behind the locks that have been wanted for some time. */
  Stream<Lead> describeWanted(Recording recording, Duration atLeast) {
    List<Origin> wanted = wanted(recording.endNanos(), atLeast);
    // Both sides of a deadlock must fit.
    int maxFrames = wanted.size() == 1 ? MAX_FRAMES_OF_HOLDER : 1;
    return wanted.stream().flatMap(it -> describe(it, recording, maxFrames));
  }

  private List<Origin> wanted(long nowNanos, Duration atLeast) {
    List<InspectedThread> threads = Inspection.liveThreads();
    Set<List<StackTraceElement>> places = new HashSet<>();
    return held.stream()
        .filter(it -> nowNanos - it.nanos >= atLeast.toNanos())
        .filter(it -> threads.stream().anyMatch(waiter -> waiter.blocker() == it.lock))
        .filter(it -> places.add(UserCode.solutionFrames(it.stack.getStackTrace())))
        .toList();
  }

  /** Where it was taken and, if the holder is still in the solution, where that is now. */
  private static Stream<Lead> describe(Origin origin, Recording recording, int maxFrames) {
    List<StackTraceElement> taken = editableFrames(origin.stack.getStackTrace());
    if (taken.isEmpty()) {
      return Stream.empty();
    }
    // A synchronized method takes its lock before its first step.
    Optional<Step> first = origin.position.filter(it -> Starts.isAt(it.site, taken.getFirst()));
    List<Lead> leads = new ArrayList<>();
    // The rerun may have stopped long before the failure, so it cannot say for how long.
    leads.add(
        Lead.at(
            taken.getFirst(),
            first,
            Lead.Role.LOCKED,
            String.format(
                Locale.ROOT,
                "%s at %.3f s, and %s has not released it",
                isAfterWait(origin) ? "took a lock back" : "took a lock",
                origin.nanos / 1e9,
                origin.thread)));
    Optional<Step> exit =
        first.map(Step::outermostCall).filter(it -> it.hasReturned).map(it -> it.last);
    first
        .flatMap(it -> secondAcquisition(it, recording))
        .filter(it -> exit.stream().allMatch(end -> it.number < end.number))
        .ifPresent(it ->
            leads.add(
                Lead.at(
                    it,
                    Lead.Role.LOCKED,
                    String.format(
                        Locale.ROOT,
                        "took the same lock again at %.3f s, so that thread has taken it twice",
                        it.nanos / 1e9))));
    if (exit.isPresent()) { // wherever the thread is now, that is another call
      Site site = exit.get().site;
      if (!site.isEmpty() || !site.equals(site.method.sites.getLast())) {
        leads.add(Lead.at(exit.get(), Lead.Role.HOLDS_LOCK, "returned here without releasing it"));
      }
      return leads.stream();
    }
    List<StackTraceElement> now = editableFrames(origin.thread.stackTrace());
    for (StackTraceElement frame : now.stream().limit(maxFrames).toList()) {
      Optional<Step> step =
          recording.last(it -> it.thread == origin.thread.number() && Starts.isAt(it.site, frame));
      String role = frame.equals(now.getFirst()) ? "that thread is now here" : "called that";
      leads.add(Lead.at(frame, step, Lead.Role.HOLDS_LOCK, role));
    }
    return leads.stream();
  }

  /** The simulator does not report reentrant acquisitions, so this pairs the calls in the steps. */
  private static Optional<Step> secondAcquisition(Step first, Recording recording) {
    Optional<Variable> lock = lockField(first.site, "lock");
    List<Step> unmatched = new ArrayList<>();
    for (Step step : recording.steps()) {
      boolean isContinued =
          step.previous != null
              && step.previous.site.equals(step.site)
              && step.previous.exit == null;
      if (lock.isEmpty()
          || step.thread != first.thread
          || step.number < first.number
          || isContinued) {
        continue;
      }
      if (lockField(step.site, "lock").equals(lock)) {
        unmatched.add(step);
      }
      if (lockField(step.site, "unlock").equals(lock) && !unmatched.isEmpty()) {
        unmatched.removeLast();
      }
    }
    return unmatched.stream().skip(1).findFirst();
  }

  /** The field on which a site calls the method, if it does. */
  private static Optional<Variable> lockField(Site site, String method) {
    return site.expressions.stream()
        .filter(it -> it.kind == Expression.Kind.CALL && it.name.startsWith(method))
        .flatMap(it -> it.fieldBehind().stream())
        .findFirst();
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
