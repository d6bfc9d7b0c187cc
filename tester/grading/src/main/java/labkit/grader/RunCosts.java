package labkit.grader;

import labkit.Lab;
import labkit.TestName;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.workers.Jit;

/**
 * Estimates the work in a plan's runs, and divides it among the threads that share a submission.
 *
 * <p>The optimizing JIT compiler speeds up the long runs of ordinary tests much more than an
 * exploration's short scenarios, and each worker that uses it pays for its own warm-up. So unless
 * there is work enough to repay that on every thread, some threads explore with the workers that
 * they have already warmed up, and only the others optimize.
 */
public final class RunCosts {
  /** An exploration counts as one run, but takes about as long as this many. */
  private static final int EXPLORATION_COST = 30;

  // For a correct solution in a warm worker, per unit of cost.
  private static final double SECONDS_PER_COST = 0.12;
  private static final double SECONDS_PER_SHARDED_COST = 0.3;

  /** On two cores, dividing speeds up Lab 4, which is below this, but slows down Lab 5. */
  private static final double MAX_SECONDS_PER_THREAD_TO_DIVIDE = 50;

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

  static boolean isWorthDividing(double seconds, int threads) {
    return threads > 1 && seconds <= threads * MAX_SECONDS_PER_THREAD_TO_DIVIDE;
  }

  /**
   * Whether the threads that are exploring would finish the waiting explorations no later than the
   * others would finish the waiting seeds. Explorations must not be left for last, because sharing
   * one costs each helper a switch of labs.
   */
  static boolean hasEnoughExplorers(
      long explorers, int threads, long explorationCost, long seedCost) {
    return explorers > 0
        && seedCost > 0
        && explorationCost * (threads - explorers) <= seedCost * explorers;
  }
}
