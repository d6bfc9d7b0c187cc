package labkit.cluster.environment;

import java.util.BitSet;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;

/**
 * Records operations for the timeline and for failure reports. If clients are not numbered, each
 * running operation gets the lowest free lane on the timeline.
 *
 * <p>Threading: thread-safe.
 */
public final class OperationRecorder {

  private final EventLog events;
  private final AtomicInteger next;

  /** Guarded by this. */
  private final BitSet busy = new BitSet();

  /**
   * Creates a recorder.
   *
   * @param first the first operation number; the test's recorders must use disjoint ranges
   */
  public OperationRecorder(EventLog events, int first) {
    this.events = events;
    next = new AtomicInteger(first);
  }

  /**
   * Records the start of an operation.
   *
   * @param what the operation's label on the timeline
   */
  public Running call(String what) {
    return call(takeLane(), what);
  }

  /** The same, in the lane of a client that has no other operation in progress. */
  public Running call(int client, String what) {
    Running running = new Running(this, next.getAndIncrement(), client);
    events.add(new Event.Called(client, running.operation, "", what));
    return running;
  }

  private synchronized int takeLane() {
    int lane = busy.nextClearBit(0);
    busy.set(lane);
    return lane;
  }

  private synchronized void freeLane(int lane) {
    if (lane != Caller.TESTER) {
      busy.clear(lane);
    }
  }

  public record Running(OperationRecorder recorder, int operation, int lane) {

    public void done(String answer) {
      recorder.returned(this, Event.Answer.DONE, answer);
    }

    public void refused(String answer) {
      recorder.returned(this, Event.Answer.REFUSED, answer);
    }
  }

  private void returned(Running running, Event.Answer answer, String text) {
    events.add(new Event.Returned(running.operation, answer, text));
    freeLane(running.lane);
  }
}
