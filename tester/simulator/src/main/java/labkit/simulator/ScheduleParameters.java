package labkit.simulator;

import java.util.Locale;

/**
 * The conditions of one run, drawn by its seed. No single ones find all mistakes: some show only
 * with fast messages, some with slow ones, some when a thread stalls. A step of a thread ends where
 * others may run.
 *
 * <p>Consecutive seeds are spread evenly over each condition, not at random, so that few seeds
 * cover much: condition n of seed s is the fractional part of s times an irrational number that
 * belongs to n (Weyl sequences, with the numbers of Roberts' R-sequence).
 *
 * @param policy how the next thread is chosen among the runnable ones
 * @param messageNanos the typical latency of a message
 * @param stepsPerTurn the mean number of steps until a thread is preempted
 * @param stepsPerStall the mean number of steps until a thread stalls for a while
 * @param longestStallNanos the longest stall; shorter ones are likelier
 * @param faults a bit for each fault that the course's tests do not have, set if it happens
 */
public record ScheduleParameters(
    SchedulingPolicy policy,
    long messageNanos,
    double stepsPerTurn,
    double stepsPerStall,
    long longestStallNanos,
    int faults) {

  /** How the next thread is chosen among the runnable ones. */
  public enum SchedulingPolicy {
    /** All are equally likely. */
    EVEN("random"),
    /**
     * The one whose next event has the highest priority, which is drawn for each event (partial
     * order sampling, Yuan et al., CAV 2018).
     */
    EVENTS("POS"),
    /**
     * The thread with the highest priority, which changes now and then (probabilistic concurrency
     * testing, Burckhardt et al., ASPLOS 2010).
     */
    PRIORITIES("PCT"),
    /**
     * Some much more often than others. A uniform random walk (SURW, Zhao et al., ASPLOS 2025)
     * weighs each thread by how much it still has to do; that is unknown before the run, so the
     * weights are drawn.
     */
    WEIGHTS("SURW");

    private final String label;

    SchedulingPolicy(String label) {
      this.label = label;
    }
  }

  /** How bad the conditions may become. */
  public enum FaultProfile {
    /** As bad as the course's tests are made for. */
    COURSE(3_000_000),
    /** As bad as a solution must tolerate. */
    TORTURE(10_000_000);

    private final double slowestMessageNanos;

    FaultProfile(double slowestMessageNanos) {
      this.slowestMessageNanos = slowestMessageNanos;
    }
  }

  private static final double FASTEST_MESSAGE_NANOS = 100_000;

  private static final double FEWEST_STEPS = 2;
  private static final double MAX_STEPS = 200;

  /**
   * The time that an operation of TestSpeed4B may take, with a small reserve, and what it consists
   * of: messages in sequence, and steps of threads that may stall.
   */
  private static final double OPERATION_NANOS = 28e6;

  private static final double MESSAGES_OF_OPERATION = 4.5;
  private static final double STEPS_OF_OPERATION = 400;
  private static final double LEAST_STALLED_NANOS = 10_000;

  /** In some seeds threads stall for only a part of the time that an operation allows. */
  private static final double LEAST_STALLED_SHARE = 0.5;

  /** Stalls are measured in latencies: they matter only if messages arrive meanwhile. */
  private static final double SHORTEST_STALL_MESSAGES = 0.3;

  private static final double LEAST_LONGEST_STALL_MESSAGES = 10;
  private static final double MAX_LONGEST_STALL_MESSAGES = 100;

  /** A fifth of a heartbeat. */
  private static final double MAX_LONGEST_STALL_NANOS = 20_000_000;

  /** One bit for each fault. */
  private static final int MAX_FAULTS = 16;

  private static final long FAULTS = 7;

  /** The conditions that are drawn. */
  private enum Condition {
    MESSAGES(0.885653),
    TURNS(0.784382),
    HAS_STALLS(0.694690),
    STALLS(0.615254),
    LENGTH(0.544902);

    /** Its share of 2^64, odd. */
    private final long step;

    Condition(double step) {
      this.step = ((long) (step * 0x1.0p62)) * 4 + 1;
    }

    double of(long seed) {
      return HashRandom.unit(seed * step);
    }
  }

  public static ScheduleParameters of(long seed, FaultProfile profile) {
    double message =
        HashRandom.logarithmic(
            Condition.MESSAGES.of(seed), FASTEST_MESSAGE_NANOS, profile.slowestMessageNanos);
    double longestStall =
        message
            * HashRandom.logarithmic(
                Condition.LENGTH.of(seed),
                LEAST_LONGEST_STALL_MESSAGES,
                MAX_LONGEST_STALL_MESSAGES);
    longestStall = Math.min(longestStall, MAX_LONGEST_STALL_NANOS);
    boolean hasStalls = Condition.HAS_STALLS.of(seed) < 0.5;
    double stepsPerStall =
        hasStalls
            ? meanStall(message, longestStall) / stalledNanos(seed, message)
            : Double.POSITIVE_INFINITY;
    double stepsPerTurn = HashRandom.logarithmic(Condition.TURNS.of(seed), FEWEST_STEPS, MAX_STEPS);
    SchedulingPolicy[] all = SchedulingPolicy.values();
    return new ScheduleParameters(
        all[Math.floorMod(seed, all.length)],
        (long) message,
        Math.min(stepsPerTurn, stepsPerStall),
        stepsPerStall,
        (long) longestStall,
        profile == FaultProfile.TORTURE
            ? HashRandom.below(HashRandom.mix(seed, FAULTS), 1 << MAX_FAULTS)
            : 0);
  }

  private static double meanStall(double message, double longest) {
    double shortest = message * SHORTEST_STALL_MESSAGES;
    return (longest - shortest) / StrictMath.log(longest / shortest);
  }

  /** How long a thread stalls in a step, on average. */
  private static double stalledNanos(long seed, double message) {
    double most = (OPERATION_NANOS - MESSAGES_OF_OPERATION * message) / STEPS_OF_OPERATION;
    return Math.max(most, LEAST_STALLED_NANOS)
        * HashRandom.logarithmic(Condition.STALLS.of(seed), LEAST_STALLED_SHARE, 1);
  }

  /** The factor by which the mean turn of a thread grows from turn to turn. */
  double turnGrowth() {
    return policy == SchedulingPolicy.EVENTS ? 1.1 : 1.5;
  }

  /** Whether a fault happens that the course's tests do not have. */
  public boolean brings(int fault) {
    return (faults >> fault & 1) == 1;
  }

  /** How long a thread stalls. */
  long stallNanos(double unit) {
    double shortest = messageNanos * SHORTEST_STALL_MESSAGES;
    return (long) HashRandom.logarithmic(unit, shortest, (double) longestStallNanos);
  }

  /** Such as {@code latency 2.0 ms, no stalls, preemption every 74 steps, policy POS}. */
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
        stepsPerTurn,
        policy.label);
  }
}
