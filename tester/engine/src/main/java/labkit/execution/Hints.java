package labkit.execution;

import labkit.events.TraceLevel;
import labkit.monitors.Explainer;
import labkit.monitors.Pace;
import labkit.monitors.clients.ShardMonitors;

/**
 * Listens to runs for whatever only explains them. A module above this one provides it as a
 * service, so that nothing here can depend on what it finds.
 */
public interface Hints {

  Explainer newExplainer(TraceLevel traces, Pace pace, ShardMonitors shards);
}
