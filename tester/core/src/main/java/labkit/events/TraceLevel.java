package labkit.events;

/** How much a run records besides whether it passed. */
public enum TraceLevel {
  /** Monitors check the events for invariant violations. The events and client history are kept. */
  FULL,
  /** The events are kept, but without the source lines that caused them. No monitor runs. */
  EVENTS_ONLY,
  /** Monitors check the events for invariant violations, but the events are not kept. */
  MONITORS_ONLY,
  /** Nothing is recorded. Multi-seed sweeps use this, and rerun any seed that fails. */
  NONE
}
