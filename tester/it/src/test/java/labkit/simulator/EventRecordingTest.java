package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import labkit.Sampled;
import labkit.advice.Pace;
import labkit.cluster.RunSettings;
import labkit.cluster.internal.SimulatedTest;
import labkit.events.EventHooks;
import labkit.events.RecordedRun;
import labkit.events.TraceLevel;
import labkit.runner.execution.RunMonitors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recording events must not change a run, or a sweep's failures could not be replayed. */
@Tag("simulated")
@Tag("long")
class EventRecordingTest {

  private static final int SEEDS = 3;

  @ParameterizedTest
  @CsvSource({
    "raft.RaftTest, TestPersist13C",
    "raft.RaftTest, TestSnapshotInstallUnreliable3D",
    "rsm.RsmTest, TestRestartSubmit4A",
    "kvraft.KvRaftTest, TestSnapshotUnreliableRecover4C",
  })
  @Sampled("Persist1|Recover4C")
  void recordingDoesNotChangeARun(String testClass, String test) {
    Simulation.prepare(testClass, SimulatedTest.class.getName());
    EventHooks.setListenerFactory(
        (level, rules) -> RunMonitors.create(level, rules, Pace.STEADY, _ -> {}));

    for (int seed = 5; seed < 5 + SEEDS; seed++) {
      assertRecordingChangesNothing(testClass, test, seed, Set.of());
      assertRecordingChangesNothing(testClass, test, seed, EnumSet.allOf(Fault.class));
    }
  }

  private static void assertRecordingChangesNothing(
      String testClass, String test, int seed, Set<Fault> faults) {
    Simulation.Outcome recorded = run(testClass, test, seed, faults, TraceLevel.FULL);
    int events = RecordedRun.latest().orElseThrow().log().entries().size();
    Simulation.Outcome unrecorded = run(testClass, test, seed, faults, TraceLevel.NONE);

    if (faults.isEmpty()) {
      assertThat(recorded.failure()).isNull();
    } // with extra faults, a course test may legitimately fail, but it must do so both times
    assertThat(events).isGreaterThan(100);
    assertThat(RecordedRun.latest().orElseThrow().log().entries()).isEmpty();
    assertThat(unrecorded.hash())
        .as("%s, seed %d, %s", test, seed, faults)
        .isEqualTo(recorded.hash());
    assertThat(unrecorded.switches()).isEqualTo(recorded.switches());
  }

  private static Simulation.Outcome run(
      String testClass, String test, int seed, Set<Fault> faults, TraceLevel traces) {
    RunSettings settings = new RunSettings(seed, Set.of(), traces);
    return Simulation.run(
        seed, new SimulationOptions(faults), () -> SimulatedTest.run(testClass, test, settings));
  }
}
