package labkit.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;
import labkit.script.ScriptFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which violations of a passed run lead to attacks. */
class TargetedFaultsTest {

  private static final Violation WRONG_VOTE = violation("UpToDateVotes", Certainty.SURE);
  private static final Violation SUSPICION = violation("SilentLeader", Certainty.SUSPECTED);

  private static Violation violation(String rule, Certainty certainty) {
    return new Violation(1, 1, certainty, rule, "S0 does it", "", List.of(0));
  }

  /** An attack crashes servers, which a solution need not survive until 3C. */
  @ParameterizedTest
  @ValueSource(strings = {"SavedFirst", "SavedTermAndVote"})
  void skipsAttacksBefore3CIfStateIsNotPersisted(String rule) {
    Violation unsaved = violation(rule, Certainty.SURE);
    List<Violation> both = List.of(unsaved, WRONG_VOTE);
    assertThat(TargetedFaults.attackableViolations(both, /* mustPersist= */ false)).isEmpty();
    assertThat(TargetedFaults.attackableViolations(both, /* mustPersist= */ true)).isEqualTo(both);
  }

  @Test
  void attacksAFalseClaimEvenIfStateIsNotPersisted() {
    Violation claim = violation("LogClaims", Certainty.SURE);
    List<Violation> both = List.of(violation("SavedFirst", Certainty.SURE), claim);

    assertThat(TargetedFaults.attackableViolations(both, /* mustPersist= */ false))
        .containsExactly(claim);
  }

  @ParameterizedTest
  @CsvSource({"TestTortureStarts3B, false", "TestScriptLateVote3C, true", "TestTortureVotes, true"})
  void aTestsPartDecidesWhetherStateMustBePersisted(String test, boolean mustPersist) {
    assertThat(Judge.requiresPersistence(task(test), Optional.empty())).isEqualTo(mustPersist);
  }

  @ParameterizedTest
  @CsvSource({", false", "3B, false", "3C, true"})
  void soDoesAScriptsPart(@Nullable String part, boolean mustPersist) {
    Optional<ScriptFile> script = Optional.of(new ScriptFile("votes-1", "", part));

    assertThat(Judge.requiresPersistence(task("votes-1"), script)).isEqualTo(mustPersist);
  }

  private static Task task(String test) {
    return new Task(1, test, 1, ReplayLine.NONE);
  }

  @Test
  void attacksOnlyCertainViolations() {
    assertThat(
            TargetedFaults.attackableViolations(
                List.of(WRONG_VOTE, SUSPICION), /* mustPersist= */ false))
        .containsExactly(WRONG_VOTE);
  }
}
