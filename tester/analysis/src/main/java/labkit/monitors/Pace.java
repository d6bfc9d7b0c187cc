package labkit.monitors;

/** Whether servers may be paused for a long time. If so, most timing checks are skipped. */
public enum Pace {
  STEADY,
  MAY_PAUSE
}
