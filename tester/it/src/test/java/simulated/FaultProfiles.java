package simulated;

import java.util.Set;
import java.util.TreeSet;
import labkit.cluster.LabTest;
import labkit.simulator.Simulation;
import labkit.simulator.choices.Fault;
import org.junit.jupiter.api.Test;

/** Tests that record which faults their seed enables. */
public final class FaultProfiles {

  /** The faults of the current run. */
  public static final Set<Fault> SEEN = new TreeSet<>();

  private FaultProfiles() {}

  /** Has the same profile as the course's tests. */
  @LabTest
  public static final class Mild {
    @Test
    void TestMild() {
      SEEN.addAll(Simulation.faults());
    }
  }

  /** Has the same profile as the torture tests. */
  @LabTest(faultProfile = LabTest.FaultProfile.TORTURE)
  public static final class Hard {
    @Test
    void TestHard() {
      SEEN.addAll(Simulation.faults());
    }
  }
}
