package labkit.events;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Receives each event of a run as it happens, before the log truncates its RPC payloads. */
public interface EventListener {

  /** An event always arrives after the events that caused it. */
  void onEvent(RecordedEvent entry);

  /** Stops relying on an assumption for the rest of the run. */
  default void waive(Assumption assumption) {}

  /** Called when recording stops, possibly more than once. */
  default void onEnd() {}

  /** The violations that the last event revealed; empty if events are processed asynchronously. */
  default List<Violation> latestViolations() {
    return List.of();
  }

  /** Events that the log must keep for reports, no matter how old they are. */
  default List<RecordedEvent> eventsToRetain() {
    return List.of();
  }

  /** Says which client has been blocked longest and why; empty if none has waited long. */
  default Optional<String> describeBlockedClient() {
    return Optional.empty();
  }

  /** Reports a sleep or timed wait that has just expired, which is not an event. */
  default void onWaitExpired(ExpiredWait wait) {}

  /** What is worth telling the user about a run that has not failed. */
  default List<Notice> notices() {
    return List.of();
  }

  /**
   * The stage at which work has stopped or, if the harm is {@link Harm#TIME}, spends most of its
   * time. Empty if everything that can make progress does.
   */
  default Optional<Violation> account(
      long nanos, @Nullable Harm harm, List<ThreadPosition> threads) {
    return Optional.empty();
  }

  List<Violation> violations();

  /**
   * False if the violation may only reflect what the kit could not see, so that no report may state
   * it.
   */
  default boolean isFounded(Violation violation) {
    return true;
  }

  /** Says why the kit cannot tell which server sent a message, if it cannot. */
  default Optional<String> describeUnknownSenders() {
    return Optional.empty();
  }

  /** Violations that only explain a failure. Unlike {@link #violations}, they aim no faults. */
  default List<Violation> explanatoryViolations() {
    return List.of();
  }

  /** What a rerun could add to one of this listener's violations or accounts. */
  default Optional<OpenQuestion> questionAbout(Violation violation) {
    return Optional.empty();
  }

  /**
   * Describes the first result of doOp() that differs on two replicas, or has gone to the wrong
   * call.
   */
  default Optional<String> describeDivergence() {
    return Optional.empty();
  }
}
