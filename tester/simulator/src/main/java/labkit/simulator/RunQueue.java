package labkit.simulator;

import java.util.ArrayList;
import java.util.List;
import labkit.simulator.ScheduleParameters.SchedulingPolicy;

/**
 * The runnable threads, in the order in which they will run. A thread that becomes runnable goes to
 * the end of the queue or overtakes others; this is a choice of that thread alone.
 */
final class RunQueue {

  /** The thread does not lose its turn. */
  static final long NOT_PREEMPTED = -1;

  /** Each turn of one waits for those of all others: with more, a run would take minutes. */
  private static final int MAX_THREADS = 3000;

  private static final double TYPICAL_RANK = 0.5;

  /** The largest ratio between the weights of two threads. */
  private static final double MAX_WEIGHT = 64;

  /** How often a thread that loses its turn loses its priority, too, if there are priorities. */
  private static final double DEMOTED_SHARE = 0.25;

  /**
   * What the queue keeps for each thread. A superclass, not a field: to find a place, the queue
   * looks at thousands of threads, and a second object for each makes that much slower.
   */
  abstract static class Queued extends Chooser {

    double rank;
    boolean hasRank;
    boolean wasPreempted;
    double weight = 1;
    long turnId;

    /** Until its turn ends. */
    int stepsLeft;

    /** Small at first, or short threads would never be preempted. */
    double meanTurn = 1;

    Queued(long key) {
      super(key);
    }
  }

  private final Choices choices;
  private final ScheduleParameters parameters;
  private final Timers timers;
  private final List<SimulatedThread> threads = new ArrayList<>();

  /** How many of them only poll. */
  private int polling;

  /** Above all ranks that are drawn, so that such threads come last. */
  private double lowestRank = 1;

  RunQueue(Choices choices, ScheduleParameters parameters, Timers timers) {
    this.choices = choices;
    this.parameters = parameters;
    this.timers = timers;
  }

  boolean isEmpty() {
    return threads.isEmpty();
  }

  /** Whether every runnable thread only polls: see {@link PollingDetector}. */
  boolean hasOnlyPolling() {
    return polling == threads.size();
  }

  /** Whether every runnable thread is in a busy loop. */
  boolean hasOnlyBusyLoops() {
    return threads.stream().allMatch(thread -> thread.polling.isInBusyLoop());
  }

  /** Removes and returns the thread that runs next. */
  SimulatedThread next() {
    SimulatedThread thread = threads.removeFirst();
    if (thread.polling.isPolling()) {
      polling--;
    }
    return thread;
  }

  /** A thread is about to enter the queue for the first time. */
  void started(SimulatedThread thread) {
    if (threads.size() >= MAX_THREADS) {
      throw new OutOfMemoryError("too many threads: %,d are busy".formatted(MAX_THREADS));
    }
    drawTurn(thread);
    if (parameters.policy() == SchedulingPolicy.PRIORITIES) {
      thread.rank = drawOnce(thread, TYPICAL_RANK);
    } else if (parameters.policy() == SchedulingPolicy.WEIGHTS) {
      thread.weight = StrictMath.pow(MAX_WEIGHT, drawOnce(thread, TYPICAL_RANK));
    }
  }

  private double drawOnce(SimulatedThread thread, double usual) {
    long id = thread.next(ChoiceKind.PRIORITY);
    double drawn = HashRandom.unit(choices.value(id));
    return choices.may(thread, id, ChoiceKind.PRIORITY, 0) ? drawn : usual;
  }

  /** A thread has become runnable. */
  void add(SimulatedThread thread) {
    if (thread.polling.isPolling()) {
      polling++;
    }
    long id = thread.next(ChoiceKind.ORDER);
    switch (parameters.policy()) {
      case EVEN -> addAt(thread, id, placeEvenly(thread, id));
      case WEIGHTS -> addAt(thread, id, placeByWeight(thread, id));
      case PRIORITIES -> threads.add(placeByRank(thread), thread);
      case EVENTS -> addByRank(thread, id);
    }
  }

  private void addAt(SimulatedThread thread, long id, int place) {
    boolean overtakes = place < threads.size() && choices.may(thread, id, ChoiceKind.ORDER, place);
    threads.add(overtakes ? place : threads.size(), thread);
  }

  private int placeEvenly(SimulatedThread thread, long id) {
    int first = firstPlace(thread);
    return first + HashRandom.below(choices.value(id), threads.size() + 1 - first);
  }

  /** A thread that has lost its turn must not be the next one again, unless it is the only one. */
  private int firstPlace(SimulatedThread thread) {
    boolean hasLost = thread.wasPreempted && !threads.isEmpty();
    thread.wasPreempted = false;
    return hasLost ? 1 : 0;
  }

  /** Each place has the probability of the thread's share in the weight of those behind it. */
  private int placeByWeight(SimulatedThread thread, long id) {
    int first = firstPlace(thread);
    double others = 0;
    for (int place = first; place < threads.size(); place++) {
      others += threads.get(place).weight;
    }
    double unit = HashRandom.unit(choices.value(id));
    for (int place = first; place < threads.size(); place++) {
      double share = thread.weight / (thread.weight + others);
      if (unit < share) {
        return place;
      }
      unit = (unit - share) / (1 - share);
      others -= threads.get(place).weight;
    }
    return threads.size();
  }

  private void addByRank(SimulatedThread thread, long id) {
    if (thread.hasRank) { // drawn when it lost its turn
      thread.hasRank = false;
      threads.add(placeByRank(thread), thread);
      return;
    }
    thread.rank = HashRandom.unit(choices.value(id));
    int place = placeByRank(thread);
    if (place < threads.size() && !choices.may(thread, id, ChoiceKind.ORDER, place)) {
      thread.rank = threads.getLast().rank;
      place = threads.size();
    }
    threads.add(place, thread);
  }

  /** The place behind all threads of a lower or the same rank. */
  private int placeByRank(SimulatedThread thread) {
    int place = threads.size();
    while (place > 0 && threads.get(place - 1).rank > thread.rank) {
      place--;
    }
    return place;
  }

  /**
   * A thread has yielded without waiting: it goes behind all others, so that it cannot starve them.
   */
  void hasYielded(SimulatedThread thread) {
    thread.rank = ++lowestRank;
    thread.hasRank = true;
  }

  // ---- turns

  /**
   * The running thread is at a place where it may lose its turn.
   *
   * @return for how many nanoseconds it is away; zero: until its place in the queue comes up;
   *     {@link #NOT_PREEMPTED}: it does not lose it
   */
  long preemptionNanos(SimulatedThread thread) {
    if (--thread.stepsLeft > 0) {
      return NOT_PREEMPTED;
    }
    long id = thread.turnId;
    long hash = choices.value(id);
    double stallShare = thread.meanTurn / parameters.stepsPerStall();
    drawTurn(thread);
    if (HashRandom.unit(HashRandom.mix(hash, 1)) < stallShare) {
      long nanos = parameters.stallNanos(HashRandom.unit(HashRandom.mix(hash, 2)));
      return choices.may(thread, id, ChoiceKind.ABSENCE, nanos) ? nanos : NOT_PREEMPTED;
    }
    return switch (parameters.policy()) {
      case EVEN, WEIGHTS -> preemptForAny(thread, id);
      case PRIORITIES -> preemptByPriority(thread, id, HashRandom.unit(HashRandom.mix(hash, 3)));
      case EVENTS -> preemptByEvent(thread, id, HashRandom.unit(HashRandom.mix(hash, 3)));
    };
  }

  private void drawTurn(SimulatedThread thread) {
    thread.turnId = thread.next(ChoiceKind.YIELD);
    thread.meanTurn =
        Math.min(parameters.stepsPerTurn(), thread.meanTurn * parameters.turnGrowth());
    double steps = HashRandom.exponential(choices.value(thread.turnId)) * (thread.meanTurn - 0.5);
    thread.stepsLeft = 1 + (int) Math.min(Integer.MAX_VALUE - 1, steps);
  }

  private long preemptForAny(SimulatedThread thread, long id) {
    boolean othersWait = !threads.isEmpty() || timers.areDue();
    if (!othersWait || !choices.may(thread, id, ChoiceKind.YIELD, 0)) {
      return NOT_PREEMPTED;
    }
    thread.wasPreempted = true;
    return 0;
  }

  private long preemptByPriority(SimulatedThread thread, long id, double unit) {
    boolean isDemoted = unit < DEMOTED_SHARE;
    double rank = isDemoted ? lowestRank + 1 : thread.rank;
    boolean loses = timers.areDue() || (!threads.isEmpty() && threads.getFirst().rank < rank);
    boolean isAdverse = isDemoted || loses;
    if (!isAdverse
        || !choices.may(thread, id, isDemoted ? ChoiceKind.PRIORITY : ChoiceKind.YIELD, 0)) {
      return NOT_PREEMPTED;
    }
    thread.rank = rank;
    lowestRank = Math.max(lowestRank, rank);
    return loses ? 0 : NOT_PREEMPTED;
  }

  /** Its next event gets a random rank, as those of the others have: the lowest runs next. */
  private long preemptByEvent(SimulatedThread thread, long id, double rank) {
    boolean loses =
        (!threads.isEmpty() && threads.getFirst().rank < rank)
            || (timers.areDue() && rank > TYPICAL_RANK);
    if (!loses || !choices.may(thread, id, ChoiceKind.YIELD, 0)) {
      return NOT_PREEMPTED;
    }
    thread.rank = rank;
    thread.hasRank = true;
    return 0;
  }
}
