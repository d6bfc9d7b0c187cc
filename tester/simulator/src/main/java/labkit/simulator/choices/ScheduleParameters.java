package labkit.simulator.choices;

import java.util.Locale;

/**
 * The parameters that a seed draws for its whole run. No single setting finds every bug: some need
 * fast messages, some slow ones, and some a stalled thread. A <em>step</em> is a thread's progress
 * from one preemption point to the next.
 *
 * <p>Consecutive seeds cover each parameter's range evenly rather than randomly, so that a few
 * seeds go a long way. The policies take turns, and each timing parameter comes from the fractional
 * part of the seed times its own irrational constant (a Weyl sequence, with the constants of
 * Roberts' R-sequence).
 *
 * @param policy how the next runnable thread is picked
 * @param messageNanos the typical message latency
 * @param stepsPerTimeSlice the mean number of steps between preemptions, once a thread has run for
 *     a while
 * @param stepsPerStall the mean number of steps between stalls, in which a preempted thread does
 *     not run for a while; infinite if there are none
 * @param longestStallNanos the cap on a stall; shorter stalls are more likely
 * @param faults a bit set of the {@link Fault}s that the seed selects, by ordinal
 */
public record ScheduleParameters(
    SchedulingPolicy policy,
    long messageNanos,
    double stepsPerTimeSlice,
    double stepsPerStall,
    long longestStallNanos,
    int faults) {

  public enum SchedulingPolicy {
    UNIFORM("random"),
    /**
     * A thread gets a new random priority each time it joins the run queue, and the highest runs
     * next (partial order sampling, Yuan et al., CAV 2018).
     */
    EVENT_PRIORITIES("POS"),
    /**
     * The thread with the highest priority runs, and priorities change occasionally (probabilistic
     * concurrency testing, Burckhardt et al., ASPLOS 2010).
     */
    THREAD_PRIORITIES("PCT"),
    /**
     * Threads are picked by weight. Selectively uniform random walk (Zhao et al., ASPLOS 2025)
     * weights each thread by its remaining work, which we do not know in advance, so the weights
     * are random.
     */
    WEIGHTS("SURW");

    private final String label;

    SchedulingPolicy(String label) {
      this.label = label;
    }
  }

  /** How harsh the parameters may get. */
  public enum FaultProfile {
    /** The conditions that the original MIT 6.5840 tests were designed for. */
    COURSE(3_000_000),
    /** Anything that a correct solution must tolerate. */
    TORTURE(10_000_000);

    private final double maxLatencyNanos;

    FaultProfile(double maxLatencyNanos) {
      this.maxLatencyNanos = maxLatencyNanos;
    }
  }

  private static final double MIN_LATENCY_NANOS = 100_000;

  private static final double MIN_SLICE_STEPS = 2;
  private static final double MAX_SLICE_STEPS = 200;

  /**
   * Stalls must not fail TestSpeed4B, which limits the time per key/value operation. This is that
   * limit, less a small margin. The <em>stall budget</em> is what remains after message latency.
   */
  private static final double OPERATION_LIMIT_NANOS = 28e6;

  private static final double MESSAGES_PER_OPERATION = 4.5;
  private static final double STEPS_PER_OPERATION = 400;
  private static final double MIN_STALL_NANOS_PER_STEP = 10_000;

  /** Each seed spends between this share and all of the stall budget. */
  private static final double MIN_STALL_BUDGET_SHARE = 0.5;

  /** The shortest stall, in message latencies. A stall matters only if messages arrive in it. */
  private static final double MIN_STALL_LATENCIES = 0.3;

  /** The range from which a seed draws its cap on stalls, in message latencies. */
  private static final double MIN_STALL_CAP_LATENCIES = 10;

  private static final double MAX_STALL_CAP_LATENCIES = 100;

  /** No stall is longer than this, which is a fifth of a Raft heartbeat interval. */
  private static final double MAX_STALL_CAP_NANOS = 20_000_000;

  private static final int FAULT_BITS = 16;
  private static final long FAULTS_SALT = 7;

  /** The independently sampled dimensions, with their irrational constants. */
  private enum Dimension {
    LATENCY(0.885653),
    TIME_SLICE(0.784382),
    HAS_STALLS(0.694690),
    STALL_RATE(0.615254),
    STALL_CAP(0.544902);

    /** The constant scaled to 2^64, and made odd. */
    private final long increment;

    Dimension(double constant) {
      increment = ((long) (constant * 0x1.0p62)) * 4 + 1;
    }

    double sample(long seed) {
      return HashRandom.toUnitInterval(seed * increment);
    }
  }

  public static ScheduleParameters of(long seed, FaultProfile profile) {
    double latency =
        HashRandom.logUniform(
            Dimension.LATENCY.sample(seed), MIN_LATENCY_NANOS, profile.maxLatencyNanos);
    double longestStall =
        latency
            * HashRandom.logUniform(
                Dimension.STALL_CAP.sample(seed), MIN_STALL_CAP_LATENCIES, MAX_STALL_CAP_LATENCIES);
    longestStall = Math.min(longestStall, MAX_STALL_CAP_NANOS);
    boolean hasStalls = Dimension.HAS_STALLS.sample(seed) < 0.5;
    double stepsPerStall =
        hasStalls
            ? meanStall(latency, longestStall) / meanStallNanosPerStep(seed, latency)
            : Double.POSITIVE_INFINITY;
    double stepsPerSlice =
        HashRandom.logUniform(Dimension.TIME_SLICE.sample(seed), MIN_SLICE_STEPS, MAX_SLICE_STEPS);
    SchedulingPolicy[] policies = SchedulingPolicy.values();
    return new ScheduleParameters(
        policies[Math.floorMod(seed, policies.length)],
        (long) latency,
        Math.min(stepsPerSlice, stepsPerStall),
        stepsPerStall,
        (long) longestStall,
        profile == FaultProfile.TORTURE
            ? HashRandom.below(HashRandom.mix(seed, FAULTS_SALT), 1 << FAULT_BITS)
            : 0);
  }

  /** The mean of the log-uniform distribution of stall lengths. */
  private static double meanStall(double latency, double longest) {
    double shortest = latency * MIN_STALL_LATENCIES;
    return (longest - shortest) / StrictMath.log(longest / shortest);
  }

  private static double meanStallNanosPerStep(long seed, double latency) {
    double budget =
        (OPERATION_LIMIT_NANOS - MESSAGES_PER_OPERATION * latency) / STEPS_PER_OPERATION;
    return Math.max(budget, MIN_STALL_NANOS_PER_STEP)
        * HashRandom.logUniform(Dimension.STALL_RATE.sample(seed), MIN_STALL_BUDGET_SHARE, 1);
  }

  /**
   * A thread's mean time slice starts at one step, so that short-lived threads get preempted too.
   * It grows by this factor with each slice, up to {@link #stepsPerTimeSlice}.
   */
  public double sliceGrowth() {
    return policy == SchedulingPolicy.EVENT_PRIORITIES ? 1.1 : 1.5;
  }

  public boolean injectsFault(Fault fault) {
    return (faults >> fault.ordinal() & 1) == 1;
  }

  /** Maps a uniform number in [0, 1) to the length of a stall. */
  public long stallNanos(double fraction) {
    double shortest = messageNanos * MIN_STALL_LATENCIES;
    return (long) HashRandom.logUniform(fraction, shortest, (double) longestStallNanos);
  }

  /** For example, {@code latency 2.0 ms, no stalls, preemption every 74 steps, policy POS}. */
  @Override
  public String toString() {
    String stalls =
        Double.isInfinite(stepsPerStall)
            ? "no stalls"
            : String.format(
                Locale.ROOT,
                "stalls up to %.1f ms every %.0f steps",
                longestStallNanos / 1e6,
                stepsPerStall);
    return String.format(
        Locale.ROOT,
        "latency %.1f ms, %s, preemption every %.0f steps, policy %s",
        messageNanos / 1e6,
        stalls,
        stepsPerTimeSlice,
        policy.label);
  }
}
