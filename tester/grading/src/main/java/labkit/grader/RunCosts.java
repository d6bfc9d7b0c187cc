package labkit.grader;

import java.util.List;
import labkit.Lab;
import labkit.TestName;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.workers.Jit;

/** Estimates the work in a plan's runs. */
public final class RunCosts {
  /** An exploration counts as one run, but takes about as long as this many. */
  private static final int EXPLORATION_COST = 30;

  // For a correct solution in a warm worker, per unit of cost.
  private static final double SECONDS_PER_COST = 0.12;
  private static final double SECONDS_PER_SHARDED_COST = 0.3;

  private RunCosts() {}

  /** The work in all of a test's runs, in the unit of {@link Jit#cost}. */
  private static long of(PlannedTest test, Lab lab) {
    return TestName.of(test.name()).isExploration()
        ? EXPLORATION_COST
        : Jit.cost(test.seeds(), lab.testClassOf(test.name()));
  }

  /** The JIT settings for a new worker that gets an even share of these tests' runs. */
  public static Jit jitFor(List<PlannedTest> tests, GradingSettings settings, int threads) {
    long cost = tests.stream().mapToLong(it -> of(it, settings.lab(it.name()))).sum();
    return Jit.forCost(Math.min(cost / threads, settings.plan().limits().runsPerWorker()));
  }

  /** The work in all of a test's runs, as a rough CPU time. */
  public static double seconds(PlannedTest test, Lab lab) {
    return of(test, lab)
        * (lab.packages().contains("shardkv") ? SECONDS_PER_SHARDED_COST : SECONDS_PER_COST);
  }
}
