package labkit.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/** A clock that a test advances. Actions run on the thread that advances it. Thread-safe. */
final class ManualClock {

  private record Action(BooleanSupplier isDue, Runnable code) {}

  private final List<Action> actions = new CopyOnWriteArrayList<>();

  // Guarded by this.
  private Duration awake = Duration.ZERO;
  private Duration stalled = Duration.ZERO;

  synchronized Duration now() {
    return awake;
  }

  synchronized Duration stalledTime() {
    return stalled;
  }

  /** Advances by a second. */
  void tick() {
    synchronized (this) {
      awake = awake.plusSeconds(1);
    }
    runDueActions();
  }

  void stall(Duration time) {
    synchronized (this) {
      stalled = stalled.plus(time);
    }
    runDueActions();
  }

  Machine.Alarm schedule(Duration delay, Runnable code) {
    Duration due = now().plus(delay);
    Action action = new Action(() -> now().compareTo(due) >= 0, code);
    actions.add(action);
    return () -> actions.remove(action);
  }

  void scheduleAtUptime(Duration uptime, Runnable code) {
    actions.add(new Action(() -> now().plus(stalledTime()).compareTo(uptime) >= 0, code));
  }

  private void runDueActions() {
    for (Action action : List.copyOf(actions)) {
      if (action.isDue().getAsBoolean() && actions.remove(action)) {
        action.code().run();
      }
    }
  }
}
