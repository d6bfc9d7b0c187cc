package labkit.monitors;

/** Whether the test may pause servers. If so, a server's silence is not a clue. */
public enum Pace {
  STEADY,
  MAY_PAUSE
}
