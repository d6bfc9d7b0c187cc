package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.execution.ScriptRunner;
import labkit.execution.ScriptRunner.LineRun;
import labkit.execution.ScriptRunner.ScriptRun;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs scripts on the reference solution through {@link ScriptRunner}, as the playground does. */
@Tag("long")
@Tag("simulated")
class ScriptRunsTest {

  private static final String FAILOVER =
      """
      elect S0
      submit S0 x
      wait 0.3
      crash S0
      elect S1
      expect S2 has applied x at 1
      """;

  private static ScriptRunner raft;

  @BeforeAll
  static void prepare() throws ClassNotFoundException {
    raft = new ScriptRunner("raft");
  }

  private static ScriptRun run(String text) throws ScriptException {
    return raft.run(new ScriptFile("a.play", text));
  }

  @Test
  void recordsTheTimeAndEventsOfEachLine() throws ScriptException {
    ScriptRun run = run(FAILOVER);
    assertThat(run.failure()).isEmpty();
    assertThat(run.lines().stream().map(LineRun::line)).containsExactly(1, 2, 3, 4, 5, 6);
    LineRun pause = run.lines().get(2);
    assertThat(pause.toNanos() - pause.fromNanos()).isBetween(300_000_000L, 301_000_000L);
    assertThat(eventsOf(run, pause)).anyMatch(Event.Applied.class::isInstance);
    assertThat(eventsOf(run, run.lines().get(3))).anyMatch(Event.Crashed.class::isInstance);
  }

  /** The class that runs scripts has a method raft(), which must not be mistaken for the test. */
  @Test
  void aScriptCanHaveAnyName() throws ScriptException {
    assertThat(raft.run(new ScriptFile("raft.play", FAILOVER)).lines()).hasSize(6);
  }

  private static List<Event> eventsOf(ScriptRun run, LineRun line) {
    return run.recording().log().entries().stream()
        .filter(entry -> entry.number() >= line.first() && entry.number() < line.end())
        .map(RecordedEvent::event)
        .toList();
  }

  @Test
  void aDelayedRequestArrivesLater() throws ScriptException {
    String votes =
        """
        delay RequestVote from S0 to S1 by 0.04
        delay RequestVote from S0 to S2 by 0.04
        campaign S0
        wait 0.02
        expect S0 does not lead
        """;
    assertThat(run(votes).failure()).isEmpty();
    assertThat(run(votes.replaceAll("delay.*", "")).failure()).isPresent();
  }

  @Test
  void aServerThatRestartsStaysOnItsSideOfThePartition() throws ScriptException {
    ScriptRun run = run("partition S0 | S1 S2\nrestart S1\n");
    assertThat(eventsOf(run, run.lines().getLast()))
        .filteredOn(Event.PartitionChanged.class::isInstance)
        .extracting(event -> ((Event.PartitionChanged) event).sides())
        .isNotEmpty()
        .noneMatch(sides -> sides.stream().anyMatch(side -> side.containsAll(List.of(0, 1))));
  }

  @Test
  void aFailureNamesTheLineAndWhatWasFound() throws ScriptException {
    ScriptRun run = run(FAILOVER + "expect S0 leads\nwait 1");
    assertThat(run.failure().orElseThrow().reason())
        .startsWith("a.play:7: expect S0 leads: ")
        .contains("S1", "term 2");
    assertThat(run.lines()).hasSize(7);
  }

  @Test
  void aChangedLineChangesNothingBeforeIt() throws ScriptException {
    List<RecordedEvent> before = run(FAILOVER).recording().log().entries();
    ScriptRun changed = run(FAILOVER.replace("elect S1", "elect S2"));
    long same = changed.lines().get(4).first();
    assertThat(same).isGreaterThan(50);
    assertThat(texts(changed.recording().log().entries(), same)).isEqualTo(texts(before, same));
  }

  private static List<String> texts(List<RecordedEvent> entries, long end) {
    return entries.stream()
        .filter(entry -> entry.number() < end)
        .map(entry -> entry.nanos() + " " + entry.event())
        .toList();
  }

  @Test
  void aConditionWithATimeoutEndsAsSoonAsItHolds() throws ScriptException {
    ScriptRun run = run("elect S0\nsubmit S0 x\nexpect S0 has applied x at 1 within 5");
    assertThat(run.failure()).isEmpty();
    LineRun condition = run.lines().getLast();
    assertThat(condition.toNanos() - condition.fromNanos()).isBetween(1L, 50_000_000L);
  }

  @Test
  void aMissedDeadlineFailsEvenIfUnreachableSituationsAreSkipped() throws ScriptException {
    ScriptRun run = run("skip if unreachable\nelect S0\nexpect S1 leads within 0.5");
    assertThat(run.failure().orElseThrow().reason())
        .startsWith("a.play:3: expect S1 leads within 0.5: ")
        .contains("S0", "term 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"await S1 leads within 1", "submit S1 x", "lose InstallSnapshot from S0 to S1"})
  void anUnreachableSituationFailsUnlessTheScriptAsksToSkip(String line) throws ScriptException {
    String script = "elect S0\ncrash S2\n" + line;
    assertThat(run(script).failure()).isPresent();

    ScriptRun skipped = run("skip if unreachable\n" + script);
    assertThat(skipped.failure()).isEmpty();
    assertThat(skipped.recording().log().details().skipReason().orElseThrow())
        .contains("a.play:4: " + line);
  }

  @Test
  void aHeldReplyArrivesOnlyWhenItIsDelivered() throws ScriptException {
    ScriptRun run =
        run(
            """
            partition S0 S1 | S2
            hold reply to RequestVote from S0 to S1
            campaign S0
            await held messages
            partition S0 | S1 | S2
            wait 0.1
            expect S0 does not lead
            deliver held messages
            expect S0 leads within 0.01
            """);
    assertThat(run.failure()).isEmpty();
  }

  @Test
  void aHeldCopyArrivesAgain() throws ScriptException {
    ScriptRun run =
        run(
            """
            elect S0
            hold copy of AppendEntries from S0 to S1
            await held messages
            deliver held messages
            wait 0.01
            """);
    assertThat(run.recording().log().entries())
        .filteredOn(entry -> entry.event() instanceof Event.Redelivered)
        .hasSize(1);
  }

  @Test
  void conditionsObservePersistenceAndCalls() throws ScriptException {
    String cutOff = "elect S0\npartition S0 S1 | S2\nsubmit S0 x\n";
    assertThat(run(cutOff + "await S1 has persisted x\nexpect S0 has called S1").failure())
        .isEmpty();
    assertThat(run(cutOff + "await S2 has persisted x within 1").failure()).isPresent();
    assertThat(run(cutOff + "expect S0 has persisted term").failure()).isPresent();
    assertThat(run(cutOff + "await S1 has called S0 within 1").failure()).isPresent();
  }

  @Test
  void aScriptThatRunsOutOfTimeNamesItsLine() throws ScriptException {
    ScriptRun run = run("crash S0 S1 S2\n" + "try await S0 leads within 50\n".repeat(3));
    assertThat(run.failure().orElseThrow().reason()).contains("120 seconds", "a.play:4:");
  }

  @Test
  void rejectsAnUnknownVerbOrLab() {
    assertThatThrownBy(() -> run("jump S0")).isInstanceOf(ScriptException.class);
    assertThatThrownBy(() -> new ScriptRunner("labrpc")).isInstanceOf(ClassNotFoundException.class);
  }
}
