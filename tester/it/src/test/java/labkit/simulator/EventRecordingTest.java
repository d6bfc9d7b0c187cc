package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import labkit.Sampled;
import labkit.cluster.RunSettings;
import labkit.cluster.internal.SimulatedTest;
import labkit.events.EventHooks;
import labkit.events.RecordedRun;
import labkit.events.TraceLevel;
import labkit.execution.RunMonitors;
import labkit.monitors.Pace;
import labkit.simulator.choices.Fault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Recording events must not change a run, or a sweep's failures could not be replayed. */
@Tag("simulated")
@Tag("long")
class EventRecordingTest {

  @ParameterizedTest
  @MethodSource("runs")
  @Sampled("(Persist1|Recover4C).*seed=5")
  void recordingDoesNotChangeARun(String testClass, String test, int seed) {
    Simulation.prepare(testClass, SimulatedTest.class.getName());
    EventHooks.setListenerFactory(level -> RunMonitors.create(level, Pace.STEADY, _ -> {}));

    assertRecordingChangesNothing(testClass, test, seed, Set.of());
    assertRecordingChangesNothing(testClass, test, seed, EnumSet.allOf(Fault.class));
  }

  static Stream<Arguments> runs() {
    return Stream.of(
            List.of("raft.RaftTest", "TestPersist13C"),
            List.of("raft.RaftTest", "TestSnapshotInstallUnreliable3D"),
            List.of("rsm.RsmTest", "TestRestartSubmit4A"),
            List.of("kvraft.KvRaftTest", "TestSnapshotUnreliableRecover4C"))
        .flatMap(test ->
            Stream.of(5, 6, 7).map(seed -> Arguments.of(test.getFirst(), test.getLast(), seed)));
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
