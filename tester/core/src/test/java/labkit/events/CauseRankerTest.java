package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.events.Violation.Certainty;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CauseRankerTest {

  private static final Violation VOTE = violation(3, Certainty.SURE, "S0 votes twice");
  private static final Violation SILENCE = violation(5, Certainty.SUSPECTED, "S0 is silent");

  private static Violation violation(long nanos, Certainty certainty, String headline) {
    return new Violation(nanos, nanos, certainty, "Rule", headline, "", List.of(0));
  }

  private static List<Violation> rank(@Nullable Harm failureHarm, Violation... all) {
    CauseRanker ranker = new CauseRanker(new SubjectTracker(() -> 0));
    if (failureHarm != null) {
      ranker.setFailureHarm(failureHarm);
    }
    return ranker.rank(List.of(all));
  }

  private static Violation about(long nanos, ViolationKind kind, Subject subjects) {
    return new Violation(
        nanos,
        nanos,
        Certainty.SURE,
        new RuleId("Rule"),
        kind,
        "",
        "",
        subjects.servers(),
        subjects,
        Violation.NO_SHARD,
        Harm.DATA,
        Violation.ONGOING,
        Violation.NO_EVENT);
  }

  private static Subject entry(int server, int index) {
    return new Subject(List.of(server), List.of(index));
  }

  private static Subject key(String key) {
    return new Subject(List.of(), List.of(), List.of(key));
  }

  private static Violation blamedFor(Subject failure, Violation... all) {
    SubjectTracker subjects = new SubjectTracker(() -> 0);
    CauseRanker ranker = new CauseRanker(subjects);
    subjects.blame(failure);
    return ranker.rank(List.of(all)).getFirst();
  }

  @Test
  void prefersTheOccurrenceThatTheFailureIsAbout() {
    Violation first = about(1, ViolationKind.ENTRY_LOST, entry(0, 9));
    Violation second = about(2, ViolationKind.ENTRY_LOST, entry(1, 5));
    assertThat(blamedFor(entry(0, 5), first, second)).isEqualTo(second);
    assertThat(blamedFor(new Subject(List.of(1), List.of()), first, second)).isEqualTo(second);
    assertThat(blamedFor(entry(2, 7), first, second)).isEqualTo(first);
  }

  @Test
  void blamesAStaleApplyUnlessAnEarlierViolationMayHaveCausedIt() {
    Violation apply = about(9, ViolationKind.APPLIED_REPLACED_ENTRY, entry(4, 5));
    Violation elsewhere = about(1, ViolationKind.LOG_MATCHING, entry(0, 9));
    Violation sameServer = about(1, ViolationKind.LOG_MATCHING, entry(4, 9));
    assertThat(blamedFor(entry(4, 5), elsewhere, apply)).isEqualTo(apply);
    assertThat(blamedFor(entry(4, 5), sameServer, apply)).isEqualTo(sameServer);
    assertThat(blamedFor(entry(4, 5), VOTE, apply)).isEqualTo(VOTE);
  }

  @Test
  void prefersAReplyForTheFailuresKeyButNotAMereSymptom() {
    Violation other = about(1, ViolationKind.SNAPSHOT_NOT_RESTORED, key("a"));
    Violation reply = about(2, ViolationKind.WRONG_REPLY, key("b"));
    Violation symptom = about(2, ViolationKind.STALE_READ, key("b"));
    assertThat(blamedFor(key("b"), other, reply)).isEqualTo(reply);
    assertThat(blamedFor(key("b"), other, symptom)).isEqualTo(other);
  }

  @Test
  void dropsAViolationThatFollowsFromAnEarlierOneOrIsRefuted() {
    Violation reapplied = about(2, ViolationKind.REAPPLIED_SNAPSHOTTED_ENTRY, entry(0, 1));
    Violation before = about(1, ViolationKind.SUBMIT_RETURNED_WRONG_RESULT, Subject.NONE);
    Violation after = about(3, ViolationKind.SUBMIT_RETURNED_WRONG_RESULT, Subject.NONE);
    assertThat(rank(null, before, reapplied, after)).containsExactly(before, reapplied);

    Violation kept = about(1, ViolationKind.KEPT_CONFLICTING_ENTRY, entry(4, 9));
    Violation apply = about(9, ViolationKind.APPLIED_WRONG_COMMAND, entry(4, 5));
    assertThat(blamedFor(entry(4, 5), kept, apply)).isEqualTo(apply);
  }

  @Test
  void prefersOngoingViolationsForLackOfProgress() {
    Violation over = VOTE.withOutcome(Harm.DATA, 4);
    assertThat(rank(Harm.PROGRESS, over, SILENCE)).containsExactly(SILENCE, over);
    assertThat(rank(null, over, SILENCE)).containsExactly(SILENCE, over);
    assertThat(rank(null, VOTE, SILENCE)).containsExactly(VOTE, SILENCE);
  }

  @Test
  void blamesAWrongAnswerOnTheEarliestViolation() {
    Violation over = VOTE.withOutcome(Harm.DATA, 4);
    Violation later = violation(6, Certainty.SURE, "S1 applies another command");
    assertThat(rank(Harm.DATA, over, later, SILENCE)).containsExactly(over, later);
  }

  @Test
  void ignoresUnpersistedStateWithoutACrash() {
    assertThat(rank(Harm.DATA, VOTE.withOutcome(Harm.DATA_IN_CRASH, Violation.ONGOING))).isEmpty();
  }

  @Test
  void slownessExplainsOnlyTimeouts() {
    Violation slow = SILENCE.withOutcome(Harm.TIME, Violation.ONGOING);
    assertThat(rank(null, slow)).isEmpty();
    assertThat(rank(Harm.DATA, slow)).isEmpty();
    assertThat(rank(Harm.MESSAGES, slow)).isEmpty();
    assertThat(rank(Harm.TIME, slow)).containsExactly(slow);
  }

  @Test
  void ignoresSuspicionsIfBlockedThreadsAreKnown() {
    CauseRanker ranker = new CauseRanker(new SubjectTracker(() -> 0));
    ranker.markBlockedThreadsKnown();
    assertThat(ranker.rank(List.of(VOTE, SILENCE))).containsExactly(VOTE);
  }

  @Test
  void ignoresSuspicionsBeforeTheTrigger() {
    CauseRanker ranker = new CauseRanker(new SubjectTracker(() -> 0));
    ranker.setTriggeringFaultTime(5);
    assertThat(ranker.rank(List.of(VOTE, SILENCE))).containsExactly(VOTE, SILENCE);
    ranker.setTriggeringFaultTime(6);
    assertThat(ranker.rank(List.of(VOTE, SILENCE))).containsExactly(VOTE);
  }

  @Test
  void doesNotBlameAHangOnSuspectedDamageThatHasHealed() {
    Violation healed = SILENCE.withOutcome(Harm.DATA_OVER_RESTART, 6);
    CauseRanker ranker = new CauseRanker(new SubjectTracker(() -> 0));
    assertThat(ranker.rankForBlockedClient(List.of(healed, SILENCE))).containsExactly(SILENCE);
    ranker.setFailureHarm(Harm.DATA);
    assertThat(ranker.rankForBlockedClient(List.of(healed, SILENCE))).containsExactly(healed);
  }

  @Test
  void ignoresSuspicionsThatHaveEnded() {
    assertThat(rank(null, SILENCE.withOutcome(Harm.PROGRESS, 6))).isEmpty();
  }
}
