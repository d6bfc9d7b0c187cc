package labkit.events;

/**
 * Identifies a monitor, the class that checks one invariant while a test runs, by its simple name.
 * Only the monitors that other code treats specially need a constant.
 */
public record RuleId(String name) {

  public static final RuleId ONE_VOTE = new RuleId("OneVote");
  public static final RuleId LEADERS_VOTES = new RuleId("LeadersVotes");
  public static final RuleId ONE_LEADER = new RuleId("OneLeader");
  public static final RuleId TERMS_GROW = new RuleId("TermsGrow");
  public static final RuleId UP_TO_DATE_VOTES = new RuleId("UpToDateVotes");
  public static final RuleId LOG_CLAIMS = new RuleId("LogClaims");
  public static final RuleId LEADER_APPEND_ONLY = new RuleId("LeaderAppendOnly");
  public static final RuleId COMMIT_RULE = new RuleId("CommitRule");
  public static final RuleId LEADER_COMPLETENESS = new RuleId("LeaderCompleteness");
  public static final RuleId SAVED_FIRST = new RuleId("SavedFirst");
  public static final RuleId SAVED_TERM_AND_VOTE = new RuleId("SavedTermAndVote");
  public static final RuleId SERVICE_ANSWERS = new RuleId("ServiceAnswers");
  public static final RuleId KEPT_OVER_RESTARTS = new RuleId("KeptOverRestarts");
  public static final RuleId CONTRACTS = new RuleId("ContractRules");

  /** Not a monitor, but the account of a stuck or slow operation. */
  public static final RuleId STAGES = new RuleId("Stages");
}
