package labkit.runner.execution;

import java.util.function.Consumer;
import labkit.advice.Advisor;
import labkit.advice.Habits;
import labkit.advice.Pace;
import labkit.events.EventListener;
import labkit.monitors.GuardedMonitors;

/** Creates what listens to one run: the invariant monitors, and the advice that explains them. */
public final class RunMonitors {

  private RunMonitors() {}

  /** {@code noteSink} gets a line for the user whenever an internal error switches one off. */
  public static EventListener create(Pace pace, Consumer<String> noteSink) {
    return new GuardedMonitors(shards -> new Advisor(pace, shards), noteSink);
  }

  /** The same, with only the advice that a passing run needs. */
  static EventListener withoutExplanations(Consumer<String> noteSink) {
    return new GuardedMonitors(_ -> new Habits(), noteSink);
  }
}
