package labkit.engine;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import labkit.CpuTime;

/**
 * Tells whether this machine has kept up with real time since the watch was created. It measures
 * the command's own process, which a solution cannot stop.
 */
public final class MachineWatch {

  private static final Duration PROBE_TIME = Duration.ofMillis(500);

  /** Low enough for the smallest container of a hosted autograder. */
  private static final double MIN_SHARE_OF_CORE = 0.15;

  private final Machine machine;
  private final Duration stalledBefore;

  public MachineWatch(Machine machine) {
    this.machine = machine;
    stalledBefore = machine.stalledTime();
  }

  /** What is wrong with the machine, if anything. Stalls may add up to the given tolerance. */
  public Optional<String> findProblem(Duration tolerance) {
    Duration stalled = machine.stalledTime().minus(stalledBefore);
    if (stalled.compareTo(tolerance) > 0) {
      return Optional.of(
          "the machine stalled for %s s"
              .formatted(
                  BigDecimal.valueOf(Math.round(stalled.toMillis() / 100.0), 1)
                      .stripTrailingZeros()
                      .toPlainString()));
    }
    return machine.measureShareOfCore() < MIN_SHARE_OF_CORE
        ? Optional.of("the machine is overloaded")
        : Optional.empty();
  }

  /** A thread that mostly sleeps is woken on time even under load, so this one has to spin. */
  static double measureShareOfCore() {
    long cpuBefore = CpuTime.nanos();
    long start = System.nanoTime();
    while (System.nanoTime() - start < PROBE_TIME.toNanos()) {
      Thread.onSpinWait();
    }
    return (double) (CpuTime.nanos() - cpuBefore) / (System.nanoTime() - start);
  }
}
