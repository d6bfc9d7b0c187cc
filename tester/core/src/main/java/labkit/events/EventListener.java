package labkit.events;

import java.util.List;
import java.util.Optional;

/** Receives each event of a run as it happens, with whole messages. */
public interface EventListener {

  /** Takes an event. An event always comes after the events that caused it. */
  void take(RecordedEvent entry);

  void end();

  /** The violations that the last event has shown; none if the listener looks at events later. */
  default List<Violation> latest() {
    return List.of();
  }

  /** The events that reports need however many came later. The log may drop all others. */
  default List<RecordedEvent> lasting() {
    return List.of();
  }

  /**
   * A sentence about the client that waits longest, with the reason; empty if none waits for long.
   */
  default Optional<String> whoWaits() {
    return Optional.empty();
  }

  /** The violations in the events so far, in order of time. */
  List<Violation> violations();
}
