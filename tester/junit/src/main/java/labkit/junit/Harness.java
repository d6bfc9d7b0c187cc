package labkit.junit;

import java.time.Duration;
import java.util.List;
import labkit.simulator.Simulation.Body;
import labkit.simulator.SimulationOptions;

/** Supervises a run (one test with one seed) inside the simulation, and describes its failure. */
interface Harness {

  default SimulationOptions options() {
    return SimulationOptions.DEFAULT;
  }

  /**
   * Wraps a test so that it also fails on an uncaught exception, a data race or a timeout.
   *
   * @param isDetailed whether to record the details that {@link #describe} needs
   */
  Body supervised(Body test, long seed, Duration timeLimit, boolean isDetailed);

  /** Returns the same string for failures that are most likely the same bug. */
  String groupingKey(Throwable failure);

  /** Describes the latest run, which failed. The first line states the failure. */
  List<String> describe(Throwable failure, String replayCommand);
}
