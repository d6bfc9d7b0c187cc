package labkit.simulator.rewriting;

/** How much race detection instrumentation rewritten classes get. */
public enum RaceInstrumentation {
  NONE,
  /** Hooks for variable accesses and happens-before edges. */
  RACES,
  /** In addition, a racing read may return the previous value. */
  RACES_AND_STALE_READS
}
