package labkit.cluster.environment;

import labkit.events.Violation;

/**
 * An attack in a simulated run that repeats another one until a monitor finds the same violation.
 *
 * @param violation what the monitor has found
 * @param next what the server still does after it
 */
public record AttackPlan(Violation violation, Next next) {

  /** What a server still does that has broken a rule. */
  public enum Next {
    /** It crashes; what it has sent arrives. */
    CRASHES,
    /** It goes on for a moment, and others hear of it. */
    GOES_ON
  }
}
