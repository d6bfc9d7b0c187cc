package labkit.explain;

import labkit.advice.Advisor;
import labkit.advice.Habits;
import labkit.events.TraceLevel;
import labkit.execution.Advice;
import labkit.monitors.Explainer;
import labkit.monitors.Pace;
import labkit.monitors.clients.ShardMonitors;
import labkit.simulator.ThreadPositions;

/** Gives every run its notes, and a run that may be explained the {@link Advisor} as well. */
public final class RunAdvice implements Advice {

  @Override
  public Explainer newExplainer(TraceLevel traces, Pace pace, ShardMonitors shards) {
    Habits habits = new Habits(ThreadPositions::runningServer);
    return traces == TraceLevel.INVARIANTS_ONLY ? habits : new Advisor(pace, shards, habits);
  }
}
