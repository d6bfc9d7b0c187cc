package labkit.grader;

import labkit.Lab;
import labkit.TestName;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.runner.workers.Jit;

/**
 * Estimates the work in a plan's runs, and divides it among the threads that share a submission.
 *
 * <p>The optimizing JIT compiler speeds up the long runs of ordinary tests much more than an
 * exploration's short scenarios, and each worker that uses it pays for its own warm-up. So some
 * threads explore with the workers that they have already warmed up, and only the others optimize.
 */
public final class RunCosts {
  /** An exploration counts as one run, but takes about as long as this many. */
  private static final int EXPLORATION_COST = 30;

  private RunCosts() {}

  /** The work in all of a test's runs, in the unit of {@link Jit#cost}. */
  public static long of(PlannedTest test, Lab lab) {
    return TestName.of(test.name()).isExploration()
        ? EXPLORATION_COST
        : Jit.cost(test.seeds(), lab.testClassOf(test.name()));
  }

  /**
   * Whether the threads that are exploring would finish the waiting explorations no later than the
   * others would finish the waiting seeds. Explorations must not be left for last, because threads
   * cannot share one.
   */
  static boolean hasEnoughExplorers(
      long explorers, int threads, long explorationCost, long seedCost) {
    return explorers > 0
        && seedCost > 0
        && explorationCost * (threads - explorers) <= seedCost * explorers;
  }
}
