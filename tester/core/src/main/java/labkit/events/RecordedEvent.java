package labkit.events;

import org.jspecify.annotations.Nullable;

/**
 * An event with its sequence number, its time and the code that caused it.
 *
 * @param number increases in the order in which events happened
 * @param nanos the time since the test started; virtual in a simulation
 * @param position the thread and line of code; null if unknown, or if the student's code did not
 *     cause the event
 */
public record RecordedEvent(long number, long nanos, Event event, @Nullable CodePosition position) {

  /** The event with long messages truncated, as the event log keeps it. */
  // Compares by identity to avoid a copy, because this runs millions of times.
  @SuppressWarnings("ReferenceEquality")
  public RecordedEvent truncated() {
    Event smaller = event.truncated();
    return smaller == event ? this : new RecordedEvent(number, nanos, smaller, position);
  }

  public String describePosition() {
    return position == null ? "" : position.toString();
  }

  public long micros() {
    return nanos / 1000;
  }
}
