package labkit.events;

/** How much a run records besides whether it passed. */
public enum TraceLevel {
  /** A listener checks the events for violations, and the events and client history are kept. */
  FULL,
  /** The events are kept, but without code positions, and no listener sees them. */
  EVENTS_ONLY,
  /** A listener checks the events for violations, but they are not kept. */
  MONITORS_ONLY,
  /** Nothing is recorded. Multi-seed sweeps use this, and rerun any seed that fails. */
  NONE
}
