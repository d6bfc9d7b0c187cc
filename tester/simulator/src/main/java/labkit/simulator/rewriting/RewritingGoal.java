package labkit.simulator.rewriting;

/** What the rewritten classes report besides what a simulation needs. */
public enum RewritingGoal {
  NOTHING,
  /** Accesses to variables, and happens-before edges. */
  RACES,
  /** The same, and reads that race may find old values. */
  RACES_AND_OLD_VALUES
}
