package labkit.events;

import org.jspecify.annotations.Nullable;

/**
 * An event with its number, its time, and the code that caused it.
 *
 * @param number grows in the order in which the events of the test happened
 * @param nanos when, from the start of the test; virtual in a simulation
 * @param position the thread and lines of the student's code that caused it; null if unknown or
 *     none
 */
public record RecordedEvent(long number, long nanos, Event event, @Nullable CodePosition position) {

  /** The event as the log keeps it, with long messages cut. */
  // Runs millions of times: most events need no copy.
  @SuppressWarnings("ReferenceEquality")
  public RecordedEvent kept() {
    Event smaller = event.kept();
    return smaller == event ? this : new RecordedEvent(number, nanos, smaller, position);
  }

  /** The thread and the line of code that caused the event; empty if unknown. */
  public String code() {
    return position == null ? "" : position.toString();
  }

  /** When, in microseconds from the start of the test. */
  public long micros() {
    return nanos / 1000;
  }

  /** When, in seconds from the start of the test. */
  public double seconds() {
    return nanos / 1e9;
  }
}
