package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import labkit.cluster.RunSettings;
import labkit.cluster.SimulatedTest;
import labkit.events.EventLog;
import labkit.events.RecordedRun;
import labkit.events.Traces;
import labkit.monitors.MonitorRunner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** That a run is watched must not change it: else a failure of a sweep could not be replayed. */
@Tag("simulated")
class EventsTest {

  private static final int SEEDS = 3;

  @ParameterizedTest
  @CsvSource({
    "raft.RaftTest, TestPersist13C",
    "raft.RaftTest, TestSnapshotInstallUnreliable3D",
    "rsm.RsmTest, TestRestartSubmit4A",
    "kvraft.KvRaftTest, TestSnapshotUnreliableRecover4C",
  })
  @Tag("long")
  void aRunIsTheSameWhetherItsEventsAreKeptOrNot(String tests, String test) {
    Simulation.prepare(tests, SimulatedTest.class.getName());
    EventLog.watchWith(() -> new MonitorRunner(MonitorRunner.Pace.STEADY));

    for (int seed = 5; seed < 5 + SEEDS; seed++) {
      assertLookingChangesNothing(tests, test, seed, Set.of());
      assertLookingChangesNothing(tests, test, seed, EnumSet.allOf(Fault.class));
    }
  }

  private static void assertLookingChangesNothing(
      String tests, String test, int seed, Set<Fault> faults) {
    Simulation.Outcome watched = run(tests, test, seed, faults, Traces.KEPT);
    int events = RecordedRun.latest().orElseThrow().log().entries().size();
    Simulation.Outcome unwatched = run(tests, test, seed, faults, Traces.NONE);

    if (faults.isEmpty()) {
      assertThat(watched.failure()).isNull();
    } // else the course's test may ask for more than can be had, and fails both times
    assertThat(events).isGreaterThan(100);
    assertThat(RecordedRun.latest().orElseThrow().log().entries()).isEmpty();
    assertThat(unwatched.hash())
        .as("%s, seed %d, %s", test, seed, faults)
        .isEqualTo(watched.hash());
    assertThat(unwatched.switches()).isEqualTo(watched.switches());
  }

  private static Simulation.Outcome run(
      String tests, String test, int seed, Set<Fault> faults, Traces traces) {
    RunSettings settings = new RunSettings(seed, Set.of(), traces);
    return Simulation.run(
        seed, new SimulationOptions(faults), () -> SimulatedTest.run(tests, test, settings));
  }
}
