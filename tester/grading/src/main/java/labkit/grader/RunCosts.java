package labkit.grader;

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
  static long of(PlannedTest test, Lab lab) {
    return TestName.of(test.name()).isExploration()
        ? EXPLORATION_COST
        : Jit.cost(test.seeds(), lab.testClassOf(test.name()));
  }

  /** The same as a rough CPU time. */
  public static double seconds(PlannedTest test, Lab lab) {
    return of(test, lab)
        * (lab.packages().contains("shardkv") ? SECONDS_PER_SHARDED_COST : SECONDS_PER_COST);
  }
}
