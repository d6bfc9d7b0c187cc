package labkit.monitors;

import java.util.List;
import labkit.events.Analysis;
import labkit.events.EventListener;
import labkit.monitors.facts.Monitor;

/**
 * Listens to a run beside the monitors, only to explain a failure. {@link GuardedMonitors} never
 * asks it for the violations that aim faults, and switches it off if it throws.
 */
public interface Explainer extends EventListener, Analysis {

  /** Creates observers for a new group. They share its facts, and report only suspicions. */
  default List<Monitor> observersOf(int group) {
    return List.of();
  }
}
