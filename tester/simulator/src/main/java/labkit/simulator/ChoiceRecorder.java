package labkit.simulator;

/** How much a run records about its adverse choices. */
public enum ChoiceRecorder {
  NONE,
  /** Omits thread names and source locations, which are expensive to collect. */
  IDS,
  /** Includes the thread, source location and RPC. */
  DETAILS
}
