package labkit.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import labkit.cluster.CheckFailedError.Cause;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.RecordedEvent;
import labkit.execution.Failure;
import org.junit.jupiter.api.Test;

/** Distinguishing a CPU-bound solution from a blocked one. */
class CpuOverloadTest {

  private static final Event RETURNED = new Event.Returned(1, Event.Answer.DONE, "OK");
  private static final Event LAST = new Event.Failed("too long");

  @Test
  void countsOnlyTheTestsOwnCpuTime() {
    assertThat(CpuOverload.wasBusy(100, 80)).isTrue();
    assertThat(CpuOverload.wasBusy(100, 20)).isFalse();
  }

  @Test
  void distinguishesSlowTestFromHungTest() {
    RecordedEvent last = at(120, LAST);

    assertThat(CpuOverload.isTooSlow(Cause.OUT_OF_TIME, List.of(at(118, RETURNED), last))).isTrue();
    assertThat(CpuOverload.isTooSlow(Cause.OUT_OF_TIME, List.of(at(3, RETURNED), last))).isFalse();
    assertThat(CpuOverload.isTooSlow(Cause.OUT_OF_TIME, List.of())).isFalse();
  }

  @Test
  void onlySpeedChecksCountAsTooSlow() {
    assertThat(CpuOverload.isTooSlow(Cause.TOO_SLOW, List.of())).isTrue();
    assertThat(CpuOverload.isTooSlow(Cause.OTHER, List.of())).isFalse();
  }

  @Test
  void overloadMayExplainAMissedDeadlineButNoCrashDeadlockOrWrongData() {
    EventLog log = new EventLog(() -> 0);
    Failure check = Failure.of(Failure.Kind.FATAL, "a check failed");
    assertThat(CpuOverload.mayBeCausedByLoad(check, log)).isTrue();
    assertThat(CpuOverload.mayBeCausedByLoad(Failure.of(Failure.Kind.PANIC, ""), log)).isFalse();
    assertThat(CpuOverload.mayBeCausedByLoad(Failure.of(Failure.Kind.STANDSTILL, ""), log))
        .isFalse();

    log.diagnosis().ranker().setFailureHarm(Harm.DATA);
    assertThat(CpuOverload.mayBeCausedByLoad(check, log)).isFalse();
  }

  private static RecordedEvent at(long seconds, Event event) {
    return new RecordedEvent(seconds, Duration.ofSeconds(seconds).toNanos(), event, null);
  }
}
