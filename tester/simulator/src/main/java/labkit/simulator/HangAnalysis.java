package labkit.simulator;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.events.EventLog;
import labkit.events.OpenQuestion;
import labkit.events.ThreadPosition;
import labkit.events.ThreadPosition.Activity;
import labkit.events.Violation;
import labkit.simulator.slicing.Anchor;
import labkit.simulator.slicing.Lead;
import labkit.simulator.slicing.ThreadSteps;
import labkit.simulator.slicing.ThreadSteps.MissedChange;

/** Examines a stuck run from one of its own threads, for a held lock or a lost wakeup. */
final class HangAnalysis {

  private static final int MAX_THREADS_TO_WAKE = 4;
  private static final int MAX_LEADS = 4;

  /** Long enough to tell what a stuck stage keeps doing from what it did once. */
  private static final Duration LONG_HANG = Duration.ofSeconds(3);

  /** Longer than the network delays any RPC. */
  private static final Duration LONG_LOCK = Duration.ofSeconds(10);

  /** A lock that is held, or a change that is missed, for less than this may be normal. */
  private static final Duration OVERDUE = Duration.ofSeconds(1);

  /** How long a stage gets to complete. */
  private static final Duration TRIAL = Duration.ofMillis(300);

  /** A thread, with what it was doing when the analysis began. */
  record Waiter(
      SimulatedThread thread,
      ThreadPosition position,
      long lastRanNanos,
      Optional<MissedChange> change) {

    boolean hasTimeout() {
      return position.activity() == Activity.TIMED_WAITING;
    }

    boolean isStillWaiting() {
      return thread.isAlive() && thread.lastRanNanos() == lastRanNanos;
    }
  }

  private final OpenQuestion.Stuck question;
  private final EventLog log;
  private final LockOrigins locks;

  HangAnalysis(OpenQuestion.Stuck question, EventLog log, LockOrigins locks) {
    this.question = question;
    this.log = log;
    this.locks = locks;
  }

  /** Whether the hang has lasted so long that the rest of the run would add nothing. */
  boolean canBeginEarly(Optional<Violation> suspicion) {
    return question
        .account()
        .map(it -> hasLasted(it) && isStillStuck())
        .orElseGet(
            () -> suspicion.filter(this::hasLasted).isPresent() || !heldLocks(LONG_LOCK).isEmpty());
  }

  private boolean hasLasted(Violation hang) {
    return log.nowNanos() > hang.sinceNanos() + LONG_HANG.toNanos();
  }

  /** Whether the run is stuck at the same stage as the original, and since the same moment. */
  private boolean isStillStuck() {
    return question
        .account()
        .flatMap(original ->
            log.diagnosis()
                .account(List.of())
                .filter(it -> it.sinceNanos() == original.sinceNanos())
                .filter(it -> it.servers().equals(original.servers())))
        .isPresent();
  }

  /** The lines behind the lock that other threads have wanted longest, if there is one. */
  List<Lead> overdueLocks() {
    return heldLocks(OVERDUE);
  }

  private List<Lead> heldLocks(Duration atLeast) {
    return locks
        .describeWanted(Simulation.scheduler().threads, log.nowNanos(), atLeast)
        .limit(MAX_LEADS)
        .toList();
  }

  private static Optional<Waiter> asWaiter(SimulatedThread thread) {
    return ThreadPositions.ofWaiter(thread)
        .filter(ThreadPosition::isWaitingForResult)
        .filter(ThreadPosition::isEditable)
        .map(it -> new Waiter(thread, it, thread.lastRanNanos(), thread.steps().missedChange()));
  }

  // ---- The experiment

  /**
   * Wakes the waiting threads one at a time, starting with those that have missed a change. Without
   * an account, only those are tried, and it counts as progress if one leaves its wait.
   */
  Optional<LostWakeup> proveLostWakeup() throws InterruptedException {
    boolean hasAccount = question.account().isPresent();
    List<Waiter> suspects =
        Simulation.scheduler()
            .threads
            .alive()
            .flatMap(it -> asWaiter(it).stream())
            .filter(this::isSuspect)
            .filter(it -> SpuriousWakeups.canWake(it.thread))
            .sorted(
                Comparator.comparing((Waiter it) -> it.change.isEmpty())
                    .thenComparing(it -> !question.threads().test(it.position)))
            .limit(MAX_THREADS_TO_WAKE)
            .toList();
    if (suspects.isEmpty()) {
      return Optional.empty();
    }
    Thread.sleep(TRIAL); // the control: the stage must not complete by itself
    for (Waiter suspect : suspects) {
      if (hasAccount && !isStillStuck()) {
        break;
      }
      Optional<Anchor> position = suspect.thread.steps().anchor();
      if (suspect.isStillWaiting() && continuesWhenWoken(suspect) && !isStillStuck()) {
        String proof =
            "lost wakeup: a rerun woke a waiting thread, and "
                + (hasAccount ? "that got things moving again" : "it stopped waiting");
        return Optional.of(new LostWakeup(proof, position, suspect.change));
      }
    }
    return Optional.empty();
  }

  private boolean isSuspect(Waiter waiter) {
    if (question.account().isEmpty()) {
      return waiter
          .change
          .filter(it -> log.nowNanos() - it.nanos() > OVERDUE.toNanos())
          .isPresent();
    }
    return waiter.change.isPresent()
        || (!waiter.hasTimeout() && question.threads().test(waiter.position));
  }

  /** A thread that waits for time to pass proves nothing by acting early, unless its test flips. */
  private boolean continuesWhenWoken(Waiter waiter) throws InterruptedException {
    ThreadSteps steps = waiter.thread.steps();
    waiter.change.ifPresent(steps::watch);
    SpuriousWakeups.wake(waiter.thread);
    Thread.sleep(TRIAL);
    return waiter.hasTimeout() || question.account().isEmpty()
        ? steps.hasWatchedTestFlipped()
        : !waiter.isStillWaiting();
  }
}
