package labkit.usercode;

/**
 * Standalone mode, in which the simulator runs a {@code @SimulatedTest} of an arbitrary project.
 *
 * <p>Lab runs are graded, so they must be identical on every machine. A standalone run gives up
 * that guarantee where it would break ordinary libraries. The mode is fixed when the JVM starts.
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

  /**
   * Whether the labs' test harness is on the class path. If not, a class named like one of the
   * kit's, such as {@code raft.Persister}, belongs to the user.
   */
  public static boolean hasLabHarness() {
    return HAS_HARNESS;
  }
}
