package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Custom labs that were written for an earlier release may still use these names. */
@SuppressWarnings("deprecation")
class EarlierNamesTest {

  private final EventLog log = new EventLog(() -> 0);

  @Test
  void laneIsTheEventsServer() {
    assertThat(new Event.Crashed(2).lane()).contains(2);
    assertThat(new Event.Failed("timeout").lane()).isEmpty();
  }

  @Test
  void bytesIsThePayloadSize() {
    assertThat(new Event.Annotated(0, "four").bytes()).isEqualTo(4);
  }

  @Test
  void showsSetsTheFailuresHarm() {
    log.shows(Harm.TIME);
    assertThat(log.diagnosis().ranker().failureDemonstrates(Harm.TIME)).isTrue();
  }

  @Test
  void holdNoCommandsKeepsOnlyTheirText() {
    log.holdNoCommands();
    assertThat(log.retainsCommands()).isFalse();
  }

  @Test
  void cutTruncates() {
    assertThat(OperationText.cut("x".repeat(100))).hasSize(40).endsWith("...");
  }
}
