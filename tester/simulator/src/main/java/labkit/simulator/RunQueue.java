package labkit.simulator;

import java.util.ArrayList;
import labkit.simulator.choices.ChoiceKind;
import labkit.simulator.choices.Choices;
import labkit.simulator.choices.Chooser;
import labkit.simulator.choices.HashRandom;
import labkit.simulator.choices.ScheduleParameters;
import labkit.simulator.choices.ScheduleParameters.SchedulingPolicy;

/**
 * The runnable threads, in the order they will run. Each random decision (a <em>choice</em>) has
 * its own ID and random number, so changing one does not shift the others. A preemption or a random
 * departure from FIFO order is an injected delay. {@link Choices#tryInject} records it with a value
 * (a queue position, a duration, or 0), or vetoes it to minimize a failure.
 */
final class RunQueue {

  static final long NOT_PREEMPTED = -1;

  /** With more runnable threads, a run would take minutes, as each waits for all the others. */
  private static final int MAX_RUNNABLE_THREADS = 3000;

  /** The middle of the range [0, 1) from which ranks are drawn. */
  private static final double DEFAULT_RANK = 0.5;

  /** The largest ratio between the weights of two threads. */
  private static final double MAX_WEIGHT = 64;

  /** Under THREAD_PRIORITIES, the chance that a thread is demoted when its time slice ends. */
  private static final double DEMOTION_PROBABILITY = 0.25;

  /**
   * Per-thread scheduling state. It is SimulatedThread's superclass rather than a field, because an
   * insertion may scan thousands of threads, and an extra indirection makes that much slower.
   */
  abstract static class Entry extends Chooser {

    /** The priority under the two priority policies. Lower ranks run first. */
    double rank;

    /** Whether the rank is already set for the next time that the thread joins the queue. */
    boolean isRankPreset;

    boolean wasPreempted;

    /** Under the WEIGHTS policy, a heavier thread is more likely to jump ahead. */
    double weight = 1;

    /** The ID of the choice that decides what happens when the current time slice ends. */
    long sliceEndId;

    /** Steps (preemption points) left in the current time slice. */
    int stepsLeft;

    /** Starts small, or short-lived threads would never be preempted. */
    double meanSliceSteps = 1;

    /** The key identifies the thread across runs. */
    Entry(long key) {
      super(key);
    }
  }

  private final Choices choices;
  private final ScheduleParameters parameters;
  private final Timers timers;
  private final ArrayList<SimulatedThread> threads = new ArrayList<>();

  private int pollingCount;

  /** The last demoted thread's rank. It exceeds every drawn rank, so that thread runs last. */
  private double maxRank = 1;

  RunQueue(Choices choices, ScheduleParameters parameters, Timers timers) {
    this.choices = choices;
    this.parameters = parameters;
    this.timers = timers;
  }

  boolean isEmpty() {
    return threads.isEmpty();
  }

  /** Whether every runnable thread is spinning instead of blocking; see {@link PollingDetector}. */
  boolean areAllPolling() {
    return pollingCount == threads.size();
  }

  /** Whether they have all been spinning for so long that they are probably stuck. */
  boolean areAllInBusyLoops() {
    return threads.stream().allMatch(thread -> thread.polling.isInBusyLoop());
  }

  SimulatedThread removeNext() {
    SimulatedThread thread = threads.removeFirst();
    if (thread.polling.isPolling()) {
      pollingCount--;
    }
    return thread;
  }

  /** Draws a new thread's first time slice and its rank or weight. Does not queue it. */
  void register(SimulatedThread thread) {
    if (threads.size() >= MAX_RUNNABLE_THREADS) {
      throw new OutOfMemoryError("too many threads: %,d are busy".formatted(MAX_RUNNABLE_THREADS));
    }
    drawTimeSlice(thread);
    if (parameters.policy() == SchedulingPolicy.THREAD_PRIORITIES) {
      thread.rank = drawPriority(thread);
    } else if (parameters.policy() == SchedulingPolicy.WEIGHTS) {
      thread.weight = StrictMath.pow(MAX_WEIGHT, drawPriority(thread));
    }
  }

  private double drawPriority(SimulatedThread thread) {
    long id = thread.nextChoiceId(ChoiceKind.PRIORITY);
    double drawn = HashRandom.toUnitInterval(choices.hashFor(id));
    return choices.tryInject(thread, id, ChoiceKind.PRIORITY, 0) ? drawn : DEFAULT_RANK;
  }

  void add(SimulatedThread thread) {
    if (thread.polling.isPolling()) {
      pollingCount++;
    }
    long id = thread.nextChoiceId(ChoiceKind.ORDER);
    switch (parameters.policy()) {
      case UNIFORM -> jumpOrAppend(thread, id, uniformPosition(thread, id));
      case WEIGHTS -> jumpOrAppend(thread, id, weightedPosition(thread, id));
      case THREAD_PRIORITIES -> threads.add(rankPosition(thread), thread);
      case EVENT_PRIORITIES -> addByRank(thread, id);
    }
  }

  private void jumpOrAppend(SimulatedThread thread, long id, int position) {
    boolean overtakes =
        position < threads.size() && choices.tryInject(thread, id, ChoiceKind.ORDER, position);
    threads.add(overtakes ? position : threads.size(), thread);
  }

  private int uniformPosition(SimulatedThread thread, long id) {
    int first = consumeMinPosition(thread);
    return first + HashRandom.below(choices.hashFor(id), threads.size() + 1 - first);
  }

  /** Consumes {@code wasPreempted}: a preempted thread must not run next if another one can. */
  private int consumeMinPosition(SimulatedThread thread) {
    boolean mustWait = thread.wasPreempted && !threads.isEmpty();
    thread.wasPreempted = false;
    return mustWait ? 1 : 0;
  }

  /** Stops at each position with probability equal to the thread's share of the weight left. */
  private int weightedPosition(SimulatedThread thread, long id) {
    int first = consumeMinPosition(thread);
    double remainingWeight = 0;
    for (int position = first; position < threads.size(); position++) {
      remainingWeight += threads.get(position).weight;
    }
    double draw = HashRandom.toUnitInterval(choices.hashFor(id));
    for (int position = first; position < threads.size(); position++) {
      double share = thread.weight / (thread.weight + remainingWeight);
      if (draw < share) {
        return position;
      }
      draw = (draw - share) / (1 - share); // rescale to [0, 1) for reuse
      remainingWeight -= threads.get(position).weight;
    }
    return threads.size();
  }

  private void addByRank(SimulatedThread thread, long id) {
    if (thread.isRankPreset) { // set when it was preempted or demoted
      thread.isRankPreset = false;
      threads.add(rankPosition(thread), thread);
      return;
    }
    thread.rank = HashRandom.toUnitInterval(choices.hashFor(id));
    int position = rankPosition(thread);
    if (position < threads.size() && !choices.tryInject(thread, id, ChoiceKind.ORDER, position)) {
      thread.rank = threads.getLast().rank;
      position = threads.size();
    }
    threads.add(position, thread);
  }

  /** The position after all threads whose rank number is lower or equal. */
  private int rankPosition(SimulatedThread thread) {
    int position = threads.size();
    while (position > 0 && threads.get(position - 1).rank > thread.rank) {
      position--;
    }
    return position;
  }

  /** Ranks a yielding thread last, so it cannot starve others. Only priority policies use ranks. */
  void demote(SimulatedThread thread) {
    thread.rank = ++maxRank;
    thread.isRankPreset = true;
  }

  // ---- Preemption

  /**
   * Decides whether to preempt the running thread at a preemption point.
   *
   * @return how long it stalls, zero if it just rejoins the queue, or {@link #NOT_PREEMPTED}
   */
  long decidePreemption(SimulatedThread thread) {
    if (--thread.stepsLeft > 0) {
      return NOT_PREEMPTED;
    }
    long id = thread.sliceEndId;
    // Mixing this hash with 1, 2 and 3 below yields three independent random numbers.
    long hash = choices.hashFor(id);
    // A stall (ChoiceKind.ABSENCE) keeps the thread out of the queue for a while.
    double stallProbability = thread.meanSliceSteps / parameters.stepsPerStall();
    drawTimeSlice(thread);
    if (HashRandom.toUnitInterval(HashRandom.mix(hash, 1)) < stallProbability) {
      long nanos = parameters.stallNanos(HashRandom.toUnitInterval(HashRandom.mix(hash, 2)));
      return choices.tryInject(thread, id, ChoiceKind.ABSENCE, nanos) ? nanos : NOT_PREEMPTED;
    }
    return switch (parameters.policy()) {
      case UNIFORM, WEIGHTS -> preemptIfOthersWait(thread, id);
      case THREAD_PRIORITIES ->
          preemptByPriority(thread, id, HashRandom.toUnitInterval(HashRandom.mix(hash, 3)));
      case EVENT_PRIORITIES ->
          preemptByFreshRank(thread, id, HashRandom.toUnitInterval(HashRandom.mix(hash, 3)));
    };
  }

  private void drawTimeSlice(SimulatedThread thread) {
    thread.sliceEndId = thread.nextChoiceId(ChoiceKind.YIELD);
    thread.meanSliceSteps =
        Math.min(parameters.stepsPerTimeSlice(), thread.meanSliceSteps * parameters.sliceGrowth());
    // The mean is reduced by 0.5 because the next statement rounds up.
    double steps =
        HashRandom.exponential(choices.hashFor(thread.sliceEndId)) * (thread.meanSliceSteps - 0.5);
    thread.stepsLeft = 1 + (int) Math.min(Integer.MAX_VALUE - 1, steps);
  }

  private long preemptIfOthersWait(SimulatedThread thread, long id) {
    boolean othersWait = !threads.isEmpty() || timers.hasDueTimer();
    if (!othersWait || !choices.tryInject(thread, id, ChoiceKind.YIELD, 0)) {
      return NOT_PREEMPTED;
    }
    thread.wasPreempted = true;
    return 0;
  }

  private long preemptByPriority(SimulatedThread thread, long id, double draw) {
    boolean isDemoted = draw < DEMOTION_PROBABILITY;
    double rank = isDemoted ? maxRank + 1 : thread.rank;
    boolean isPreempted =
        timers.hasDueTimer() || (!threads.isEmpty() && threads.getFirst().rank < rank);
    if (!(isDemoted || isPreempted)
        || !choices.tryInject(thread, id, isDemoted ? ChoiceKind.PRIORITY : ChoiceKind.YIELD, 0)) {
      return NOT_PREEMPTED;
    }
    thread.rank = rank;
    maxRank = Math.max(maxRank, rank);
    return isPreempted ? 0 : NOT_PREEMPTED;
  }

  /** Preempts if the new rank is behind a queued thread, or a due timer (at the default rank). */
  private long preemptByFreshRank(SimulatedThread thread, long id, double rank) {
    boolean isPreempted =
        (!threads.isEmpty() && threads.getFirst().rank < rank)
            || (timers.hasDueTimer() && rank > DEFAULT_RANK);
    if (!isPreempted || !choices.tryInject(thread, id, ChoiceKind.YIELD, 0)) {
      return NOT_PREEMPTED;
    }
    thread.rank = rank;
    thread.isRankPreset = true;
    return 0;
  }
}
