package labkit.simulator;

import java.util.function.Supplier;

/**
 * Runs code that judges a run instead of taking part in it, such as the search through an author's
 * model. That code is instrumented like any other, but here its loops take no virtual time, it is
 * never preempted, and the race detector ignores it. Outside a simulation, it just runs.
 */
public final class UntimedWork {

  /**
   * A run's untimed work, which every rerun would have to repeat.
   *
   * @param isOverBudget whether a search gave up, which takes seconds of real time
   */
  public record Cost(long steps, boolean isOverBudget) {}

  private UntimedWork() {}

  public static <T> T call(Supplier<T> work) {
    if (!Simulation.isRunning()) {
      return work.get();
    }
    SimulatedThread me = Simulation.scheduler().running();
    boolean wasUntimed = me.isUntimed;
    me.isUntimed = true;
    try {
      return Simulation.withoutSynchronizing(work);
    } finally {
      me.isUntimed = wasUntimed;
    }
  }

  public static void run(Runnable work) {
    boolean _ =
        call(() -> {
          work.run();
          return true;
        });
  }

  /** Reports progress, without which the {@link Watchdog} would take a long search for a hang. */
  public static void countStep() {
    if (Simulation.isRunning()) {
      Simulation.scheduler().untimedSteps++;
    }
  }

  /** Reports that a search has given up; see {@link Cost}. */
  public static void markOverBudget() {
    if (Simulation.isRunning()) {
      Simulation.scheduler().isUntimedWorkOverBudget = true;
    }
  }
}
