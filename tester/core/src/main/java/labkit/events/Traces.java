package labkit.events;

/** How much a run records besides its verdict. */
public enum Traces {
  /** A listener sees the events, and they are kept for the timeline along with the history. */
  KEPT,
  /** The events are kept, but without code positions, and no listener sees them. */
  SKETCHED,
  /** A listener checks the events for violations, but they are not kept. */
  WATCHED,
  /** Nothing is recorded, as in a sweep, where any run can be repeated. */
  NONE
}
