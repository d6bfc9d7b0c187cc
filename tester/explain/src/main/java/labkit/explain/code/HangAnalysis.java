package labkit.explain.code;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.events.EventLog;
import labkit.events.OpenQuestion;
import labkit.events.ThreadPosition;
import labkit.events.ThreadPosition.Activity;
import labkit.events.Violation;
import labkit.explain.code.ThreadSteps.MissedChange;
import labkit.simulator.InspectedThread;
import labkit.simulator.Inspection;
import org.jspecify.annotations.Nullable;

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
      InspectedThread thread,
      ThreadPosition position,
      long idleSinceNanos,
      Optional<MissedChange> change) {

    boolean hasTimeout() {
      return position.activity() == Activity.TIMED_WAITING;
    }

    boolean isStillWaiting() {
      return thread.isAlive() && thread.idleSinceNanos() == idleSinceNanos;
    }
  }

  /** A thread that the experiment has woken, and where it was waiting. */
  private record Trial(Waiter waiter, Optional<Step> position, boolean wasOverdue) {

    LostWakeup proves(String effect) {
      String proof = "lost wakeup: a rerun woke a waiting thread, and " + effect;
      return new LostWakeup(proof, position, waiter.change);
    }
  }

  private final OpenQuestion.Stuck question;
  private final EventLog log;
  private final LockOrigins locks;

  private @Nullable Trial trial;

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
        .orElseGet(() ->
            suspicion.filter(this::hasLasted).isPresent()
                || locks.isAnyWanted(log.nowNanos(), LONG_LOCK));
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
  List<Lead> overdueLocks(Recording recording) {
    return locks.describeWanted(recording, OVERDUE).limit(MAX_LEADS).toList();
  }

  private static Optional<Waiter> asWaiter(InspectedThread thread) {
    return thread
        .waitingPosition()
        .filter(ThreadPosition::isWaitingForResult)
        .filter(ThreadPosition::isEditable)
        .map(it ->
            new Waiter(thread, it, thread.idleSinceNanos(), ThreadSteps.of(thread).missedChange()));
  }

  // ---- The experiment

  /**
   * Wakes the waiting threads one at a time, starting with those that have missed a change. Without
   * an account, only those are tried, and it counts as progress if one leaves its wait.
   */
  Optional<LostWakeup> proveLostWakeup() throws InterruptedException {
    boolean hasAccount = question.account().isPresent();
    List<Waiter> suspects =
        Inspection.liveThreads().stream()
            .flatMap(it -> asWaiter(it).stream())
            .filter(this::isSuspect)
            .filter(it -> it.thread.canWake())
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
      if (suspect.isStillWaiting()) {
        trial =
            new Trial(
                suspect, ThreadSteps.of(suspect.thread).position(), hasOverdueChange(suspect));
        suspect.change.ifPresent(ThreadSteps.of(suspect.thread)::watch);
        suspect.thread.wake();
        Thread.sleep(TRIAL);
        Optional<LostWakeup> found = lostWakeup();
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /** What waking the latest thread has shown so far. */
  Optional<LostWakeup> lostWakeup() {
    if (trial == null) {
      return Optional.empty();
    }
    Waiter waiter = trial.waiter;
    boolean hasFlipped = ThreadSteps.of(waiter.thread).hasWatchedTestFlipped();
    // A thread that waits for time to pass proves nothing by acting early, unless its test flips.
    boolean hasContinued = waiter.hasTimeout() ? hasFlipped : !waiter.isStillWaiting();
    if (question.account().isPresent() && hasContinued && !isStillStuck()) {
      return Optional.of(trial.proves("that got things moving again"));
    }
    // Several threads may have missed the change, so that waking one does not end the hang.
    return hasFlipped && question.threads().test(waiter.position) && trial.wasOverdue
        ? Optional.of(trial.proves("it stopped waiting"))
        : Optional.empty();
  }

  private boolean hasOverdueChange(Waiter waiter) {
    return waiter.change.filter(it -> log.nowNanos() - it.nanos() > OVERDUE.toNanos()).isPresent();
  }

  private boolean isSuspect(Waiter waiter) {
    if (question.account().isEmpty()) {
      return hasOverdueChange(waiter);
    }
    return waiter.change.isPresent()
        || (!waiter.hasTimeout() && question.threads().test(waiter.position));
  }
}
