package labkit.explain.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import labkit.events.Caller;
import labkit.events.FieldChange;
import org.junit.jupiter.api.Test;

/** The limits on a field history, which a real run takes many seconds to reach. */
class RecordingLimitsTest {

  @Test
  void aBusyFieldDoesNotCrowdOutAQuietOne() {
    String large = "x".repeat(1 << 20);
    RetainedChanges changes = new RetainedChanges();
    changes.add(change(1, "text", "rare"));
    for (int number = 2; number <= 40; number++) {
      changes.add(change(number, "count", large));
    }

    assertThat(changes.inOrder()).extracting(FieldChange::number).startsWith(1, 26).endsWith(40);
    assertThat(changes.note().orElseThrow()).endsWith(" 24 oldest changes to Sample.count");
  }

  @Test
  void aMillionChangesExceedTheBudget() {
    Budget budget = new Budget();

    assertThatThrownBy(() -> budget.spend(1_000_000L * Budget.PER_CHANGE))
        .isInstanceOf(Budget.ExceededException.class);
  }

  private static FieldChange change(int number, String field, String value) {
    return new FieldChange(
        FieldChange.Kind.ASSIGNMENT,
        number,
        /* afterEvent= */ 0,
        /* nanos= */ 0,
        Caller.server(0),
        new FieldChange.Variable("Sample", 1, field),
        /* difference= */ "",
        value,
        /* stack= */ "",
        /* rpc= */ "");
  }
}
