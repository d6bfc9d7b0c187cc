package labkit.cluster.internal;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.cluster.environment.DataRaces;
import labkit.cluster.environment.InFlightRpcs;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.TestOutput;
import labkit.simulator.SimulatedHost;
import labkit.simulator.Simulation;
import org.jspecify.annotations.Nullable;

/** The services that differ between a run in real time and a simulated one. Thread-safe. */
public final class RunMode {

  final boolean isSimulated = Simulation.isRunning();
  private final long startNanos = isSimulated ? 0 : System.nanoTime();

  /** The RPCs in flight. Empty in a simulation, which tracks them itself. */
  public final Optional<InFlightRpcs> inFlightRpcs =
      isSimulated ? Optional.empty() : Optional.of(new InFlightRpcs());

  /** What keeps the simulation from making progress. A failed check's message names it. */
  private volatile Optional<Event.Warned> blamed = Optional.empty();

  RunMode() {}

  /** Nanoseconds since the test began, unaffected by any simulated server's clock skew. */
  long nanosSinceStart() {
    return isSimulated ? Simulation.nanosSinceStart() : System.nanoTime() - startNanos;
  }

  /** In a simulation, ignores {@code seed} and draws from the run's own seed. */
  public Random random(long seed) {
    return isSimulated ? Simulation.perThreadRandom() : new Random(seed);
  }

  /**
   * Each get() on the result pauses the calling thread's server, and returns an action that resumes
   * it. In real time, both do nothing.
   */
  public Supplier<Runnable> serverPauser() {
    return isSimulated ? SimulatedHost::suspendCurrentHost : () -> () -> {};
  }

  /** Shields the code, and any threads that it starts, from a crash of the calling server. */
  public <T extends @Nullable Object> T callShieldedFromCrash(Supplier<T> code) {
    return isSimulated ? SimulatedHost.runOffHost(code) : code.get();
  }

  /**
   * Marks all further output as explaining a failure. In a simulation, that output is dropped if a
   * rerun with fewer faults shows the same failure.
   */
  void beginFailureOutput() {
    if (isSimulated) {
      TestOutput.beginExplanation();
    }
  }

  /** Describes why a simulation is stuck, if it is, and marks that as the failure's cause. */
  Optional<String> blameDeadlockIfAny(EventLog events) {
    blamed = isSimulated ? Simulation.noProgressCause() : Optional.empty();
    blamed.ifPresent(_ -> events.diagnosis().ranker().markBlockedThreadsKnown());
    return blamed.map(why -> why.summary().text());
  }

  Optional<Event.Warned> blamed() {
    return blamed;
  }

  /** A deadlock's warning lists its cycle, and the other blocked threads only follow from that. */
  boolean isDeadlockBlamed() {
    return blamed.filter(it -> it.kind() == Event.Warning.DEADLOCK).isPresent();
  }

  /** The simulator's warnings about deadlocks, busy loops and races, whatever the verdict is. */
  List<Event.Warned> warnings() {
    return isSimulated
        ? Stream.concat(Simulation.warnings().stream(), DataRaces.warnings().stream()).toList()
        : List.of();
  }
}
