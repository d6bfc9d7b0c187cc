package labkit.cluster.raft;

import java.util.Set;
import labkit.events.RuleId;
import labkit.events.Violation;

/** The promise that a server may have broken, by the monitor that has found a violation. */
enum SuspectedWeakness {
  /** A vote, or the term in which it was given. */
  VOTE(RuleId.ONE_VOTE, RuleId.SAVED_TERM_AND_VOTE, RuleId.TERMS_GROW, RuleId.UP_TO_DATE_VOTES),
  /** That it leads only until it hears of a newer leader, and with a majority. */
  LEADERSHIP(
      RuleId.ONE_LEADER,
      RuleId.LEADERS_VOTES,
      RuleId.LEADER_APPEND_ONLY,
      RuleId.LEADER_COMPLETENESS),
  /** That it commits nothing that can be lost. */
  COMMITMENT(RuleId.COMMIT_RULE),
  /** That it keeps what it has acknowledged; also for all other monitors. */
  ENTRIES;

  private final Set<RuleId> monitors;

  SuspectedWeakness(RuleId... monitors) {
    this.monitors = Set.of(monitors);
  }

  static SuspectedWeakness of(Violation violation) {
    for (SuspectedWeakness weakness : values()) {
      if (weakness.monitors.contains(violation.rule())) {
        return weakness;
      }
    }
    return ENTRIES;
  }
}
