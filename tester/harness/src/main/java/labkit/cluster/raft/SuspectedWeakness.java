package labkit.cluster.raft;

import java.util.Set;
import labkit.events.RuleId;
import labkit.events.Violation;

/** Which of Raft's promises a server probably broke, judging by the invariant that it violated. */
enum SuspectedWeakness {
  /** To remember its vote and its term. */
  VOTE(RuleId.ONE_VOTE, RuleId.SAVED_TERM_AND_VOTE, RuleId.TERMS_GROW, RuleId.UP_TO_DATE_VOTES),
  /** To lead only with a majority, and only until it hears of a later term. */
  LEADERSHIP(
      RuleId.ONE_LEADER,
      RuleId.LEADERS_VOTES,
      RuleId.LEADER_APPEND_ONLY,
      RuleId.LEADER_COMPLETENESS),
  /** To commit nothing that can be lost. */
  COMMITMENT(RuleId.COMMIT_RULE),
  /** To describe its log truthfully. */
  CLAIMS(RuleId.LOG_CLAIMS),

  /** To keep the entries that it acknowledged. Also the default for all other invariants. */
  ENTRIES;

  private final Set<RuleId> rules;

  SuspectedWeakness(RuleId... rules) {
    this.rules = Set.of(rules);
  }

  static SuspectedWeakness of(Violation violation) {
    for (SuspectedWeakness weakness : values()) {
      if (weakness.rules.contains(violation.rule())) {
        return weakness;
      }
    }
    return ENTRIES;
  }
}
