package labkit.events;

/** What a run leaves beside its verdict. */
public enum Traces {
  /**
   * A listener sees the events during the run. They are kept for the page, and so is the history of
   * the clients.
   */
  KEPT,
  /** The events are kept. No listener sees them, and they have no code positions. */
  SKETCHED,
  /** Only a listener sees the events, and finds what is wrong first; none are kept. */
  WATCHED,
  /** No events are recorded: there are many runs, and any of them can be repeated. */
  NONE
}
