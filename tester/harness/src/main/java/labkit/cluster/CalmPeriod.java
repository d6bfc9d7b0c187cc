package labkit.cluster;

import labkit.simulator.Simulation;

/**
 * A period in which the simulator injects no pauses, slow writes or one-way cuts.
 *
 * <p>The labs' deadlines hold for a majority that is up and can communicate. Injected faults can
 * spoil any number of elections in a row, so a test may fail a solution for being late only in such
 * a period. Clock skew and duplicated requests continue, because they do not prevent progress. In
 * real time nothing is injected, and this class does nothing.
 */
public final class CalmPeriod implements AutoCloseable {

  private final Runnable resumeFaults;

  private CalmPeriod(Runnable resumeFaults) {
    this.resumeFaults = resumeFaults;
  }

  /** Begins a period, which may overlap with others. Faults in progress end within a second. */
  public static CalmPeriod begin() {
    return new CalmPeriod(Simulation.isRunning() ? Simulation.suspendFaults() : () -> {});
  }

  @Override
  public void close() {
    resumeFaults.run();
  }
}
