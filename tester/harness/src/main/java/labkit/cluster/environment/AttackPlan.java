package labkit.cluster.environment;

import labkit.events.Violation;

/**
 * A plan for targeted fault injection: replay a simulated run until an invariant monitor reports
 * the same violation again, then inject faults to turn that violation into a failure that clients
 * can see.
 *
 * @param next what happens to the offending server afterward
 */
public record AttackPlan(Violation violation, Next next) {

  public enum Next {
    /** It crashes, but the messages that it has sent still arrive. */
    CRASHES,
    /** It keeps running briefly, so that other servers hear from it. */
    KEEPS_RUNNING
  }
}
