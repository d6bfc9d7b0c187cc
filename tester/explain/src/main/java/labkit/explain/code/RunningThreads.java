package labkit.explain.code;

import labkit.events.Caller;
import labkit.simulator.InspectedThread;
import labkit.simulator.Inspection;
import labkit.simulator.Simulation;
import org.jspecify.annotations.Nullable;

/** Tells a {@link Recorder} about the simulator's threads. */
final class RunningThreads implements Recorder.Threads {
  @Override
  public @Nullable ThreadSteps running() {
    InspectedThread thread = Inspection.runningThreadOrNull();
    return thread == null ? null : ThreadSteps.of(thread);
  }

  @Override
  public int server() {
    InspectedThread thread = Inspection.runningThreadOrNull();
    return thread == null ? Caller.TESTER : thread.server().orElse(Caller.TESTER);
  }

  @Override
  public long nowNanos() {
    return Simulation.nanosSinceStart();
  }
}
