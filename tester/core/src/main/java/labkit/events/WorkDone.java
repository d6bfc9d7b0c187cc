package labkit.events;

/** The RPCs and completed operations of a test, as printed in its {@code ... Passed} lines. */
public record WorkDone(long rpcs, long operations) {

  public static final WorkDone NONE = new WorkDone(0, 0);

  public WorkDone plus(WorkDone other) {
    return new WorkDone(rpcs + other.rpcs, operations + other.operations);
  }
}
