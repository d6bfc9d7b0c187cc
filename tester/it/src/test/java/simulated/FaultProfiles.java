package simulated;

import java.util.Set;
import java.util.TreeSet;
import labkit.cluster.LabTest;
import labkit.simulator.Fault;
import labkit.simulator.Simulation;
import org.junit.jupiter.api.Test;

/** Tests that note which faults their seed has drawn. */
public final class FaultProfiles {

  /** Of all runs. */
  public static final Set<Fault> SEEN = new TreeSet<>();

  private FaultProfiles() {}

  /** As the course's tests. */
  @LabTest
  public static final class Mild {
    @Test
    void TestMild() {
      SEEN.addAll(Simulation.faults());
    }
  }

  /** As torture. */
  @LabTest(faultProfile = LabTest.FaultProfile.TORTURE)
  public static final class Hard {
    @Test
    void TestHard() {
      SEEN.addAll(Simulation.faults());
    }
  }
}
