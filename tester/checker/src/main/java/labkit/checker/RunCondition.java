package labkit.checker;

/** Conditions during a run that can cause faults in its history. */
public enum RunCondition {
  /** Servers have crashed and started again. */
  CRASHES,
  /** Restarted servers have read snapshots, or may have. */
  SNAPSHOTS_READ,
  /** Messages were lost, or servers were cut off. */
  LOST_MESSAGES
}
