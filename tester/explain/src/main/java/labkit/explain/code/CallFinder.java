package labkit.explain.code;

import java.util.Optional;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.RecordValue;
import labkit.events.Subject;
import org.jspecify.annotations.Nullable;

/** Finds the steps of the call that a failure is about, as the rerun repeats it. */
final class CallFinder {

  private static final int UNKNOWN = -1;

  private final Subject.Call call;
  private Event.@Nullable Called called;
  private int callingThread = UNKNOWN;

  // The thread that runs the call, and the numbers of the steps between which it does.
  private int thread = UNKNOWN;
  private int begin;
  private int end = Integer.MAX_VALUE;

  CallFinder(Subject.Call call) {
    this.call = call;
  }

  void onEvent(Event event, int runningThread, int nextStep) {
    boolean begins = false;
    if (event instanceof Event.Called it && it.operation() == call.operation()) {
      called = it;
      callingThread = runningThread;
      begins = it.target().isEmpty();
    } else if (event instanceof ContractEvent.SubmitCalled it && thread == UNKNOWN) {
      begins = runningThread == callingThread || hasNumber(it.call());
    } else if (event instanceof Event.Returned it && it.operation() == call.operation()) {
      end = nextStep;
    }
    if (begins) {
      thread = runningThread;
      begin = nextStep;
    }
  }

  /** See {@link labkit.events.NumberedRequest}. */
  private boolean hasNumber(int number) {
    return called != null
        && called.request() instanceof RecordValue request
        && String.valueOf(number).equals(request.fields().get("number"));
  }

  /** The step at which the call has returned, or else the one that it has reached. */
  Optional<Step> lastStep(Recording recording) {
    if (thread != UNKNOWN) {
      return recording.last(it -> it.thread == thread && begin <= it.number && it.number < end);
    }
    // A killed server is called on the test's own thread.
    return recording.steps().stream()
        .filter(it -> it.nanos >= call.nanos() && it.equals(it.call.first))
        .filter(it -> it.site.method.name.equals(call.method()))
        .filter(it -> it.server < 0 || call.receiver().server().equals(Optional.of(it.server)))
        .findFirst()
        .flatMap(first ->
            first.call.hasReturned
                ? Optional.of(first.call.last)
                : recording.last(it -> it.thread == first.thread));
  }
}
