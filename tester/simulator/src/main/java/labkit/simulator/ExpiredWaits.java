package labkit.simulator;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import labkit.events.Caller;
import labkit.events.ExpiredWait;
import labkit.events.ThreadPosition;

/** Reports each sleep or timed wait that expires in a solution's code. */
final class ExpiredWaits {

  private record Sleeper(int server, List<StackTraceElement> stack) {}

  private final Consumer<ExpiredWait> observer;

  /** A ticker sleeps at the same place thousands of times, and describing a place is slow. */
  private final Map<Sleeper, Optional<ThreadPosition>> positions = new HashMap<>();

  ExpiredWaits(Consumer<ExpiredWait> observer) {
    this.observer = observer;
  }

  void report(SimulatedThread thread, long atNanos, long lengthNanos) {
    Sleeper sleeper =
        new Sleeper(thread.server().orElse(Caller.TESTER), List.of(thread.stackTrace()));
    positions
        .computeIfAbsent(sleeper, ExpiredWaits::positionOf)
        .ifPresent(it -> observer.accept(new ExpiredWait(atNanos, lengthNanos, it)));
  }

  private static Optional<ThreadPosition> positionOf(Sleeper sleeper) {
    StackTraceElement[] stack = sleeper.stack.toArray(StackTraceElement[]::new);
    return ThreadPosition.of(
        sleeper.server,
        ThreadPositions.activityOf(Thread.State.TIMED_WAITING, stack),
        stack,
        /* holdsWantedLock= */ false);
  }
}
