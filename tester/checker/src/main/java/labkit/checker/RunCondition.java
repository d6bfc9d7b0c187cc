package labkit.checker;

/** Conditions of a run that make some causes of a violation possible. */
public enum RunCondition {
  /** Servers crashed and restarted. */
  CRASHES,
  /** Restarted servers may have restored snapshots. */
  SNAPSHOTS_READ,
  /** Messages were dropped, or servers were partitioned. */
  LOST_MESSAGES
}
