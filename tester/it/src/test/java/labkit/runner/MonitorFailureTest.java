package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.BrokenMonitors;
import labkit.monitors.GuardedMonitors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A monitor that throws fails no run, but leaves it undecided if the verdict depends on it. */
@Tag("long")
class MonitorFailureTest {

  @Test
  void onlyAddsANoteIfMonitorsOnlyExplain() {
    Child child = Child.start(BrokenMonitors.class);

    child.assertFails().contains("--- PASS: TestPasses", "--- FAIL: TestFails", "the real reason");
    assertThat(child.out()).contains("undecided: the search gave up", "--- UNDECIDED: TestGivesUp");
    assertThat(child.out().lines())
        .filteredOn(line -> line.startsWith("note: " + GuardedMonitors.NOTE_PREFIX))
        .hasSize(2);
  }

  @Test
  void leavesAPassUndecidedIfAViolationWouldFailIt() {
    Child.startSimulated(BrokenMonitors.class, "-monitors", "strict")
        .assertFails()
        .contains("--- UNDECIDED: TestPasses", "--- FAIL: TestFails", "the real reason");
  }

  @Test
  void aSweepCountsTheRunsThatCouldNotGetTargetedFaults() {
    Child.startSimulated(
            BrokenMonitors.class, "-monitors", "attack", "-seeds", "1-2", "-run", "TestPasses")
        .assertPasses()
        .contains("0 passed  2 undecided", "NullPointerException", "\nUNDECIDED\n")
        .doesNotContain("FAIL");
  }
}
