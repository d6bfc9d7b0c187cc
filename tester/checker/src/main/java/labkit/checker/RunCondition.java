package labkit.checker;

/** What happened during a run. The checker uses it to choose the likely cause of lost data. */
public enum RunCondition {
  /** Servers crashed and restarted. */
  CRASHES,
  /** Restarted servers may have restored snapshots. */
  SNAPSHOTS_RESTORED,
  /** Messages were dropped, or servers were partitioned. */
  LOST_MESSAGES,
  /** The lab requires or allows reads that bypass the log. */
  UNLOGGED_READS,
  /** Keys may have moved from one group of servers to another. */
  SEVERAL_GROUPS
}
