package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.BrokenGuarantees;
import fixtures.BrokenMonitors;
import labkit.monitors.GuardedMonitors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A monitor that throws fails no run, but leaves it undecided if the verdict depends on it. */
@Tag("long")
class MonitorFailureTest {

  @Test
  void onlyAddsANoteIfMonitorsOnlyExplain() {
    Printed printed = Printed.run(BrokenMonitors.class);

    printed
        .assertFails()
        .contains("--- PASS: TestPasses", "--- FAIL: TestFails", "the real reason");
    assertThat(printed.out())
        .contains("undecided: the search gave up", "--- UNDECIDED: TestGivesUp");
    assertThat(printed.out().lines())
        .filteredOn(line -> line.startsWith("note: " + GuardedMonitors.NOTE_PREFIX))
        .hasSize(2);
  }

  @Test
  void leavesAPassUndecidedIfAViolationWouldFailIt() {
    Printed.simulate(BrokenMonitors.class, "-monitors", "strict")
        .assertFails()
        .contains("--- UNDECIDED: TestPasses", "--- FAIL: TestFails", "the real reason");
  }

  @Test
  void aSweepCountsTheRunsThatCouldNotGetTargetedFaults() {
    Printed.simulate(
            BrokenMonitors.class, "-monitors", "attack", "-seeds", "1-2", "-run", "TestPasses")
        .assertExitsWith(3)
        .contains("0 passed  2 undecided", "NullPointerException", "\nUNDECIDED\n")
        .doesNotContain("FAIL");
  }

  @Test
  void aCrashInTheChecksOfRaftsGuaranteesFailsNoRunAndHidesNoViolation() {
    Printed.simulate(BrokenGuarantees.class)
        .assertFails()
        .contains("--- UNDECIDED: TestTortureCrashes", "IndexOutOfBoundsException")
        .contains("--- FAIL: TestTortureViolatesFirst", "but S0 had applied");
  }
}
