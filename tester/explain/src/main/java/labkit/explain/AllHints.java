package labkit.explain;

import labkit.events.TraceLevel;
import labkit.execution.Hints;
import labkit.hints.BasicHints;
import labkit.hints.RunHints;
import labkit.monitors.Explainer;
import labkit.monitors.Pace;
import labkit.monitors.clients.ShardMonitors;
import labkit.simulator.ThreadPositions;

/** Gives every run the {@link BasicHints}, and a run that may be explained all the hints. */
public final class AllHints implements Hints {

  @Override
  public Explainer newExplainer(TraceLevel traces, Pace pace, ShardMonitors shards) {
    return traces == TraceLevel.INVARIANTS_ONLY
        ? new BasicHints(ThreadPositions::runningServer)
        : new RunHints(pace, shards, ThreadPositions::runningServer);
  }
}
