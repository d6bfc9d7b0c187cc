package labkit.cluster.environment;

import static org.apiguardian.api.API.Status.MAINTAINED;

import labkit.simulator.Simulation;
import org.apiguardian.api.API;

/**
 * A period during which the simulator injects no pauses, slow writes or one-way partitions.
 *
 * <p>The labs' deadlines apply only to a majority that is up and can communicate. Injected faults
 * can spoil any number of elections in a row, so a test may fail a solution for missing a deadline
 * only during a calm period. Clock skew and duplicate requests continue, because they do not
 * prevent progress. Real-time runs have no injected faults, so there this class does nothing.
 */
@API(status = MAINTAINED)
public final class CalmPeriod implements AutoCloseable {

  private final Runnable resumeFaults;

  private CalmPeriod(Runnable resumeFaults) {
    this.resumeFaults = resumeFaults;
  }

  /** Starts a calm period, which may overlap others. Faults in progress end within a second. */
  public static CalmPeriod begin() {
    return new CalmPeriod(Simulation.isRunning() ? Simulation.suspendFaults() : () -> {});
  }

  @Override
  public void close() {
    resumeFaults.run();
  }
}
