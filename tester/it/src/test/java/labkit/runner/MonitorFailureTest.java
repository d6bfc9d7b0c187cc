package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.BrokenMonitors;
import labkit.monitors.GuardedMonitors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A monitor that throws adds a note to the output and changes no verdict. */
@Tag("long")
class MonitorFailureTest {

  @Test
  void onlyAddsANoteInRealTime() {
    assertOnlyNoted(Child.start(BrokenMonitors.class));
  }

  @Test
  void onlyAddsANoteInASimulation() {
    assertOnlyNoted(Child.startSimulated(BrokenMonitors.class, "-monitors", "strict"));
  }

  private static void assertOnlyNoted(Child child) {
    child.assertFails().contains("--- PASS: TestPasses", "--- FAIL: TestFails", "the real reason");
    assertThat(
            child
                .out()
                .lines()
                .filter(line -> line.startsWith("note: " + GuardedMonitors.NOTE_PREFIX)))
        .hasSize(2);
  }
}
