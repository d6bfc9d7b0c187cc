package labkit.runner.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import labkit.cluster.CheckFailedError.Cause;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.RecordedEvent;
import labkit.runner.execution.Failure;
import org.junit.jupiter.api.Test;

/** Code that computes for too long is told from code that waits, which a simulation shows. */
class BusyProcessorsTest {

  private static final Event RETURNED = new Event.Returned(1, Event.Answer.DONE, "OK");
  private static final Event LAST = new Event.Failed("too long");

  @Test
  void aProcessorWasBusyWithTheTestOrAllWithOtherPrograms() {
    assertThat(BusyProcessors.wereBusy(100, 80, 0.1)).isTrue();
    assertThat(BusyProcessors.wereBusy(100, 20, 0.95)).isTrue();
    assertThat(BusyProcessors.wereBusy(100, 20, 0.4)).isFalse();
  }

  @Test
  void aTestThatGoesOnUntilItsTimeIsUpIsSlowAndOneThatHangsIsNot() {
    RecordedEvent last = at(120, LAST);

    assertThat(BusyProcessors.isTooSlow(Cause.OUT_OF_TIME, List.of(at(118, RETURNED), last)))
        .isTrue();
    assertThat(BusyProcessors.isTooSlow(Cause.OUT_OF_TIME, List.of(at(3, RETURNED), last)))
        .isFalse();
    assertThat(BusyProcessors.isTooSlow(Cause.OUT_OF_TIME, List.of())).isFalse();
  }

  @Test
  void onlyChecksOfSpeedAreAboutSpeed() {
    assertThat(BusyProcessors.isTooSlow(Cause.TOO_SLOW, List.of())).isTrue();
    assertThat(BusyProcessors.isTooSlow(Cause.OTHER, List.of())).isFalse();
  }

  @Test
  void overloadMayExplainAMissedDeadlineButNoCrashDeadlockOrWrongData() {
    EventLog log = new EventLog(() -> 0);
    Failure check = Failure.of(Failure.Kind.FATAL, "a check failed");
    assertThat(BusyProcessors.mayBeTiming(check, log)).isTrue();
    assertThat(BusyProcessors.mayBeTiming(Failure.of(Failure.Kind.PANIC, ""), log)).isFalse();
    assertThat(BusyProcessors.mayBeTiming(Failure.of(Failure.Kind.STANDSTILL, ""), log)).isFalse();

    log.shows(Harm.DATA);
    assertThat(BusyProcessors.mayBeTiming(check, log)).isFalse();
  }

  private static RecordedEvent at(long seconds, Event event) {
    return new RecordedEvent(seconds, Duration.ofSeconds(seconds).toNanos(), event, null);
  }
}
