package labkit.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.events.EventLog;
import labkit.events.OpenQuestion;
import labkit.events.ThreadPosition;
import labkit.events.ThreadPosition.Activity;
import labkit.simulator.fields.PathRecorder;
import labkit.simulator.fields.ThreadPath;
import labkit.simulator.fields.ThreadPath.UnseenChange;

/**
 * Examines a stuck run from one of its own threads. It first tries to prove a lost wakeup. Failing
 * that, it reports {@link HangClues}.
 */
final class HangAnalysis {

  private static final int MAX_THREADS_TO_WAKE = 4;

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
      Optional<UnseenChange> change) {

    /** When it began to wait, by the test's clock. */
    long waitNanos() {
      return lastRanNanos - Timers.START_NANOS;
    }

    boolean hasTimeout() {
      return position.activity() == Activity.TIMED_WAITING;
    }

    boolean isStillWaiting() {
      return thread.isAlive() && thread.lastRanNanos() == lastRanNanos;
    }
  }

  private final OpenQuestion.Stuck question;
  private final EventLog log;
  private final PathRecorder paths;
  private final LockOrigins locks;

  HangAnalysis(OpenQuestion.Stuck question, EventLog log, PathRecorder paths, LockOrigins locks) {
    this.question = question;
    this.log = log;
    this.paths = paths;
    this.locks = locks;
  }

  /** Whether the hang has lasted so long that the rest of the run would add nothing. */
  boolean canBeginEarly() {
    return question
        .account()
        .map(it -> log.nowNanos() > it.sinceNanos() + LONG_HANG.toNanos() && isStillStuck())
        .orElseGet(() -> !heldLocks(LONG_LOCK).isEmpty());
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

  List<String> run() throws InterruptedException {
    List<Waiter> waiters =
        Simulation.scheduler().threads.alive().flatMap(it -> asWaiter(it).stream()).toList();
    List<String> locked = heldLocks(OVERDUE);
    List<String> clues = locked.isEmpty() ? clues(waiters) : locked;
    return proveLostWakeup(waiters).orElse(clues);
  }

  private List<String> heldLocks(Duration atLeast) {
    return locks
        .describeWanted(Simulation.scheduler().threads, log.nowNanos(), atLeast)
        .limit(2)
        .toList();
  }

  private static Optional<Waiter> asWaiter(SimulatedThread thread) {
    return ThreadPositions.ofWaiter(thread)
        .filter(ThreadPosition::isWaitingForResult)
        .filter(ThreadPosition::isEditable)
        .map(it -> new Waiter(thread, it, thread.lastRanNanos(), thread.path().unseenChange()));
  }

  private List<String> clues(List<Waiter> waiters) {
    if (question.account().isEmpty()) {
      return log.diagnosis().describeBlockedClient().isPresent()
          ? HangClues.aboutClients(paths, log.nowNanos())
          : List.of();
    }
    return new HangClues(paths, question.account().get(), question.threads(), log.nowNanos())
        .choose(waiters);
  }

  // ---- The experiment

  /**
   * Wakes the waiting threads one at a time, starting with those that have missed a change. Without
   * an account, only those are tried, and it counts as progress if one leaves its wait.
   */
  private Optional<List<String>> proveLostWakeup(List<Waiter> waiters) throws InterruptedException {
    boolean hasAccount = question.account().isPresent();
    List<Waiter> suspects =
        waiters.stream()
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
      if (suspect.isStillWaiting()) {
        List<String> proof =
            describeLostWakeup(suspect, hasAccount); // while its values are current
        if (continuesWhenWoken(suspect) && !isStillStuck()) {
          return Optional.of(proof);
        }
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
    ThreadPath path = waiter.thread.path();
    int writes = path.writeCount();
    waiter.change.ifPresent(path::watch);
    SpuriousWakeups.wake(waiter.thread);
    Thread.sleep(TRIAL);
    if (waiter.hasTimeout() || question.account().isEmpty()) {
      return path.hasWatchedTestFlipped();
    }
    return waiter.change.isEmpty()
        ? !waiter.isStillWaiting()
        : path.hasWatchedTestFlipped() || path.writeCount() > writes;
  }

  private static List<String> describeLostWakeup(Waiter waiter, boolean hasCompletedStage) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "lost wakeup: a rerun woke the thread in %s, and %s"
            .formatted(
                waiter.position.innermostPlace(),
                hasCompletedStage ? "that got things moving again" : "it stopped waiting"));
    waiter.change.ifPresent(change -> {
      lines.add(change.describe());
      if (change.nanos() >= waiter.waitNanos()) {
        lines.add("that was after the thread began to wait, and no signal has reached it since");
        change.describeAftermath().ifPresent(lines::add);
      } else {
        lines.add(
            "that was before the thread began to wait, but after it last tested the field in "
                + change.testLocation());
      }
    });
    return lines;
  }
}
