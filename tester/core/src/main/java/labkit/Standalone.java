package labkit;

/**
 * Standalone mode, in which the simulator runs a {@code @SimulatedTest} of an arbitrary project.
 *
 * <p>Lab runs are graded, so they must be identical on every machine. A standalone run has to
 * tolerate ordinary libraries instead. The mode is fixed when the JVM starts.
 */
public final class Standalone {

  /** The system property that turns the mode on. */
  public static final String PROPERTY = "simulator.standalone";

  private static final boolean IS_ON = Boolean.getBoolean(PROPERTY);

  private static final boolean HAS_HARNESS =
      !IS_ON || ClassLoader.getSystemResource("labkit/cluster/TestRun.class") != null;

  private Standalone() {}

  public static boolean isOn() {
    return IS_ON;
  }

  /** Whether the lab harness is present. If not, names like {@code raft.Persister} are free. */
  public static boolean hasHarness() {
    return HAS_HARNESS;
  }
}
