package labkit.monitors.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ViolationLogTest {

  private static final long SECOND = 1_000_000_000;

  private static final class Rule extends Monitor {}

  private final ClusterFacts facts = new ClusterFacts();
  private final Rule rule = new Rule();

  @BeforeEach
  void startServers() {
    rule.facts = facts;
    advanceTo(0);
    List.of(0, 1, 2).forEach(facts::onServerStarted);
  }

  private void advanceTo(long nanos) {
    facts.advance(new RecordedEvent(0, nanos, new Event.Annotated(0, ""), null));
  }

  private Evidence about(int server) {
    return Monitor.evidenceAbout(facts.server(server), ViolationKind.NO_ELECTION);
  }

  private Violation only() {
    assertThat(facts.violations()).hasSize(1);
    return facts.violations().getFirst();
  }

  @Test
  void endsSuspicionWhenItsServerCatchesUp() {
    facts.server(0).advanceLastApplied(7);
    advanceTo(SECOND);
    rule.reportSuspicion(about(1));
    facts.server(1).advanceLastApplied(7);
    assertThat(only().isOver()).as("nothing new was applied").isFalse();
    facts.server(0).advanceLastApplied(8);
    advanceTo(2 * SECOND);
    assertThat(only().isOver()).as("S1 lacks entry 8").isFalse();
    facts.server(1).advanceLastApplied(8);
    advanceTo(3 * SECOND);
    assertThat(only().untilNanos()).isEqualTo(3 * SECOND);
  }

  @Test
  void endsViolationWhenItsConditionTurnsFalse() {
    AtomicBoolean isOngoing = new AtomicBoolean(true);
    advanceTo(SECOND);
    rule.reportViolation(about(1).lastsWhile(isOngoing::get));
    advanceTo(2 * SECOND);
    assertThat(only().isOver()).isFalse();
    isOngoing.set(false);
    advanceTo(3 * SECOND);
    assertThat(only().untilNanos()).isEqualTo(3 * SECOND);
  }

  @Test
  void unpersistedStateIsHarmfulOnlyAfterACrash() {
    AtomicBoolean isUnsaved = new AtomicBoolean(true);
    rule.reportViolation(about(1).harms(Harm.DATA_IN_CRASH).lastsWhile(isUnsaved::get));
    crashAndStart(2);
    assertThat(only().harm()).as("of another server").isEqualTo(Harm.DATA_IN_CRASH);
    crashAndStart(1);
    assertThat(only().harm()).isEqualTo(Harm.DATA_OVER_RESTART);

    rule.reportViolation(about(2).harms(Harm.DATA_IN_CRASH).lastsWhile(isUnsaved::get));
    isUnsaved.set(false);
    crashAndStart(2);
    assertThat(facts.violations().getLast().harm()).isEqualTo(Harm.DATA_IN_CRASH);
  }

  @Test
  void aForgottenVoteIsHarmfulOnlyIfTheServerReturnsToItsTerm() {
    ServerFacts server = facts.server(1);
    server.onOpenTerm(6);
    rule.reportViolation(about(1).risksForgetting(server, 6).lastsWhile(() -> true));
    crashAndStart(1);
    server.onOpenTerm(7);
    assertThat(only().harm()).isEqualTo(Harm.DATA_IN_CRASH);

    crashAndStart(1);
    server.onOpenTerm(6);
    assertThat(only().harm()).isEqualTo(Harm.DATA_OVER_RESTART);
  }

  private void crashAndStart(int server) {
    facts.onServerStopped(server);
    facts.onServerStarted(server);
  }

  @Test
  void keepsEachRulesEarliestAndLatestViolations() {
    for (int i = 1; i <= 5; i++) {
      advanceTo(i * SECOND);
      rule.reportViolation(about(i));
    }
    assertThat(facts.violations())
        .extracting(violation -> violation.servers().getFirst())
        .isEqualTo(List.of(1, 2, 5));
  }
}
