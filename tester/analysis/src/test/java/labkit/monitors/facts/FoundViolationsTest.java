package labkit.monitors.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.events.Harm;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FoundViolationsTest {

  private static final long SECOND = 1_000_000_000;

  private static final class Rule extends Monitor {}

  private final ClusterFacts facts = new ClusterFacts();
  private final Rule rule = new Rule();

  @BeforeEach
  void startServers() {
    rule.facts = facts;
    for (int server = 0; server < 3; server++) {
      facts.starts(server);
    }
  }

  private Evidence about(int server) {
    return Monitor.about(facts.peer(server), ViolationKind.NO_ELECTION);
  }

  private Violation only() {
    assertThat(facts.violations()).hasSize(1);
    return facts.violations().getFirst();
  }

  @Test
  void aSuspicionIsOverWhenItsServerHasAppliedWhatTheOthersHave() {
    facts.peer(0).reaches(7);
    facts.happens(SECOND);
    rule.suspicious(about(1));
    facts.peer(1).reaches(7);
    assertThat(only().isOver()).as("nothing new was applied").isFalse();
    facts.peer(0).reaches(8);
    facts.happens(2 * SECOND);
    assertThat(only().isOver()).as("S1 lacks entry 8").isFalse();
    facts.peer(1).reaches(8);
    facts.happens(3 * SECOND);
    assertThat(only().untilNanos()).isEqualTo(3 * SECOND);
  }

  @Test
  void aMonitorSaysHowLongItLasts() {
    AtomicBoolean isSo = new AtomicBoolean(true);
    facts.happens(SECOND);
    rule.wrong(about(1).lastsWhile(isSo::get));
    facts.happens(2 * SECOND);
    assertThat(only().isOver()).isFalse();
    isSo.set(false);
    facts.happens(3 * SECOND);
    assertThat(only().untilNanos()).isEqualTo(3 * SECOND);
  }

  @Test
  void whatIsNotSavedDoesHarmIfTheServerCrashesBeforeItsNextSave() {
    AtomicBoolean isUnsaved = new AtomicBoolean(true);
    rule.wrong(about(1).harms(Harm.DATA_IN_CRASH).lastsWhile(isUnsaved::get));
    crashAndStart(2);
    assertThat(only().harm()).as("of another server").isEqualTo(Harm.DATA_IN_CRASH);
    crashAndStart(1);
    assertThat(only().harm()).isEqualTo(Harm.DATA_OVER_RESTART);

    rule.wrong(about(2).harms(Harm.DATA_IN_CRASH).lastsWhile(isUnsaved::get));
    isUnsaved.set(false);
    crashAndStart(2);
    assertThat(facts.violations().getLast().harm()).isEqualTo(Harm.DATA_IN_CRASH);
  }

  private void crashAndStart(int server) {
    facts.stops(server);
    facts.starts(server);
  }

  @Test
  void keepsTheFirstOfEachRuleAndTheLatest() {
    for (int i = 1; i <= 5; i++) {
      facts.happens(i * SECOND);
      rule.wrong(about(i));
    }
    assertThat(facts.violations())
        .extracting(violation -> violation.servers().getFirst())
        .isEqualTo(List.of(1, 2, 5));
  }
}
