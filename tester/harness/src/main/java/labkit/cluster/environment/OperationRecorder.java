package labkit.cluster.environment;

import java.util.BitSet;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;

/**
 * Records operations for the page and the reports. If clients have no numbers, each running
 * operation gets the lowest free lane of the page.
 *
 * <p>Threading: any thread.
 */
public final class OperationRecorder {

  private final EventLog events;
  private final AtomicInteger next;

  /** Guarded by this. */
  private final BitSet busy = new BitSet();

  /**
   * @param first the number of the first operation; no other recorder of the test may reach it
   */
  public OperationRecorder(EventLog events, int first) {
    this.events = events;
    next = new AtomicInteger(first);
  }

  /**
   * Records that an operation is called now.
   *
   * @param what the operation as the page shows it
   */
  public Running call(String what) {
    return call(takeLane(), what);
  }

  /** The same in the lane of a client that has no other operation now. */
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
