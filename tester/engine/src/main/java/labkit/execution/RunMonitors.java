package labkit.execution;

import java.util.ServiceLoader;
import java.util.function.Consumer;
import labkit.events.EventListener;
import labkit.events.TraceLevel;
import labkit.monitors.GuardedMonitors;
import labkit.monitors.Pace;

/** Creates what listens to one run: the invariant monitors, and the hints that explain them. */
public final class RunMonitors {

  private static final Hints HINTS =
      ServiceLoader.load(Hints.class, Hints.class.getClassLoader()).findFirst().orElseThrow();

  private RunMonitors() {}

  /** Call this before simulating, because a simulated thread cannot search the class path. */
  public static void load() {}

  /** {@code noteSink} gets a line for the user whenever an internal error switches one off. */
  public static EventListener create(TraceLevel traces, Pace pace, Consumer<String> noteSink) {
    return new GuardedMonitors(shards -> HINTS.newExplainer(traces, pace, shards), noteSink);
  }
}
