package labkit.simulator.choices;

/** How much a run records about each injected fault or delay. */
public enum InjectionRecordingLevel {
  NONE,
  /** Omits thread names and source locations, which are expensive to collect. */
  IDS,
  /** Includes the thread, source location and RPC. */
  DETAILS
}
