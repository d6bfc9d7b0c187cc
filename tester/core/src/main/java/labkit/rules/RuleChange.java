package labkit.rules;

/**
 * Every way in which the tester depends on a run's {@link Rules}. Plans that name an earlier
 * version must keep their verdicts, so the code for both sides stays. Each change names the test
 * that fails if its guard is removed.
 */
public enum RuleChange {
  /** Scripts, explorations and torture tests are also judged by Raft's general guarantees. */
  GUARANTEES(Rules.V1_3_0, "EarlierRulesTest.theGuaranteesFailARunOnlyUnderTheNewerRules"),

  /** A clerk that keeps retrying an answered request fails before the test's time limit. */
  LIVELOCKS_FAIL_AT_ONCE(Rules.V1_3_0, "LivelockTest.sparesTheClientUnderEarlierRules"),

  /** Scripts aim their faults at a clerk's requests even if only some of its RPCs are renamed. */
  PARTLY_RENAMED_RPCS(
      Rules.V1_3_0, "ClientRequestsTest.anOlderPlanAimsAtOwnRpcsOnlyIfAllOfThemAreRenamed"),

  /** Explorations also stall a thread inside a lock, at its start, and before it calls the kit. */
  EXTRA_STALLS(Rules.V1_3_0, "ExplorationTest.theRulesSelectTheStalls"),

  /**
   * An attacked scenario gets the stall points of its own run, not just those that the attack
   * reached.
   */
  STALLS_OF_FIRST_RUN(
      Rules.V1_3_0, "TargetedFaultsTest.onlyTheOldRulesExploreTheStallPointsOfAnAttack"),

  /** An exploration must reach a quarter of its scenarios, since one run says too little. */
  QUARTER_OF_SCENARIOS(
      Rules.V1_3_0, "ExplorationTest.passesWithHardlyAnythingReachableOnlyUnderTheOldRules"),

  /** The audit gives code with a mutable static field fewer attempts. */
  STATIC_FIELDS_AUDITED(
      Rules.V1_3_0, "SubmissionAuditTest.aStaticFieldCostsAttemptsOnlyUnderTheNewerRules"),

  /**
   * Explorations try a place on each server and in a loop's second thread, where it can fare
   * differently.
   */
  STALLS_ON_EVERY_SERVER(Rules.V1_4_0, "ExplorationTest.theRulesSelectTheStalls"),

  /** A script that cannot set up its scenario fails if a connected majority makes no progress. */
  STUCK_MAJORITY_FAILS(
      Rules.V1_4_0, "SkippedRunsTest.aMutantWhoseMajorityIsStuckFailsWhereItUsedToSkip"),

  /** An attack interrupts a log's repair, which exposes the loss of an acknowledged entry. */
  LOG_REPAIR_ATTACK(
      Rules.V1_4_0, "EarlierRulesTest.attacksInterruptALogRepairOnlyUnderTheNewerRules"),

  /** The monitors read a snapshot's index from nested fields, so attacks reach such solutions. */
  NESTED_SNAPSHOT_POSITION(
      Rules.V1_4_0, "EarlierRulesMonitorsTest.aNestedSnapshotPositionIsReadOnlyUnderTheNewerRules"),

  /** The monitors assume nothing about a log after a snapshot that they cannot read. */
  UNREADABLE_SNAPSHOT_EXCUSES(
      Rules.V1_4_0,
      "EarlierRulesMonitorsTest.anUnreadableSnapshotExcusesAVoteOnlyUnderTheNewerRules"),

  /** The tests of high terms speed up a Raft with long timeouts instead of skipping it. */
  FASTER_CLOCKS_FOR_HIGH_TERMS(Rules.V1_4_0, "RunsTest.runsAreUnchangedUnderTheReleasesRules"),

  /** A test's servers stop together at its end, so that the rest hold no elections meanwhile. */
  SERVERS_STOP_TOGETHER(Rules.V1_4_0, "RunsTest.runsAreUnchangedUnderTheReleasesRules"),

  /** Some tests have fewer seeds by default, because new scenarios catch their rarest bugs. */
  SCENARIOS_REPLACE_SEEDS(Rules.V1_4_0, "PlansTest.anUpdateRestoresTheCountsThatEarlierRulesNeed"),

  /** A test's name, rather than its class, decides whether it is attacked. */
  ATTACKS_BY_TEST_NAME(Rules.V1_5_0, "WorkerSetupTest.theTestsNameDecidesInsteadOfItsClass"),

  /** From 3C on, a failure to persist no longer spares a script or a scenario from attacks. */
  SCRIPTS_REQUIRE_PERSISTENCE(
      Rules.V1_5_0, "TargetedFaultsTest.soDoesAScriptsPartUnderTheNewerRules"),

  /** The audit of Part 5C can reuse the probe of Part 5B. */
  STAND_IN_FOR_5C(Rules.V1_5_0, "AuditsTest.part5cKeepsItsOwnProbeUnderEarlierRules"),

  /** The monitors allow an election's winner to append before it sends anything. */
  UNHEARD_LEADER_MAY_APPEND(
      Rules.V1_5_0, "ClusterMonitorsTest.overlooksAnUnheardLeaderOnlyUnderEarlierRules"),

  /**
   * The shutdown tests leave a killed server's threads alone. Under earlier rules they interrupt
   * them at once, and a run that then fails is repeated without that, so a solution passes if
   * either suits it.
   */
  NO_INTERRUPT_AFTER_KILL(
      Rules.V1_5_0, "EarlierRulesTest.aShutdownPassesWithOrWithoutAnInterruptUnderEarlierRules"),

  /**
   * No request is duplicated during a steady stream of commands. Under earlier rules, a run that
   * fails with duplicates is repeated without them.
   */
  NO_DUPLICATES_UNDER_LOAD(
      Rules.V1_5_0, "EarlierRulesTest.duplicatesInAStreamFailNoRunUnderAnyRules"),

  /** Livelocked clients fail before the test's time limit, whatever the replies are. */
  SPINNING_CLIENTS_FAIL(Rules.V1_5_0, "LivelockTest.sparesASpinningClientUnderEarlierRules"),

  /** Every extra test checks the deadlines whenever they apply, and also the guarantees. */
  REQUIREMENTS_ALWAYS_CHECKED(
      Rules.V1_5_0, "EarlierRulesTest.aMissedDeadlineFailsAnyScriptOnlyUnderTheNewerRules"),

  /** A plan is refused, not just warned of, for a change without effect or a repeated key. */
  INEFFECTIVE_CHANGES_REFUSED(
      Rules.V1_7_0, "PlanReviewTest.refusesAChangeWithoutEffectOnlyUnderTheNewerRules"),

  /**
   * A simulating JVM hides its build, its number of cores and its CPU's floating-point routines.
   */
  PORTABLE_JVM(Rules.V1_7_0, "WorkerCommandTest.hidesTheMachineOnlyUnderTheNewerRules"),

  /** The class grader's replay commands have {@code HASH=}, which earlier handouts would reject. */
  REPLAYS_HAVE_HASH(Rules.V1_7_0, "RunResultConverterTest.onlyTheNewerRulesReplayWithAHash");

  private final Rules since;
  private final String test;

  RuleChange(Rules since, String test) {
    this.since = since;
    this.test = test;
  }

  public Rules since() {
    return since;
  }

  /** A test's class and method, separated by a dot. */
  public String test() {
    return test;
  }
}
