package labkit.workers;

import java.util.List;
import java.util.stream.Stream;
import labkit.Lab;

/**
 * How much CPU time a simulating JVM invests in just-in-time compilation. Faster code only pays off
 * if there are enough runs left to use it; docs/contributors/performance.md has the figures.
 */
public enum Jit {

  /** Only the quick compiler (C1), which is the default in build/sim.args. */
  QUICK(0),

  /**
   * The optimizing compiler (C2) with little profiling, little inlining and few loop optimizations.
   * Simulation has no hot loops, so this yields most of C2's speed for a fraction of its cost.
   */
  LIGHT(
      200,
      "-XX:FreqInlineSize=60",
      "-XX:MaxInlineLevel=6",
      "-XX:InlineSmallCode=600",
      "-XX:-DoEscapeAnalysis",
      "-XX:LoopOptsCount=5",
      "-XX:LoopUnrollLimit=0",
      "-XX:-UseSuperWord",
      "-XX:-UseLoopPredicate",
      "-XX:-PartialPeelLoop",
      "-XX:-LoopUnswitching",
      "-XX:-SplitIfBlocks",
      "-XX:-RangeCheckElimination",
      // Each test takes new paths, so code that C2 compiles early is often compiled again.
      "-XX:Tier4InvocationThreshold=20000",
      "-XX:Tier4MinInvocationThreshold=2500",
      "-XX:Tier4CompileThreshold=60000",
      "-XX:Tier4BackEdgeThreshold=160000",
      // Most methods never get that hot, and would keep C1's slow profiling code. So it only counts
      // invocations, and C2 must inline without knowing how often a call is made.
      "-XX:+UnlockDiagnosticVMOptions",
      "-XX:-C1ProfileBranches",
      "-XX:-C1ProfileCheckcasts",
      "-XX:-C1ProfileCalls",
      "-XX:-C1ProfileVirtualCalls",
      "-XX:-C1ProfileInlinedCalls",
      "-XX:MinInlineFrequencyRatio=0",
      "-XX:TypeProfileLevel=0"),

  /** C2 with the JVM's defaults. */
  FULL(4000);

  /**
   * Enables C2 without changing how a failure is reported. By default, C2 drops the stack traces of
   * frequent exceptions, and compiles loops that the watchdog cannot interrupt.
   */
  private static final List<String> C2_OPTIONS =
      List.of(
          "-XX:TieredStopAtLevel=4",
          "-XX:-OmitStackTraceInFastThrow",
          "-XX:+UseCountedLoopSafepoints",
          "-XX:LoopStripMiningIter=1000");

  /** A torture test takes about as long as this many of the course's tests. */
  private static final int TORTURE_RUN_COST = 3;

  private final long minCost; // the lowest cost() at which this setting pays off

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> extraOptions;

  Jit(long minCost, String... extraOptions) {
    this.minCost = minCost;
    this.extraOptions = List.of(extraOptions);
  }

  /** Estimates the work in these runs. One run of an average course test costs 1. */
  public static long cost(long runs, String testClass) {
    return Lab.isTortureClass(testClass)
        ? Math.min(runs, Integer.MAX_VALUE) * TORTURE_RUN_COST
        : runs;
  }

  /** The setting with which one worker finishes runs of this {@link #cost} soonest. */
  public static Jit forCost(long cost) {
    return cost >= FULL.minCost ? FULL : cost >= LIGHT.minCost ? LIGHT : QUICK;
  }

  /** The JVM options, which must come after those in build/sim.args to override them. */
  public List<String> options() {
    return this == QUICK
        ? List.of()
        : Stream.concat(C2_OPTIONS.stream(), extraOptions.stream()).toList();
  }
}
