package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.events.Violation.Certainty;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BestExplanationTest {

  private static final Violation VOTE = found(3, Certainty.SURE, "S0 votes twice");
  private static final Violation SILENCE = found(5, Certainty.SUSPECTED, "S0 is silent");

  private static Violation found(long nanos, Certainty certainty, String headline) {
    return new Violation(nanos, nanos, certainty, "Rule", headline, "", List.of(0));
  }

  private static List<Violation> of(@Nullable Harm shown, Violation... all) {
    BestExplanation best = new BestExplanation();
    if (shown != null) {
      best.shows(shown);
    }
    return best.of(List.of(all));
  }

  @Test
  void whatLastsExplainsMissingProgressBetterThanWhatIsOver() {
    Violation over = VOTE.until(Harm.DATA, 4);
    assertThat(of(Harm.PROGRESS, over, SILENCE)).containsExactly(SILENCE, over);
    assertThat(of(null, over, SILENCE)).containsExactly(SILENCE, over);
    assertThat(of(null, VOTE, SILENCE)).containsExactly(VOTE, SILENCE);
  }

  @Test
  void aWrongAnswerMayHaveAnOldCause() {
    Violation over = VOTE.until(Harm.DATA, 4);
    Violation later = found(6, Certainty.SURE, "S1 applies another command");
    assertThat(of(Harm.DATA, over, later, SILENCE)).containsExactly(over, later);
  }

  @Test
  void whatIsNotSavedDoesHarmOnlyInACrash() {
    assertThat(of(Harm.DATA, VOTE.until(Harm.DATA_IN_CRASH, Violation.STILL))).isEmpty();
  }

  @Test
  void whatIsOnlySlowExplainsNothingElse() {
    Violation slow = SILENCE.until(Harm.TIME, Violation.STILL);
    assertThat(of(null, slow)).isEmpty();
    assertThat(of(Harm.DATA, slow)).isEmpty();
    assertThat(of(Harm.MESSAGES, slow)).isEmpty();
    assertThat(of(Harm.TIME, slow)).containsExactly(slow);
  }

  @Test
  void aSuspicionSaysNothingWhereThreadsAreKnownToStandStill() {
    BestExplanation best = new BestExplanation();
    best.namesThreads();
    assertThat(best.of(List.of(VOTE, SILENCE))).containsExactly(VOTE);
  }

  @Test
  void aSuspicionThatIsAlsoInTheRunThatPassesSaysNothing() {
    BestExplanation best = new BestExplanation();
    best.needs(5);
    assertThat(best.of(List.of(VOTE, SILENCE))).containsExactly(VOTE, SILENCE);
    best.needs(6);
    assertThat(best.of(List.of(VOTE, SILENCE))).containsExactly(VOTE);
  }

  @Test
  void aSuspicionThatIsOverSaysNothing() {
    assertThat(of(null, SILENCE.until(Harm.PROGRESS, 6))).isEmpty();
  }
}
