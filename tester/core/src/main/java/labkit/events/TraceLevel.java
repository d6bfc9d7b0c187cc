package labkit.events;

/** How much a run records besides whether it passed. */
public enum TraceLevel {
  /** Monitors check the events for invariant violations. The events and client history are kept. */
  FULL,
  /** The events are kept, but without the source lines that caused them. No monitor runs. */
  EVENTS_ONLY,
  /** Monitors run, but the events are not kept. */
  MONITORS_ONLY,
  /** Like {@link #MONITORS_ONLY}, without the observers that only explain a failure. */
  INVARIANTS_ONLY,
  /** Nothing is recorded. Used when running many seeds, since a seed that fails can be rerun. */
  NONE
}
