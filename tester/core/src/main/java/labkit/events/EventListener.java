package labkit.events;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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

  /** Reports a sleep or timed wait that has just expired, which is not an event. */
  default void onWaitExpired(ExpiredWait wait) {}

  default List<Violation> violations() {
    return List.of();
  }

  /** Why {@link #violations} may be incomplete, such as a monitor that has crashed. */
  default Optional<String> malfunction() {
    return Optional.empty();
  }

  /**
   * False if the violation may only reflect what the kit could not see, so that no report may state
   * it.
   */
  default boolean isFounded(Violation violation) {
    return true;
  }

  /** What a server claimed when it last requested votes, and how each of its peers replied. */
  default Optional<String> describeVoteRequests(int candidate) {
    return Optional.empty();
  }

  /** Puts a question to the run's analysis, or to {@link Analysis#NONE} if there is none. */
  default <T> T ask(Function<Analysis, T> question) {
    return question.apply(Analysis.NONE);
  }
}
