package labkit.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with one run. It passes the run's events to an {@link EventListener}, and has a
 * {@link CauseRanker} weigh what that finds against the failure. Thread-safe.
 */
public final class Diagnosis {

  private record ViolationCallback(Predicate<Violation> filter, Runnable action) {}

  private final LongSupplier clock;
  private final EventListener listener;
  private final boolean hasListener;
  private final SubjectTracker subjects;
  private final CauseRanker ranker;
  private final CopyOnWriteArrayList<Assumption> waived = new CopyOnWriteArrayList<>();

  private volatile @Nullable ViolationCallback callback;
  private volatile @Nullable List<ThreadPosition> threadsAtFailure;
  private volatile long failureNanos;

  private volatile boolean hasEnded;

  Diagnosis(LongSupplier clock, @Nullable EventListener listener) {
    this.clock = clock;
    subjects = new SubjectTracker(clock);
    ranker = new CauseRanker(subjects);
    this.listener = listener == null ? _ -> {} : listener;
    hasListener = listener != null;
  }

  public boolean hasListener() {
    return hasListener;
  }

  /** Holds what is known about the failure. */
  public CauseRanker ranker() {
    return ranker;
  }

  public SubjectTracker subjects() {
    return subjects;
  }

  /** Stops blaming servers for behavior that is wrong only under this assumption. */
  public void waive(Assumption assumption) {
    if (waived.addIfAbsent(assumption)) {
      listener.waive(assumption);
    }
  }

  public boolean assumes(Assumption assumption) {
    return !waived.contains(assumption);
  }

  // ---- During the run

  void onEvent(RecordedEvent entry) {
    if (entry.event() instanceof Event.Conflict(int index, int first, int second)) {
      subjects.blame(new Subject(List.of(second, first), List.of(index)));
    } else if (entry.event() instanceof Event.Threw threw) {
      subjects.blame(new Subject(List.of(threw.server()), List.of()));
    }
    listener.onEvent(entry);
    ViolationCallback armed = callback;
    if (armed != null && latestViolations().stream().anyMatch(armed.filter)) {
      callback = null;
      armed.action.run();
    }
  }

  /** Runs the action once, in the thread that records the next match. Replaces any earlier one. */
  public void onNextViolation(Predicate<Violation> filter, Runnable action) {
    callback = new ViolationCallback(filter, action);
  }

  List<Violation> latestViolations() {
    return listener.latestViolations();
  }

  List<RecordedEvent> eventsToRetain() {
    return listener.eventsToRetain();
  }

  public void onWaitExpired(ExpiredWait wait) {
    if (!hasEnded) {
      listener.onWaitExpired(wait);
    }
  }

  /**
   * Records where the threads are as the test fails, so that {@link #explanation} has an account.
   */
  public void setThreadsAtFailure(List<ThreadPosition> threads) {
    failureNanos = clock.getAsLong();
    threadsAtFailure = List.copyOf(threads);
  }

  /** Call this on the thread that fails the test, which belongs to the server if there is one. */
  public void onFailure(Optional<Integer> failingServer) {
    subjects.onFailure(failingServer, ranker.failureHarm());
  }

  void onEnd() {
    hasEnded = true;
    listener.onEnd();
  }

  // ---- Findings

  /** Everything that the listener has found: certain violations first, then suspicions. */
  public List<Violation> violations() {
    return listener.violations();
  }

  /** See {@link EventListener#malfunction}. */
  public Optional<String> malfunction() {
    return listener.malfunction();
  }

  /** Those of the {@link #violations} that a report may state. */
  public List<Violation> foundedViolations() {
    return violations().stream().filter(listener::isFounded).toList();
  }

  /** See {@link Analysis#describeUnknownSenders}. */
  public Optional<String> describeUnknownSenders() {
    return listener.ask(Analysis::describeUnknownSenders);
  }

  /** See {@link EventListener#describeVoteRequests}. */
  public Optional<String> describeVoteRequests(int candidate) {
    return listener.describeVoteRequests(candidate).filter(_ -> describeUnknownSenders().isEmpty());
  }

  /** See {@link Analysis#notices}. */
  public List<Notice> notices() {
    return listener.ask(Analysis::notices);
  }

  /** The violations that may have caused the test's failure, most likely first. */
  public List<Violation> explanation() {
    List<Violation> all = new ArrayList<>(violations());
    all.addAll(listener.ask(Analysis::explanatoryViolations));
    List<ThreadPosition> threads = threadsAtFailure;
    if (threads != null) {
      account(failureNanos, threads).ifPresent(all::add);
    }
    all.removeIf(it -> !listener.isFounded(it));
    return describeBlockedClient().isPresent()
        ? ranker.rankForBlockedClient(all)
        : ranker.rank(all);
  }

  /** The part of the {@link #explanation} that the {@link #openQuestion} is about. */
  public Optional<Violation> violationInQuestion() {
    List<Violation> all = explanation();
    return all.stream()
        .filter(it -> it.certainty() == Violation.Certainty.OBSERVED || it.isSure())
        .findFirst()
        .filter(it -> !it.isSure() || it.equals(all.getFirst()));
  }

  /** What a rerun could add to the report of this run's failure. */
  public Optional<OpenQuestion> openQuestion() {
    if (!hasListener) {
      return Optional.empty();
    }
    Optional<Violation> violation = violationInQuestion();
    if (violation.isPresent()) {
      return listener.ask(it -> it.questionAbout(violation.get()));
    }
    Harm harm = ranker.failureHarm();
    return threadsAtFailure != null && (harm == null || harm == Harm.PROGRESS || harm == Harm.TIME)
        ? Optional.of(OpenQuestion.Stuck.ANYWHERE)
        : Optional.empty();
  }

  /** If the failure is a wrong result, see {@link Analysis#describeDivergence}. */
  public Optional<String> describeDivergence() {
    return ranker.failureDemonstrates(Harm.DATA)
        ? listener.ask(Analysis::describeDivergence)
        : Optional.empty();
  }

  /** Says which client has been blocked longest and why; empty if none has waited long. */
  public Optional<String> describeBlockedClient() {
    return listener.ask(Analysis::describeBlockedClient);
  }

  /** Where work has stopped by now, given the threads' positions. See {@link Analysis#account}. */
  public Optional<Violation> account(List<ThreadPosition> threads) {
    return account(clock.getAsLong(), threads);
  }

  /** The same for a run whose clock has stopped. The time must not precede its last event. */
  public Optional<Violation> account(long nanos, List<ThreadPosition> threads) {
    return listener
        .ask(it -> it.account(nanos, ranker.failureHarm(), threads))
        .filter(listener::isFounded);
  }

  /** When {@link #setThreadsAtFailure} was called. */
  public long failureNanos() {
    return failureNanos;
  }
}
